package io.binnacle.etcdbrctl.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.Program;
import io.binnacle.objects.ObjectStore;
import io.binnacle.toolkit.store.StoreFlags;
import io.binnacle.toolkit.store.StoreSettings;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class StoreFlagsTest {
    @TempDir
    Path folder;

    private final Map<String, String> environment = new HashMap<>();

    private StoreSettings read(StoreFlags role, String line) throws CommandFailure {
        var command = new Command("test", "")
                .flags(Stream.of(StoreFlags.values())
                        .flatMap(each -> each.flags().stream())
                        .toArray(Flag[]::new));
        var console = Console.detached(environment, folder, OutputStream.nullOutputStream());
        return role.read(
                Program.parse(command, List.of(line.split(" ")), console).flags(), console);
    }

    @ParameterizedTest
    @CsvSource({
        "PRIMARY, --store-prefix=./a//b/, home/default.bkp/a/b, false",
        "PRIMARY, --storage-provider=Local --store-container=/backups, home/backups, true",
        "PRIMARY, --store-folder=here --store-prefix=/a, here/a, true",
        "SOURCE, --storage-provider=Local --store-prefix=a, home/old/a, true",
        "SOURCE, --storage-provider=S3 --source-store-folder=here, here, true",
        "PRIMARY, --store=here/./s3:x --storage-provider=local, here/./s3:x, true",
        "PRIMARY, --store=~/backups, home/backups, true",
        "SOURCE, --store=s3://b/p --source-store=here, here, true",
        "SECONDARY, --secondary-store=file:///a%20b/ --secondary-store-prefix=c, /a b/c, true",
        "SECONDARY, --storage-provider=Local --store-prefix=a, home/default.bkp, false"
    })
    void aContainerLiesUnderHomeAndAFolderAnywhere(StoreFlags role, String line, String path, boolean configured)
            throws Exception {
        environment.putAll(Map.of("HOME", folder + "/home", "SOURCE_STORAGE_CONTAINER", "old"));
        StoreSettings settings = read(role, line);
        assertThat(settings.isConfigured()).isEqualTo(configured);
        Files.createDirectory(folder.resolve("here"));
        try (ObjectStore store = settings.open()) {
            assertThat(store.location()).isEqualTo(folder.resolve(path).toString());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--store-prefix=../other, must be a path within the container",
        "--store-upload-limit=fast, must be bytes per second",
        "--store-folder=a --storage-provider=S3, give one or the other",
        "--storage-provider=S3 --store-login=auto, must be credentials or machine",
        "--storage-provider=S3 --store-timeout=0s, must be greater than zero",
        "--storage-provider=S3 --store-container=a/b, a path belongs in the prefix",
        "--storage-provider=nfs, 'takes Local, S3, GCS'",
        "--store-container=b --store-endpoint-override=http://127.0.0.1:1, is for a bucket",
        "--store-folder=b --store-login=machine, is for a bucket",
        "--store=s3://b --store-container=c, give one or the other",
        "--store=s3://b --storage-provider=Local, give one or the other",
        "--store=s3://b --storage-provider=GCS, give one or the other",
        "--store=s3://b/../c, must be a path within the container",
        "--store-folder=s3:/b/p, SCHEME://BUCKET/PREFIX",
        "--store=s3:///p, SCHEME://BUCKET/PREFIX",
        "--store=minio://b, SCHEME://BUCKET/PREFIX",
        "--store=file://host/p, SCHEME://BUCKET/PREFIX",
        "--store=https://s3.example.com/b, --store-endpoint-override",
        "--store=s3://key:hush@b, cannot hold a login",
        "--store=https://a.blob.core.windows.net/c?sig=hush, cannot hold a login",
        "--storage-provider=Local, $HOME is not defined"
    })
    void aMistakeIsExplained(String line, String error) {
        assertThatThrownBy(() -> read(StoreFlags.PRIMARY, line).open())
                .hasMessageContaining(error)
                .hasMessageNotContaining("hush");
    }

    @Test
    void aSecondStoreUsesOnlyItsOwnCredentials() throws Exception {
        String line = "--secondary-storage-provider=Swift --secondary-store-container=b --secondary-store-prefix=p";
        Map<String, String> login =
                Map.of("OS_AUTH_URL", "http://127.0.0.1", "OS_USERNAME", "u", "OS_PASSWORD", "p", "OS_PROJECT_ID", "1");
        environment.putAll(login);
        assertThatThrownBy(() -> read(StoreFlags.SECONDARY, line).open())
                .hasMessageContaining("set SECONDARY_OPENSTACK_APPLICATION_CREDENTIALS");
        login.forEach((name, value) -> environment.put("SECONDARY_" + name, value));
        try (ObjectStore store = read(StoreFlags.SECONDARY, line).open()) {
            assertThat(store.location()).isEqualTo("swift://b/p");
        }
    }

    /** Opening a store sends no request. */
    @ParameterizedTest
    @CsvSource({
        "PRIMARY, --store=s3://b/a//c/, s3://b/a/c",
        "PRIMARY, --store-folder=S3://b/a --store-prefix=/c, s3://b/a/c",
        "PRIMARY, --store-container=s3://b --storage-provider=s3, s3://b",
        "PRIMARY, --store=s3://b/a --storage-provider=ecs, ecs://b/a",
        "PRIMARY, --store=gs://b/a, gcs://b/a",
        "PRIMARY, --store=az://b/a, abs://b/a",
        "PRIMARY, --store=https://account.blob.core.windows.net/b/a%20c, abs://b/a c",
        "PRIMARY, --store=oss://b/a, oss://b/a",
        "SECONDARY, --store=gs://b/a --secondary-store=s3://c, s3://c",
        "SOURCE, --store=s3://b/a --source-store=gs://c, gcs://c",
        "SOURCE, --store=s3://b/a --source-store-container=c, s3://c/a"
    })
    void aUrlNamesProviderBucketAndPrefix(StoreFlags role, String line, String location) throws Exception {
        String prefix = role == StoreFlags.PRIMARY ? "" : role + "_";
        for (String name : List.of(
                "AWS_REGION",
                "AZURE_STORAGE_ACCOUNT",
                "AZURE_STORAGE_KEY",
                "AWS_ACCESS_KEY_ID",
                "AWS_SECRET_ACCESS_KEY",
                "ECS_ACCESS_KEY_ID",
                "ECS_SECRET_ACCESS_KEY",
                "ALICLOUD_ACCESS_KEY_ID",
                "ALICLOUD_ACCESS_KEY_SECRET")) {
            environment.put(prefix + name, "test");
        }
        String flag = prefix.toLowerCase(Locale.ROOT).replace('_', '-') + "store-endpoint-override";
        StoreSettings settings = read(role, line + " --" + flag + "=http://127.0.0.1:1");
        assertThat(settings.isConfigured()).isTrue();
        try (ObjectStore store = settings.open()) {
            assertThat(store.location()).isEqualTo(location);
        }
    }

    @Test
    void aContainerBesideCloudCredentialsIsLocalOnlyIfThatIsSaidOrItExists() throws Exception {
        environment.putAll(Map.of("HOME", folder.toString(), "AWS_APPLICATION_CREDENTIALS", "secret"));
        StoreSettings unsaid = read(StoreFlags.PRIMARY, "--store-container=b");
        assertThatThrownBy(unsaid::open).hasMessageContaining("give --storage-provider");
        read(StoreFlags.PRIMARY, "--store-container=b --storage-provider=Local")
                .open()
                .close();
        Files.createDirectory(folder.resolve("b"));
        unsaid.open().close();
    }

    @Test
    void aFolderToReadMustExist() throws Exception {
        StoreSettings settings = read(StoreFlags.PRIMARY, "--store-folder=b --store-prefix=p");
        Files.createDirectory(folder.resolve("b"));
        assertThatThrownBy(settings::openExisting).hasMessageContaining("b/p does not exist");
        Files.createDirectory(folder.resolve("b/p"));
        settings.openExisting().close();
        assertThatThrownBy(read(StoreFlags.SOURCE, "--source-store=typo")::open).hasMessageContaining("does not exist");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host:/backups", "me@host:backups", "~me/backups", "~/backups", "$HOME/b", "C:\\b", "'/b'"})
    void whatIsNoPlainPathIsAFolderOnlyIfThatExists(String name) throws Exception {
        StoreSettings settings = read(StoreFlags.PRIMARY, "--store=" + name);
        assertThatThrownBy(settings::open).hasMessageContaining("does not look like a local folder");

        Path existing = Files.createDirectories(folder.resolve(name));
        try (ObjectStore store = settings.open()) {
            assertThat(store.location()).isEqualTo(existing.toString());
        }
    }
}

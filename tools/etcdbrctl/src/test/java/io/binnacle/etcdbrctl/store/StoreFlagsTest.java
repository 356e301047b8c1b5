package io.binnacle.etcdbrctl.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.command.Command;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.Output;
import io.binnacle.base.command.Program;
import io.binnacle.objects.ObjectStore;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreFlagsTest {
    @TempDir
    Path folder;

    private final Map<String, String> environment = new HashMap<>();

    private StoreSettings read(StoreFlags role, String line) throws CommandFailure {
        var command = new Command("test", "")
                .flags(Stream.of(StoreFlags.values())
                        .flatMap(each -> each.flags().stream())
                        .toArray(Flag[]::new));
        var nowhere = new Output(OutputStream.nullOutputStream());
        var console = new Console(environment, folder, InputStream.nullInputStream(), nowhere, nowhere, false);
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
        "SECONDARY, --storage-provider=Local --store-prefix=a, home/default.bkp, false"
    })
    void aContainerLiesUnderHomeAndAFolderAnywhere(StoreFlags role, String line, String path, boolean configured)
            throws Exception {
        environment.putAll(Map.of("HOME", folder + "/home", "SOURCE_STORAGE_CONTAINER", "old"));
        StoreSettings settings = read(role, line);
        assertThat(settings.isConfigured()).isEqualTo(configured);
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
        "--storage-provider=local, unsupported storage provider",
        "--storage-provider=Local, $HOME is not defined"
    })
    void aMistakeIsExplained(String line, String error) {
        assertThatThrownBy(() -> read(StoreFlags.PRIMARY, line).open()).hasMessageContaining(error);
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
}

package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.config.ImageLayouts;
import io.binnacle.etcd.flags.Flags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageLayoutsTest {
    private final Path root;

    ImageLayoutsTest(@TempDir Path root) {
        this.root = root;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # the flag,      what exists,                      the data directory
        --name=a,        var/lib/etcd,                     var/lib/etcd
        --name=a,        var/lib/etcd/member,              var/lib/etcd
        --name=a,        var/lib/etcd/a.etcd/member,       var/lib/etcd/a.etcd
        --data-dir=,     var/lib/etcd/default.etcd/member, var/lib/etcd/default.etcd
        --name=a,        a.etcd/member,                    a.etcd
        --name=a,        a.etcd,                           a.etcd
        --name=a,        bitnami/etcd/data/member,         bitnami/etcd/data
        --name=a,        bitnami/etcd,                     bitnami/etcd/data
        --data-dir=data, var/lib/etcd/member,              var/lib/etcd/data
        --data-dir=data, var/lib/etcd/data/member,         var/lib/etcd/data
        --data-dir=data, data/member,                      data
        --data-dir=data, data,                             data
        --data-dir=data, bitnami/etcd/data/member,         var/lib/etcd/data
        """)
    void theStoreOfEachImageIsFound(String flag, String existing, String expected) throws Exception {
        make(existing);
        assertThat(dataDir(Map.of(), flag)).isEqualTo(root.resolve(expected));
    }

    @Test
    void twoStoresAreNamedUntilOneIsChosen() throws Exception {
        make("var/lib/etcd/member");
        Path etcds = make("var/lib/etcd/a.etcd/member").resolve("..").normalize();
        assertThatThrownBy(() -> dataDir(Map.of(), "--name=a"))
                .hasMessageContaining("[" + etcds + ", " + root + "/var/lib/etcd]: set data-dir");
        assertThat(dataDir(Map.of(), "--data-dir=" + etcds)).isEqualTo(etcds);
    }

    @Test
    void oneStoreUnderTwoNamesIsNoConflict() throws Exception {
        make("var/lib/etcd/member");
        Path link = Files.createSymbolicLink(root.resolve("a.etcd"), root.resolve("var/lib/etcd"));
        assertThat(dataDir(Map.of(), "--name=a")).isEqualTo(link);
    }

    @Test
    void aVariableThatBitnamiIgnoredHidesNoStore() throws Exception {
        make("bitnami/etcd/data/member");
        Path named = make("data");
        Map<String, String> bitnamis = Map.of("ETCD_DATA_DIR", named.toString(), "ALLOW_NONE_AUTHENTICATION", "yes");
        assertThat(dataDir(bitnamis, "--name=a")).isEqualTo(root.resolve("bitnami/etcd/data"));
        assertThat(dataDir(Map.of("ETCD_DATA_DIR", named.toString()), "--name=a"))
                .isEqualTo(named);
    }

    @Test
    void aStoreUnderThatVariableDoesNotOutrankTheOneThatBitnamiServed() throws Exception {
        Path served = make("bitnami/etcd/data/member").resolve("..").normalize();
        Path named = make("data/member").resolve("..").normalize();
        Map<String, String> bitnamis = Map.of("ETCD_DATA_DIR", named.toString(), "ALLOW_NONE_AUTHENTICATION", "yes");

        assertThatThrownBy(() -> dataDir(bitnamis, "--name=a"))
                .hasMessageContainingAll("[" + named + ", " + served + "]", "unset ETCD_DATA_DIR");
        for (Path chosen : List.of(served, named)) {
            assertThat(dataDir(Map.of("ALLOW_NONE_AUTHENTICATION", "yes"), "--data-dir=" + chosen))
                    .isEqualTo(chosen);
        }
    }

    @Test
    void bitnamisConfigurationFileAndItsRelativePathsCount() throws Exception {
        Files.writeString(make("opt/bitnami/etcd/conf").resolve("etcd.yaml"), "name: a\nwal-dir: log\n");
        make("opt/bitnami/etcd/a.etcd/member");
        make("log"); // of the same name, but not beside the store
        Path log = make("opt/bitnami/etcd/log");
        var found = Etcd.configure(Flags.parse(List.of()), Map.of("_BINNACLE_IMAGE", root.toString()), unused -> {})
                .directories();
        assertThat(found.dataDir()).isEqualTo(log.resolveSibling("a.etcd"));
        assertThat(found.walDir()).isEqualTo(log);
    }

    @Test
    void aTakeoverListensWhereTheFormerImageDid() throws Exception {
        assertThat(listened("off")).containsExactly("http://0.0.0.0:2379");
        assertThat(listened("on")).containsExactly("http://localhost:2379");
        assertThat(listened("on", "--listen-client-urls=http://127.0.0.1:4001"))
                .containsExactly("http://127.0.0.1:4001");
        make("bitnami/etcd/data/member");
        assertThat(listened("on")).containsExactly("http://0.0.0.0:2379");
    }

    @Test
    void onTheHostsNetworkOnlyBitnamisStoreIsPublishedUnasked() throws Exception {
        Files.createFile(make("proc/sys/net/core").resolve("netdev_max_backlog"));
        assertThat(listened("off")).containsExactly("http://localhost:2379");
        make("bitnami/etcd/data/member");
        assertThat(listened("off")).containsExactly("http://0.0.0.0:2379");
    }

    private List<String> listened(String takeover, String... flags) throws Exception {
        Map<String, String> environment = Map.of(
                "_BINNACLE_IMAGE",
                root.toString(),
                "BINNACLE_TAKEOVER",
                takeover,
                "ETCD_INITIAL_CLUSTER_STATE",
                "existing");
        return Etcd.configure(Flags.parse(List.of(flags)), environment, unused -> {})
                .network()
                .listenClientUrls();
    }

    private Path make(String directory) throws Exception {
        return Files.createDirectories(root.resolve(directory));
    }

    private Path dataDir(Map<String, String> environment, String flag) throws Exception {
        Flags flags = Flags.parse(List.of(flag));
        flags.takeEnvironment(environment, (name, value) -> {}, unknown -> {});
        new ImageLayouts(root, root.resolve("var/lib/etcd"), environment).locateData(flags);
        return Path.of(flags.text("data-dir", ""));
    }
}

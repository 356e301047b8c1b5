package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.flags.Flags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TakeoverGuardTest {
    private static final Map<String, String> ON = Map.of("BINNACLE_TAKEOVER", "on");

    private final Path root;
    private final String dataDir;

    TakeoverGuardTest(@TempDir Path root) {
        this.root = root;
        dataDir = "--data-dir=" + root;
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost+found/file", "default/member/wal/0.wal", "member/snap/db", "member/wal/0.tmp"})
    void aMemberWithoutALogStopsAndSaysWhereItLooked(String file) throws Exception {
        make(file);

        assertThatThrownBy(() -> configure(ON, dataDir)).hasMessageContaining("no log in " + root + "/member/wal.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"member/wal/0.wal", "restore.part/recovery"})
    void aMemberWithALogOrAnUnfinishedRecoveryGoesOn(String file) throws Exception {
        make(file);

        assertThatNoException().isThrownBy(() -> configure(ON, dataDir));
    }

    @Test
    void anInterruptedRejoinGoesOnOnlyIfTheAutopilotWillFinishIt() throws Exception {
        make("rejoin.json");

        assertThatNoException().isThrownBy(() -> configure(ON, dataDir, "--autopilot=full"));
        assertThatThrownBy(() -> configure(ON, dataDir, "--autopilot=off")).hasMessageContaining("finds no data");
    }

    @Test
    void theLogCountsWhereTheConfigurationFilePutsIt() throws Exception {
        make("member/wal/0.wal");
        Path file = Files.writeString(root.resolve("yaml"), "data-dir: %1$s\nwal-dir: %1$s/log\n".formatted(root));

        assertThatThrownBy(() -> configure(ON, "--config-file=" + file)).hasMessageContaining(root + "/log.");
        make("log/0.wal");
        assertThatNoException().isThrownBy(() -> configure(ON, "--config-file=" + file));
    }

    @Test
    void aWipedMemberMayJoinItsClusterAgain() {
        assertThatNoException().isThrownBy(() -> configure(ON, dataDir, "--initial-cluster-state=existing"));
    }

    @Test
    void onlyOffLiftsTheGuard() {
        assertThatNoException().isThrownBy(() -> configure(Map.of("BINNACLE_TAKEOVER", "off"), dataDir));
        assertThatThrownBy(() -> configure(Map.of("BINNACLE_TAKEOVER", "yes"), dataDir))
                .hasMessage("BINNACLE_TAKEOVER must be on or off (set to \"yes\")");
    }

    @Test
    void theAdviceNamesTheFileThatThePackagesWrite() throws Exception {
        String guard = Files.readString(SharedFolder.repository().resolve("packages/.functions"))
                .replaceFirst("(?s).*\nguard=(\\S+).*", "$1")
                .replace("@SERVICE@", "etcd.service");

        assertThatThrownBy(() -> configure(ON, dataDir)).hasMessageContaining("set that in " + guard + ",");
    }

    @Test
    void anImageNamesEveryPlaceAndNoCommandOfSystemd() {
        Map<String, String> image = Map.of("BINNACLE_TAKEOVER", "on", "_BINNACLE_IMAGE", root.toString());

        assertThatThrownBy(() -> configure(image, "--name=a"))
                .hasMessageContainingAll(root + "/a.etcd", root + "/bitnami/etcd/data", root + "/var/lib/etcd]")
                .hasMessageEndingWith("without BINNACLE_TAKEOVER");
        assertThat(root).isEmptyDirectory();
    }

    private void make(String file) throws Exception {
        Files.createDirectories(root.resolve(file).getParent());
        Files.createFile(root.resolve(file));
    }

    private static void configure(Map<String, String> environment, String... flags) throws Exception {
        Etcd.configure(Flags.parse(List.of(flags)), environment, unused -> {});
    }
}

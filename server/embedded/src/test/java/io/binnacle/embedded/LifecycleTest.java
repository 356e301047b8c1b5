package io.binnacle.embedded;

import static io.binnacle.embedded.Api.CALM;
import static io.binnacle.embedded.Api.ask;
import static io.binnacle.embedded.Api.keys;
import static io.binnacle.embedded.Api.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemDisk;
import java.io.File;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class LifecycleTest {

    @Test
    void aMemberInMemoryKeepsItsPortAndDataAcrossARestart() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.builder().start();
                Socket intruder = new Socket()) {
            EtcdMember member = etcd.leader();
            put(member, "kept");
            etcd.stop();
            assertThatThrownBy(() -> keys(member)).hasCauseInstanceOf(ConnectException.class);
            assertThatThrownBy(() -> intruder.bind(new InetSocketAddress(
                            InetAddress.getLoopbackAddress(),
                            member.clientEndpoint().getPort())))
                    .isInstanceOf(BindException.class);
            etcd.start();
            assertThat(keys(member)).containsExactly("kept");
            assertThat(ask(member, "cluster/member/list", "{}")
                            .at("/members/0/clientURLs/0")
                            .asText())
                    .isEqualTo(member.clientEndpoint().toString());
        }
    }

    @Test
    void aClusterOpensItsDirectoryAgain(@TempDir Path directory) {
        // Peer ports are not held between the two clusters, so they are on an address that no other test uses.
        EtcdCluster.Builder builder = EtcdCluster.builder()
                .withNodes(3)
                .withDataDirectory(directory.resolve("a b"))
                .withAdditionalArgs(CALM)
                .withAdditionalArgs("--listen-peer-urls=http://127.0.25.1:0");
        try (EtcdCluster etcd = builder.start()) {
            put(etcd.leader(), "kept");
            assertThatThrownBy(builder::start).hasMessageContaining("etcd0 is in use");
        }
        try (EtcdCluster etcd = builder.start()) {
            for (EtcdMember member : etcd.members()) assertThat(keys(member)).containsExactly("kept");
        }
    }

    @Test
    void aLockedLogKeepsAClusterOutEvenIfTheDatabaseSeemsFree(@TempDir Path directory) throws IOException {
        EtcdCluster.Builder builder = EtcdCluster.builder().withDataDirectory(directory);
        builder.start().close();
        Path segment = directory.resolve("etcd0/member/wal/0000000000000000-0000000000000000.wal");
        try (DiskFile log = new SystemDisk().open(segment, Disk.Open.WRITE)) {
            assertThat(log.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)).isTrue();
            assertThatThrownBy(builder::start).hasMessageContaining("etcd0 is in use");
        }
    }

    @Test
    void theRootsOfFreshVolumesKeepTheirOwnEntries(@TempDir Path data, @TempDir Path log) throws IOException {
        for (Path volume : List.of(data, log)) Files.createDirectory(volume.resolve("lost+found"));
        EtcdCluster.Builder builder =
                EtcdCluster.builder().withDataDirectory(data).withAdditionalArgs("--wal-dir=" + log);
        try (EtcdCluster etcd = builder.start()) {
            put(etcd.leader(), "kept");
            etcd.restart();
            assertThat(keys(etcd.leader())).containsExactly("kept");
        }
        for (Path volume : List.of(data, log)) {
            assertThat(volume.resolve("lost+found")).exists();
        }
    }

    @Test
    void tenInARowLeaveNoThreadAndNoDescriptor(@TempDir Path directory) {
        EtcdCluster.Builder builder = EtcdCluster.builder().withDataDirectory(directory);
        builder.start().close();
        long before = descriptors();
        for (int round = 0; round < 10; round++) {
            try (EtcdCluster etcd = builder.start()) {
                EtcdMember member = etcd.leader();
                assertThat(keys(member)).hasSize(round);
                put(member, "key" + round);
                if (round % 3 == 1) member.kill();
                if (round % 3 == 2) member.pause();
            }
        }
        awaitNoThreads();
        assertThat(descriptors()).isLessThanOrEqualTo(before);
    }

    @Test
    void aFailedStartRemovesWhatItMadeAndNothingElse(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("mine"), "");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            EtcdCluster.Builder builder = EtcdCluster.builder()
                    .withNodes(3)
                    .withDataDirectory(directory.resolve("new/data"))
                    .withMemberArgs(1, "--data-dir=" + directory)
                    .withMemberArgs(2, "--listen-client-urls=http://127.0.0.1:" + taken.getLocalPort());
            assertThatIllegalStateException()
                    .isThrownBy(builder::start)
                    .withMessageContainingAll("etcd2", "address already in use");
        }
        assertThatIllegalStateException()
                .isThrownBy(EtcdCluster.builder()
                        .withDataDirectory(directory)
                        .withSsl(true)
                        .withAdditionalArgs("--cert-file=absent.pem")::start)
                .withMessageContaining("absent.pem");
        assertThat(directory.toFile().list()).containsExactly("mine");
        awaitNoThreads();
    }

    @Test
    void theLoserOfARaceForANewDirectoryLeavesTheWinnersData(@TempDir Path directory) {
        EtcdCluster.Builder builder = EtcdCluster.builder()
                .withDataDirectory(directory.resolve("new"))
                .withAdditionalArgs("--wal-dir=" + directory.resolve("wal"));
        List<Future<EtcdCluster>> starts;
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            starts = List.of(threads.submit(builder::start), threads.submit(builder::start));
        }
        int winner = starts.getFirst().state() == Future.State.SUCCESS ? 0 : 1;
        try (EtcdCluster etcd = starts.get(winner).resultNow()) {
            assertThat(starts.get(1 - winner).exceptionNow()).hasMessageContaining("is in use");
            put(etcd.leader(), "kept");
            etcd.restart();
            assertThat(keys(etcd.leader())).containsExactly("kept");
        }
    }

    @Test
    void aFailedStartKeepsAMemberThatWasToldItsPeers(@TempDir Path directory) throws IOException {
        try (Ports ports = new Ports()) {
            String peer = ports.resolve("http://127.0.0.1:0");
            EtcdCluster.Builder builder = EtcdCluster.builder()
                    .withDataDirectory(directory)
                    .withSsl(true)
                    .withAdditionalArgs(
                            "--listen-peer-urls=" + peer, "--initial-cluster=etcd0=" + peer, "--cert-file=absent.pem");
            assertThatIllegalStateException().isThrownBy(builder::start).withMessageContaining("absent.pem");
        }
        assertThat(directory.resolve("etcd0/member/wal")).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "--nonsense, not defined: -nonsense",
        "stray, stray",
        "--help, start no member",
        "--election-timeout=1, --election-timeout",
        "--name=twin, two members are named twin",
        "--wal-dir=wal, needs withDataDirectory"
    })
    void aBadFlagIsNamed(String flag, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(EtcdCluster.builder().withNodes(2).withAdditionalArgs(flag)::start)
                .withMessageContaining(message);
    }

    @Test
    void peersCanUseTlsAndClosingRemovesTheCertificates() {
        EtcdCluster etcd = EtcdCluster.builder()
                .withNodes(2)
                .withSsl(true)
                .withAdditionalArgs(CALM)
                .withAdditionalArgs("--listen-peer-urls=https://127.0.0.1:0", "--peer-auto-tls")
                .start();
        try (etcd) {
            assertThat(etcd.leader().peerEndpoint()).hasScheme("https");
            assertThat(etcd.certificate()).exists();
        }
        etcd.close();
        assertThat(etcd.certificate().getParent()).doesNotExist();
        assertThatIllegalStateException().isThrownBy(etcd::start).withMessage("the cluster is closed");
    }

    /** Leaves out jars, which the JVM opens as it needs them. */
    private static long descriptors() {
        return Stream.of(Check.present(new File("/proc/self/fd").listFiles()))
                .filter(link -> {
                    try {
                        return !Files.readSymbolicLink(link.toPath()).toString().endsWith(".jar");
                    } catch (IOException closedMeanwhile) {
                        return false;
                    }
                })
                .count();
    }

    private static void awaitNoThreads() {
        Wait.until(
                "the threads to end",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().matches("binnacle.*|embedded")));
    }
}

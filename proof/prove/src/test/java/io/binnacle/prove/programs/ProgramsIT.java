package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Release;
import io.binnacle.base.Skip;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.EmbeddedServer;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.server.boot.EmbeddedMember;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Behaviour that only whole processes show: signals, exit codes and the launchers' settings. */
@Timeout(300)
@Covers(
        seconds = 20,
        paths = {"bin/etcd", "bin/.jdk", "bin/binnacle"})
final class ProgramsIT {
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);
    /** Longer than the lock's TTL, and than the 10 s that etcdctl allows other commands after a signal. */
    private static final Duration SLOW_SHUTDOWN = Duration.ofSeconds(11);

    private static final String ETCDCTL = Repository.launcher("etcdctl");

    private final Path temp;
    private final Node member;
    private final EtcdClient client;
    private final List<ProcessHandle> started = new ArrayList<>();

    ProgramsIT(@TempDir Path temp) {
        this.temp = temp;
        this.member = Node.alone(ServerSetup.recorded(temp.resolve("data"), List.of()));
        this.client = member.client();
    }

    @AfterEach
    void stop() {
        started.forEach(ProcessHandle::destroyForcibly);
        member.close();
    }

    private void embed() throws StartFailure {
        EmbeddedMember.log("error");
        member.launch(EmbeddedServer::launch);
        member.requireReady(WAIT_MAX);
    }

    /** Runs etcdctl on the member, from a shell that first runs {@code before}. */
    private Process etcdctl(String before, String words) throws IOException {
        String script = before + "exec \"$0\" --endpoints=" + member.address() + " " + words;
        Process process = new ProcessBuilder("sh", "-c", script, ETCDCTL)
                .directory(temp.toFile())
                .start();
        started.add(process.toHandle());
        return process;
    }

    /** Returns once the lock is held by a child that runs until {@link #finishChild}. */
    private Process lock() throws IOException {
        Process lock =
                etcdctl("", "lock --ttl=8 job -- sh -c 'echo running; until [ -e finished ]; do sleep 0.1; done'");
        assertThat(lock.inputReader().readLine()).isEqualTo("running");
        lock.children().forEach(started::add);
        return lock;
    }

    private int finishChild(Process lock) throws IOException, InterruptedException {
        Files.createFile(temp.resolve("finished"));
        return lock.waitFor();
    }

    @LongTest
    @Test
    void aLockIsHeldAfterSigtermUntilItsChildEnds() throws Exception {
        embed();
        Process lock = lock();

        lock.toHandle().destroy();

        assertThat(lock.waitFor(SLOW_SHUTDOWN)).as("ended before its child").isFalse();
        assertThat(client.everything().getKvsList()).hasSize(1);
        assertThat(finishChild(lock)).isZero();
        assertThat(client.everything().getKvsList()).isEmpty();
    }

    @Test
    void sigintReleasesALockThatAScriptTookInTheBackground() throws Exception {
        embed();
        Process lock = etcdctl("trap '' INT; ", "lock job");
        assertThat(lock.inputReader().readLine()).startsWith("job/");

        ToolRun.of("kill", "-INT", Long.toString(lock.pid()));

        assertThat(lock.waitFor(WAIT_MAX)).as("ended").isTrue();
        assertThat(lock.exitValue()).isZero();
        assertThat(client.everything().getKvsList()).isEmpty();
    }

    @Test
    void aLockFailsIfItsLeaseIsRevokedWhileItsChildRuns() throws Exception {
        embed();
        Process lock = lock();
        client.revoke(client.everything().getKvs(0).getLease()).orThrow();

        assertThat(finishChild(lock)).isEqualTo(1);
        assertThat(lock.errorReader().readAllAsString()).contains("Error: session expired while the command ran");
    }

    @LongTest
    @Test
    void etcdctlReadsA150MegabyteResponse() throws Exception {
        int keys = 150;
        int valueBytes = 1_000_000;
        embed();
        for (int key = 0; key < keys; key++) client.write(Kv.putZeros("k" + key, valueBytes));
        Process get = etcdctl("", "--command-timeout=2m get --prefix k --print-value-only");

        assertThat(get.getInputStream().transferTo(OutputStream.nullOutputStream()))
                .isEqualTo(keys * (valueBytes + 1L));
        assertThat(get.waitFor()).as(get.errorReader().readAllAsString()).isZero();
    }

    @Test
    void versionsNameBinnacleAndTheCommit() {
        String commit = Files.exists(Repository.root().resolve(".git")) ? "[0-9a-f]{7}" : "\\w{7}";
        String build = Pattern.quote(Release.running().version()) + " \\(commit " + commit + "\\)\n";

        assertThat(ToolRun.of(ETCDCTL, "version").output()).containsPattern("\nBinnacle: " + build);
        assertThat(ToolRun.of("env", "BINNACLE_AOT=off", Repository.root() + "/bin/etcd", "--version")
                        .output())
                .containsPattern("\nGit SHA: Binnacle " + build);
    }

    @Test
    void asProcessOneAMemberExitsWithZeroOnSigterm() throws Exception {
        if (ToolRun.of("sh", "-c", "unshare -rpf --mount-proc true").exit() != 0) {
            throw Skip.absent("PID namespaces");
        }
        ServerCommand contained = Needs.ourServer().under("env", "BINNACLE_AOT=off", "unshare", "-rpf", "--mount-proc");
        try (ServerProcess unshare = ServerProcess.start(contained, member.setup())) {
            unshare.handle().children().forEach(ProcessHandle::destroy);

            assertThat(unshare.awaitExit(WAIT_MAX)).isZero();
            assertThat(unshare.log().lines()).anyMatch(line -> line.contains("received signal; shutting down"));
        }
    }
}

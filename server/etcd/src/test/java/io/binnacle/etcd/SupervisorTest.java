package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Ports;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.health.Reopening;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A lone member with {@code --force-new-cluster} is closed, and opened again when the test says so. */
@Timeout(120)
class SupervisorTest {
    private static final int COLLECTIONS_MAX = 20;
    private static final long POLL_NANOS = 1_000_000;

    private final Semaphore asked = new Semaphore(0);
    private final Semaphore allowed = new Semaphore(1);
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final int client = Ports.reserve();
    private final Path directory;
    private final InProcessMember process;

    SupervisorTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        String peer = "http://127.0.0.1:" + Ports.reserve();
        List<String> flags = List.of(
                "--force-new-cluster",
                "--data-dir=" + directory,
                "--initial-cluster=default=" + peer,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--listen-client-urls=http://127.0.0.1:" + client,
                "--advertise-client-urls=http://127.0.0.1:" + client);
        Machine gated = new Machine() {
            @Override
            public Disk disk(Disk real) {
                asked.release();
                allowed.acquireUninterruptibly();
                return real;
            }
        };
        process = InProcessMember.start(InProcessMember.configure(flags), flags, gated, ended::complete);
        process.ready().get();
        asked.acquire();
    }

    @AfterEach
    void stop() {
        allowed.release();
        process.close();
    }

    @Test
    void aReopeningForcesNoNewCluster() throws Exception {
        String learner = "{\"isLearner\":true,\"peerURLs\":[\"http://127.0.0.1:" + Ports.reserve() + "\"]}";
        assertThat(MemberUnderTest.ask(client, "cluster/member/add", learner).get("members"))
                .hasSize(2);
        closeToReopen();

        allowed.release();

        assertThat(awaitReopened().membership().members())
                .as("the members after a reopening")
                .hasSize(2);
    }

    @Test
    void aReopeningFoundsNoClusterWhereTheDataHasVanished() throws Exception {
        closeToReopen();
        Files.move(directory.resolve(DataLayout.MEMBER), directory.resolve("elsewhere"));

        allowed.release();

        while (!ended.isDone() && process.member().isEmpty()) pause();
        assertThat(ended.getNow("it has founded a cluster")).contains("has vanished");
        assertThat(directory.resolve(DataLayout.MEMBER)).doesNotExist();
    }

    @Test
    void theOldIndexIsGarbageBeforeTheNextIsLoaded() throws Exception {
        var old = new WeakReference<>(process.member().orElseThrow().database().store());

        closeToReopen();

        for (int round = 0; round < COLLECTIONS_MAX && !old.refersTo(null); round++) System.gc();
        assertThat(old.refersTo(null)).as("the old index is garbage").isTrue();
    }

    private void closeToReopen() throws InterruptedException {
        process.member().orElseThrow().applying().onApply(() -> {
            throw new Reopening("the test asks for it");
        });
        asked.acquire();
    }

    private LocalMember awaitReopened() throws InterruptedException {
        while (process.member().isEmpty()) pause();
        LocalMember member = process.member().orElseThrow();
        member.health().awaitReady();
        return member;
    }

    private static void pause() throws InterruptedException {
        LockSupport.parkNanos(POLL_NANOS);
        if (Thread.interrupted()) throw new InterruptedException();
    }
}

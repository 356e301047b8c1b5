package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Ports;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.health.Reopening;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member fails or is opened again inside its process. Mutations run these tests, so they have no fixtures. */
@Timeout(120)
@Tag("slow")
class SupervisorTest {
    private static final int COLLECTIONS_MAX = 20;
    private static final long POLL_NANOS = 1_000_000;

    @Test
    void aReopeningForcesNoNewCluster() throws Exception {
        try (Forced forced = new Forced()) {
            String learner = "{\"isLearner\":true,\"peerURLs\":[\"http://127.0.0.1:" + Ports.reserve() + "\"]}";
            assertThat(MemberUnderTest.ask(forced.client, "cluster/member/add", learner)
                            .get("members"))
                    .hasSize(2);
            forced.closeToReopen();

            forced.reopen();

            LocalMember member = forced.process.member().orElseThrow();
            member.health().awaitReady();
            assertThat(member.membership().members())
                    .as("the members after a reopening")
                    .hasSize(2);
        }
    }

    @Test
    void aReopeningFoundsNoClusterWhereTheDataHasVanished() throws Exception {
        try (Forced forced = new Forced()) {
            Path data = forced.directory.resolve(DataLayout.MEMBER);
            forced.closeToReopen();
            Files.move(data, data.resolveSibling("elsewhere"));

            forced.reopen();

            assertThat(forced.ended.getNow("it has founded a cluster")).contains("has vanished");
            assertThat(data).doesNotExist();
        }
    }

    @Test
    void theOldIndexIsGarbageBeforeTheNextIsLoaded() throws Exception {
        try (Forced forced = new Forced()) {
            var old = new WeakReference<>(
                    forced.process.member().orElseThrow().database().store());

            forced.closeToReopen();

            for (int round = 0; round < COLLECTIONS_MAX && !old.refersTo(null); round++) System.gc();
            assertThat(old.refersTo(null)).as("the old index is garbage").isTrue();
        }
    }

    /** Repeated, since the writer's own poll may come between the put and the failure. */
    @RepeatedTest(5)
    void theAuditLogIsWrittenBeforeAFailureIsReportedAndStaysOpen(@TempDir Path temp) throws Exception {
        Path audit = temp.resolve("audit.log");
        int client = Ports.reserve();
        List<String> flags = lone(temp.resolve("data"), client, "--audit-log=" + audit);
        CompletableFuture<Long> bytesAtFailure = new CompletableFuture<>();
        try (InProcessMember process = InProcessMember.start(
                InProcessMember.configure(flags),
                flags,
                Machine.REAL,
                why -> bytesAtFailure.complete(audit.toFile().length()))) {
            process.ready().get();
            MemberUnderTest.ask(client, "kv/put", "{\"key\":\"YmVmb3Jl\"}");

            fail(process);

            int bytes = Math.toIntExact(bytesAtFailure.get());
            assertThat(Files.readString(audit).substring(0, bytes)).contains("before");
            assertThat(Thread.getAllStackTraces().keySet())
                    .as("the writer, for calls that are still under way")
                    .anyMatch(thread -> thread.getName().equals("audit"));
        }
    }

    @Test
    void aMemberWithNobodyToEndItClosesWhenItFails(@TempDir Path temp) throws Exception {
        int client = Ports.reserve();
        try (InProcessMember process = InProcessMember.start(lone(temp, client, "--name=default"))) {
            process.ready().get();

            fail(process);

            while (accepts(client)) LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean accepts(int port) throws IOException, InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (ConnectException closed) {
            return false;
        }
    }

    private static void fail(InProcessMember process) {
        process.member().orElseThrow().applying().onApply(() -> {
            throw new IllegalStateException("the test asks for it");
        });
    }

    private static List<String> lone(Path directory, int client, String flag) {
        int peer = Ports.reserve();
        return MemberUnderTest.flags(
                directory, peer, client, flag, "--initial-cluster=default=http://127.0.0.1:" + peer);
    }

    /** A lone member with {@code --force-new-cluster}, whose reopening waits for the test. */
    private static final class Forced implements AutoCloseable {
        final Path directory = Files.createTempDirectory("supervisor");
        final int client = Ports.reserve();
        final CompletableFuture<String> ended = new CompletableFuture<>();
        final InProcessMember process;
        private final Semaphore asked = new Semaphore(0);
        private final Semaphore allowed = new Semaphore(1);

        Forced() throws Exception {
            List<String> flags = lone(directory, client, "--force-new-cluster");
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

        void closeToReopen() throws InterruptedException {
            process.member().orElseThrow().applying().onApply(() -> {
                throw new Reopening("the test asks for it");
            });
            asked.acquire();
        }

        /** Returns once the member is open, or has failed to. */
        void reopen() throws InterruptedException {
            allowed.release();
            while (!ended.isDone() && process.member().isEmpty()) {
                LockSupport.parkNanos(POLL_NANOS);
                if (Thread.interrupted()) throw new InterruptedException();
            }
        }

        @Override
        public void close() throws IOException {
            allowed.release();
            process.close();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList().reversed()) Files.delete(file);
            }
        }
    }
}

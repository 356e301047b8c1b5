package io.binnacle.member.replication.transport.http;

import static io.binnacle.member.replication.transport.http.TestMember.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.io.Offload;
import io.binnacle.io.VirtualThreadOffload;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases sent from one member to another. */
@SuppressWarnings("StringConcatToTextBlock") // line endings matter here and differ from a text block's
@Tag("slow")
@Covers(seconds = 5, paths = "http/Snapshot")
class SnapshotTransferTest {

    private final CountDownLatch disk = new CountDownLatch(1);
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Path folder;

    SnapshotTransferTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private static Message snapshot(long to, long from, long index) {
        return Message.install(
                to, from, 5, new Snapshot(ConfState.of(List.of(from, to), List.of()), index, 5, Bytes.utf8("{}")));
    }

    /** A synthetic database: every 1 MiB block holds the same noise with a different prefix. */
    private static final class MadeUp implements SnapshotSource {
        static final byte[] NOISE = new byte[1 << 20];
        final AtomicLong read = new AtomicLong();
        final AtomicInteger closed = new AtomicInteger();
        private final long length;
        private final long failsAt;

        static {
            new Random(1).nextBytes(NOISE);
        }

        MadeUp(long length, long failsAt) {
            this.length = length;
            this.failsAt = failsAt;
        }

        static byte at(long offset) {
            int within = (int) (offset % NOISE.length);
            return within < 8 ? (byte) (offset / NOISE.length + within) : NOISE[within];
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public void read(long offset, ByteBuffer target) throws IOException {
            if (closed.get() > 0) throw new AssertionError("read after the close");
            if (offset >= failsAt) throw new IOException("bad sector");
            while (target.hasRemaining() && offset + target.position() < length) {
                target.put(at(offset + target.position()));
            }
            read.set(offset + target.position());
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    private List<String> names() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Member 2, whose disk stores nothing until the latch opens. */
    private TestMember stalled() throws IOException {
        VirtualThreadOffload threads = new VirtualThreadOffload("disk", failures::add);
        LocalPeer self = new LocalPeer(2, TestMember.CLUSTER, List.of("http://127.0.0.1:1"), SemVer.SERVER);
        Offload held = work -> threads.run(() -> {
            assertDoesNotThrow(() -> disk.await());
            work.run();
        });
        return new TestMember(self, folder, held, 0);
    }

    @Test
    void aStandbyWhoseDiskStallsEndsTheTransferAndRefusesTheNext() throws Exception {
        try (TestMember a = TestMember.start(1, folder);
                TestMember b = stalled()) {
            b.standby = true;
            TestMember.acquaint(a, b);
            a.transport.sendSnapshot(snapshot(2, 1, 7), new MadeUp(Long.MAX_VALUE / 2, Long.MAX_VALUE));
            assertThat(a.snapshots.poll(30, TimeUnit.SECONDS)).isFalse();
            assertThat(b.gate().failure()).isEqualTo("its disk has stalled");

            disk.countDown();
            a.transport.sendSnapshot(snapshot(2, 1, 8), new MadeUp(10, Long.MAX_VALUE));
            assertThat(a.snapshots.poll(10, TimeUnit.SECONDS)).isFalse();
            until("nothing is left", () -> names().isEmpty());
        }
        assertThat(failures).isEmpty();
    }

    @LongTest
    @Test
    void aLongDatabaseArrivesWholeAndNeverLiesInMemory() throws Exception {
        long length = 64 << 20;
        try (TestMember a = TestMember.start(1, folder);
                TestMember b = stalled()) {
            TestMember.acquaint(a, b);
            MadeUp database = new MadeUp(length, Long.MAX_VALUE);
            a.transport.sendSnapshot(snapshot(2, 1, 0x1f), database);
            until("it begins", () -> database.read.get() > 1 << 20);
            long[] seen = {0, System.nanoTime()};
            until("the sender waits", () -> {
                if (database.read.get() != seen[0]) {
                    seen[0] = database.read.get();
                    seen[1] = System.nanoTime();
                }
                return System.nanoTime() - seen[1] > TimeUnit.MILLISECONDS.toNanos(300);
            });
            System.out.println("bytes under way while the disk stands still: " + seen[0]);
            assertThat(seen[0]).isLessThan(32 << 20);
            assertThat(b.received).isEmpty();
            disk.countDown();

            assertThat(a.snapshots.poll(30, TimeUnit.SECONDS)).isTrue();
            Message message = b.received.poll(10, TimeUnit.SECONDS);
            assertThat(b.arrived).as("told before it was durable").hasSize(1);
            assertThat(message).isEqualTo(snapshot(2, 1, 0x1f));
            until("the source is closed", () -> database.closed.get() == 1);
            assertThat(names()).containsExactly("000000000000001f.snap.db");
            byte[] written = Files.readAllBytes(folder.resolve("000000000000001f.snap.db"));
            assertThat(written.length).isEqualTo(length);
            for (int at = 0; at < length; at++) {
                if (written[at] != MadeUp.at(at)) throw new AssertionError("differs at " + at);
            }
        }
        assertThat(failures).isEmpty();
    }

    @Test
    void whatBreaksOnTheWayLeavesNothingAndIsReported() throws Exception {
        try (TestMember a = TestMember.start(1, folder);
                TestMember b = TestMember.start(2, folder)) {
            TestMember.acquaint(a, b);
            MadeUp bad = new MadeUp(16 << 20, 5 << 20);
            a.transport.sendSnapshot(snapshot(2, 1, 7), bad);
            assertThat(a.snapshots.poll(10, TimeUnit.SECONDS)).isFalse();
            until("the source is closed", () -> bad.closed.get() == 1);

            a.transport.addPeer(3, b.urls()); // a different member answers at these URLs
            MadeUp misled = new MadeUp(1 << 20, Long.MAX_VALUE);
            a.transport.sendSnapshot(snapshot(3, 1, 9), misled);
            assertThat(a.snapshots.poll(10, TimeUnit.SECONDS)).isFalse();
            until("the source is closed", () -> misled.closed.get() == 1);

            MadeUp lost = new MadeUp(Long.MAX_VALUE / 2, Long.MAX_VALUE); // effectively endless
            a.transport.sendSnapshot(snapshot(2, 1, 8), lost);
            until("it is under way", () -> lost.read.get() > 1 << 20);
            b.deaf();
            assertThat(a.snapshots.poll(10, TimeUnit.SECONDS)).isFalse();
            until("the source is closed", () -> lost.closed.get() == 1);

            MadeUp stranger = new MadeUp(10, Long.MAX_VALUE);
            a.transport.sendSnapshot(snapshot(9, 1, 8), stranger);
            assertThat(a.snapshots.poll(10, TimeUnit.SECONDS)).isFalse();
            until("the source is closed", () -> stranger.closed.get() == 1);

            until("nothing is left", () -> names().isEmpty());
            assertThat(b.received).isEmpty();
        }
    }

    /** Writes the header of a transfer by hand. */
    private static void begin(Socket socket) throws IOException {
        socket.setSoTimeout(20_000);
        socket.getOutputStream()
                .write(("POST /raft/snapshot HTTP/1.1\r\n"
                                + "Host: b\r\n"
                                + "X-Server-Version: 3.7.3\r\n"
                                + "X-Server-From: 1\r\n"
                                + "X-Min-Cluster-Version: 3.0.0\r\n"
                                + "X-Etcd-Cluster-Id: c105\r\n"
                                + "Content-Length: 1000000\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void theMessageBeforeADatabaseHasABound() throws Exception {
        for (long length : new long[] {(64 << 20) + 1, Long.MAX_VALUE, -1}) {
            try (TestMember b = TestMember.start(2, folder);
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), b.port)) {
                begin(socket);
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(Long.BYTES).putLong(length).array());
                assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                                .readLine())
                        .as("%d bytes", length)
                        .isEqualTo("HTTP/1.1 400 Bad Request");
            }
        }
    }

    @Test
    void aSenderThatBreaksOffIsLetGo() throws Exception {
        byte[] envelope = SnapshotEnvelope.of(snapshot(2, 1, 7)).toByteArray();
        try (TestMember b = TestMember.start(2, folder)) {
            for (int sent : new int[] {0, 5, envelope.length, envelope.length + 1000}) {
                try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), b.port)) {
                    begin(socket);
                    socket.getOutputStream().write(Arrays.copyOf(envelope, sent));
                    socket.shutdownOutput();
                    assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                            .as("after %d bytes", sent)
                            .startsWith("HTTP/1.1 400 Bad Request\r\n");
                }
                until("nothing is left", () -> names().isEmpty());
            }
            assertThat(b.received).isEmpty();
        }
    }

    @Test
    void aSilentSenderIsGivenUp() throws Exception {
        try (TestMember b = TestMember.start(2, folder);
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), b.port)) {
            begin(socket);
            socket.getOutputStream()
                    .write(SnapshotEnvelope.of(snapshot(2, 1, 7)).toByteArray());
            socket.getOutputStream().write(new byte[1000]);
            until("it comes", () -> !names().isEmpty());
            assertThat(socket.getInputStream().readAllBytes()).isEmpty();
            until("it is removed", () -> names().isEmpty());
        }
    }
}

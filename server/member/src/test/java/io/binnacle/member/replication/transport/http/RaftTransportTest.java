package io.binnacle.member.replication.transport.http;

import static io.binnacle.member.replication.transport.http.TestMember.acquaint;
import static io.binnacle.member.replication.transport.http.TestMember.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.base.TcpRelay;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members that communicate over real loopback sockets. */
@SuppressWarnings("StringConcatToTextBlock") // line endings matter here and differ from a text block's
@Tag("slow")
@Covers(seconds = 10, paths = "transport/http/")
class RaftTransportTest {

    private final Path folder;

    @AutoClose
    private final TestMember a;

    @AutoClose
    private final TestMember b;

    RaftTransportTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        a = TestMember.start(1, folder);
        b = TestMember.start(2, folder);
    }

    private final long seed = Seed.value();

    /** A message that carries its sequence number in the commit index. */
    private static Message numbered(SplittableRandom random, TestMember from, TestMember to, long number) {
        if (random.nextInt(3) > 0) {
            return Message.heartbeat(MessageType.HEARTBEAT, to.self.id(), from.self.id(), 3, number, null);
        }
        byte[] data = new byte[random.nextInt(random.nextInt(50) == 0 ? 200_000 : 300)];
        Entry entry = Entry.proposed(Bytes.of(data)).at(3, number + 1);
        return Message.append(to.self.id(), from.self.id(), 3, 3, number, EntrySlice.of(entry), number);
    }

    @Test
    void threeMembersExchangeMessagesInOrderOnEachChannel() throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        try (TestMember c = TestMember.start(3, folder)) {
            List<TestMember> all = List.of(a, b, c);
            acquaint(a, b);
            acquaint(b, c);
            acquaint(c, a);
            for (TestMember one : all) {
                for (TestMember other : all) {
                    if (one != other) until("streams", () -> one.streamsTo(other));
                }
            }
            int messages = 3000;
            long number = 0;
            while (number < messages) {
                for (TestMember one : all) {
                    List<Message> batch = new ArrayList<>();
                    for (long next = number; next < Math.min(messages, number + 100); next++) {
                        for (TestMember other : all) {
                            if (one != other) batch.add(numbered(random, one, other, next));
                        }
                    }
                    one.transport.send(batch);
                }
                number += 100;
            }
            for (TestMember one : all) {
                List<Message> got = new ArrayList<>();
                until("all messages", () -> {
                    one.received.drainTo(got);
                    return got.size() >= 2 * messages;
                });
                assertThat(got).hasSize(2 * messages);
                for (TestMember other : all) {
                    for (MessageType type : List.of(MessageType.APP, MessageType.HEARTBEAT)) {
                        assertThat(got.stream()
                                        .filter(message -> message.from() == other.self.id() && message.type() == type)
                                        .map(Message::commit))
                                .as("seed %d", seed)
                                .isSorted()
                                .doesNotHaveDuplicates();
                    }
                }
                assertThat(one.unreachable).isEmpty();
            }
        }
    }

    @LongTest
    @Test
    void idleStreamsStay() throws Exception {
        acquaint(a, b);
        until("streams", () -> a.streamsTo(b) && b.streamsTo(a));
        long since = a.transport.activeSince(2);
        long idleUntil = System.nanoTime() + 2 * TestMember.LIMITS.silenceNanos();
        until("twice the silence", () -> System.nanoTime() - idleUntil > 0);
        assertThat(a.transport.activeSince(2)).isEqualTo(since);
        assertThat(a.changes).containsExactly("+2");
        assertThat(a.unreachable).isEmpty();
    }

    @Test
    void aMemberThatWentAndCameBackIsTalkedToAgain() throws Exception {
        int port;
        try (TestMember other = TestMember.start(2, folder)) {
            port = other.port;
            acquaint(a, other);
            until("streams", () -> a.streamsTo(other) && other.streamsTo(a));
        }
        until("a sees it", () -> a.transport.activeSince(2) == Transport.INACTIVE);
        a.unreachable.clear();
        a.transport.send(List.of(Message.bare(MessageType.TIMEOUT_NOW, 2, 1, 1)));
        assertThat(a.unreachable.poll(10, TimeUnit.SECONDS)).isEqualTo(2);

        try (TestMember other = TestMember.start(2, folder, port)) {
            other.transport.addPeer(1, a.urls());
            until("streams again", () -> a.active(other) && a.streamsTo(other) && other.streamsTo(a));
            a.transport.send(List.of(Message.bare(MessageType.TIMEOUT_NOW, 2, 1, 9)));
            until("it arrives", () -> other.received.contains(Message.bare(MessageType.TIMEOUT_NOW, 2, 1, 9)));
        }
        assertThat(a.changes).startsWith("+2", "-2", "+2");
    }

    @LongTest
    @Test
    void brokenConnectionsLoseMessagesButNeverBendThem() throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        try (TcpRelay toA = breaking(a.port, seed);
                TcpRelay toB = breaking(b.port, seed + 1)) {
            a.transport.addPeer(2, List.of("http://127.0.0.1:" + toB.port()));
            b.transport.addPeer(1, List.of("http://127.0.0.1:" + toA.port()));
            long number = 0;
            for (long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
                    System.nanoTime() - until < 0;
                    number += 10) {
                List<Message> batch = new ArrayList<>();
                for (long next = number; next < number + 10; next++) batch.add(telling(random, next));
                a.transport.send(batch);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1)); // pacing only, not synchronization
            }
            toA.breakingAfter(null);
            toB.breakingAfter(null);
            until("streams again", () -> a.streamsTo(b) && b.streamsTo(a));
            long last = number;
            until("messages again", () -> {
                a.transport.send(List.of(telling(random, last)));
                return b.received.stream().anyMatch(message -> message.index() == last);
            });

            Set<Long> seen = new HashSet<>();
            for (Message message : b.received) {
                if (message.index() < last) {
                    assertThat(seen.add(message.index()))
                            .as("twice, seed %d", seed)
                            .isTrue();
                }
                assertThat(message.commit()).as("seed %d", seed).isEqualTo(message.index() * 31);
                assertThat(message.entries()).hasSize(1);
                assertThat(message.entries().getFirst())
                        .isEqualTo(Entry.proposed(content(message.index())).at(3, message.index() + 1));
            }
            System.out.printf(
                    "connections cut: %d, messages: %d, arrived: %d%n",
                    toA.breaks() + toB.breaks(), number, seen.size());
            assertThat(toA.breaks() + toB.breaks()).isGreaterThan(5);
            assertThat(seen.size()).isGreaterThan(100);
        }
    }

    /** A message that can be verified from its sequence number alone. */
    private static Message telling(SplittableRandom random, long number) {
        EntrySlice entries = EntrySlice.of(Entry.proposed(content(number)).at(3, number + 1));
        if (random.nextInt(3) > 0) return Message.append(2, 1, 3, 3, number, entries, number * 31);
        return new Message(
                MessageType.READ_INDEX_RESP,
                2,
                1,
                3,
                0,
                number,
                entries,
                number * 31,
                null,
                false,
                0,
                null,
                0,
                List.of());
    }

    private static Bytes content(long number) {
        byte[] content = new byte[(int) (number * 7919 % 700)];
        for (int at = 0; at < content.length; at++) content[at] = (byte) (number * 13 + at);
        return Bytes.of(content);
    }

    @Test
    void whileThereIsNoStreamMessagesArePosted() throws Exception {
        a.transport.addPeer(2, b.urls()); // b does not dial
        for (long number = 0; number < 20; number++) {
            a.transport.send(List.of(Message.heartbeat(MessageType.HEARTBEAT, 2, 1, 1, number, null)));
        }
        List<Message> got = new ArrayList<>();
        until("all posts", () -> b.received.drainTo(got) >= 0 && got.size() == 20);
        assertThat(got.stream().map(Message::commit)).doesNotHaveDuplicates();
        assertThat(a.changes).contains("+2"); // even though b rejects streams from the unknown peer a

        // b learned of a from its POSTs and can respond, although a is not in b's membership.
        b.transport.send(List.of(Message.bare(MessageType.VOTE_RESP, 1, 2, 4)));
        // a advertises port 1
        until("b's own URL is refused", () -> b.unreachable.contains(1L));
    }

    @Test
    void aStandbyWritesOnlyToAPeerThatHasDialledIt() throws Exception {
        a.standby = true;
        a.transport.addPeer(2, b.urls()); // b does not list a, as after a restore
        assertThat(a.transport.takesProposals(2)).isFalse();
        a.transport.send(List.of(proposal(2)));

        b.transport.addPeer(1, a.urls());
        until("the streams", () -> a.streamsTo(b));
        assertThat(a.transport.takesProposals(2)).isTrue();
        Message answer = Message.bare(MessageType.APP_RESP, 2, 1, 1);
        a.transport.send(List.of(answer));
        assertThat(b.received.poll(10, TimeUnit.SECONDS)).isEqualTo(answer);
    }

    @Test
    void aStandbyAnswersALeaderThatItDoesNotListYet() throws Exception {
        a.standby = true;
        b.transport.addPeer(1, a.urls());
        Message answer = Message.bare(MessageType.APP_RESP, 2, 1, 1);
        until("its answer", () -> {
            a.transport.send(List.of(answer));
            return b.received.contains(answer);
        });
    }

    private static Message proposal(long to) {
        return Message.carrying(MessageType.PROP, to, 1, EntrySlice.of(Entry.proposed(Bytes.utf8("p"))));
    }

    @Test
    void otherMessagesLeaveRoomForProposalsAmongThePosts() throws Exception {
        a.transport.addPeer(2, b.urls()); // b does not dial
        List<Message> batch = new ArrayList<>(Collections.nCopies(200, Message.bare(MessageType.VOTE, 2, 1, 1)));
        batch.add(proposal(2));
        a.transport.send(batch);
        until("the proposal", () -> b.received.stream().anyMatch(m -> m.type() == MessageType.PROP));
    }

    @Test
    void postedProposalsHoldBackFurtherOnesAndTheAnswerToAFormerLeader() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            a.transport.addPeer(2, List.of("http://127.0.0.1:" + silent.getLocalPort()));
            a.transport.send(Collections.nCopies(PeerLimits.PIPELINE_POSTS_MAX - 1, proposal(2)));
            assertThat(a.transport.takesProposals(2)).isFalse();

            b.transport.addPeer(1, a.urls());
            until("the streams", () -> a.streamsTo(b));
            assertThat(a.transport.takesProposals(2)).isTrue();
            Message marker = Message.bare(MessageType.VOTE, 2, 1, 1);
            a.transport.send(List.of(Message.bare(MessageType.APP_RESP, 2, 1, 1), marker));
            assertThat(b.received.poll(10, TimeUnit.SECONDS)).isEqualTo(marker);
        }
        Message answer = Message.bare(MessageType.APP_RESP, 2, 1, 2);
        until("an answer once the posts have ended", () -> {
            a.transport.send(List.of(answer));
            return b.received.contains(answer);
        });
    }

    @LongTest
    @Test
    void aPostThatFailsAfterTheMemberIsBackLeavesItActive() throws Exception {
        try (ServerSocket old = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            a.transport.addPeer(2, List.of("http://127.0.0.1:" + old.getLocalPort())); // never responds
            a.transport.send(List.of(proposal(2)));
            a.transport.updatePeer(2, b.urls());
            b.transport.addPeer(1, a.urls());
            until("the streams", () -> a.streamsTo(b) && b.streamsTo(a));
            assertThat(a.unreachable.poll(10, TimeUnit.SECONDS)).isEqualTo(2);
            until("it is active", () -> a.active(b));
        }
    }

    @Test
    void aDeadAndASlowMemberHoldUpNobody() throws Exception {
        try (Socket slow = new Socket();
                ServerSocket dead = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            acquaint(a, b);
            a.transport.addPeer(3, List.of("http://127.0.0.1:" + dead.getLocalPort())); // accepts but never responds
            slow.setReceiveBufferSize(16 * 1024);
            slow.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), a.port));
            attachAsFour(slow, "");
            until("streams", () -> a.streamsTo(b));

            byte[] data = new byte[4096];
            long began = System.nanoTime();
            for (long number = 0; number < 10_000; number++) {
                List<Message> batch = new ArrayList<>();
                for (long to = 2; to <= 4; to++) {
                    Entry entry = Entry.proposed(Bytes.of(data)).at(1, number + 1);
                    batch.add(Message.append(to, 1, 1, 1, number, EntrySlice.of(entry), number));
                }
                a.transport.send(batch);
                long sent = number;
                if (number % 100 == 99) until("b keeps up", () -> b.received.size() > sent - 50);
            }
            System.out.printf(
                    "10000 messages beside a dead and a slow member: %d ms%n", (System.nanoTime() - began) / 1_000_000);
            until("b has all", () -> b.received.size() == 10_000);
            assertThat(a.unreachable).contains(3L, 4L).doesNotContain(2L);
            until("the slow stream is given up", () -> !fourIsAttached());
            InputStream rest = slow.getInputStream();
            assertThat(rest.read()).isGreaterThanOrEqualTo(0); // data already in flight
        }
    }

    private void attachAsFour(Socket socket, String headers) throws IOException {
        a.transport.addPeer(4, List.of("http://127.0.0.1:1"));
        dialAsFour(socket, headers);
        until("the stream", this::fourIsAttached);
    }

    /** Asks for member 4's stream by hand. Each further header ends in a line break. */
    private static void dialAsFour(Socket socket, String headers) throws IOException {
        String request = "GET /raft/stream/message/4 HTTP/1.1\r\nHost: a\r\nX-Server-Version: 3.7.3\r\n" + headers
                + "X-Min-Cluster-Version: 3.0.0\r\nX-Etcd-Cluster-Id: c105\r\nX-Raft-To: 1\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    }

    private boolean fourIsAttached() {
        PeerLink link = a.transport.peer(4);
        return link != null && link.writer(StreamKind.MESSAGE) != null;
    }

    @Test
    void whatWaitsForASlowStreamIsBoundedInBytesToo() throws Exception {
        try (Socket slow = new Socket(InetAddress.getLoopbackAddress(), a.port)) {
            attachAsFour(slow, "");
            EntrySlice large =
                    EntrySlice.of(Entry.proposed(Bytes.of(new byte[1 << 20])).at(1, 1));
            List<Message> batch = new ArrayList<>();
            for (int count = 0; count < 300; count++) batch.add(Message.append(4, 1, 1, 1, 0, large, 0));
            a.transport.send(batch);
            assertThat(a.unreachable.size()).isBetween(200, 236); // at least 64 were queued
        }
    }

    @Test
    void aSlowStreamHoldsBackProposalsAndStillQueuesAVote() throws Exception {
        try (Socket slow = new Socket(InetAddress.getLoopbackAddress(), a.port)) {
            attachAsFour(slow, "");
            assertThat(a.transport.takesProposals(4)).isTrue();
            Bytes data = Bytes.of(new byte[(int) PeerLimits.STREAM_BYTES_MAX + 1]);
            Message large = Message.carrying(MessageType.PROP, 4, 1, EntrySlice.of(Entry.proposed(data)));

            a.transport.send(List.of(large, Message.bare(MessageType.VOTE, 4, 1, 1)));
            assertThat(a.unreachable).as("reports of dropped messages").isEmpty();

            until("the connection has taken them", () -> a.transport.takesProposals(4));
            a.transport.send(List.of(large));
            assertThat(a.transport.takesProposals(4)).isFalse();
        }
    }

    @Test
    void aNewerStreamReplacesTheOlder() throws Exception {
        try (Socket first = new Socket(InetAddress.getLoopbackAddress(), a.port);
                Socket second = new Socket(InetAddress.getLoopbackAddress(), a.port)) {
            attachAsFour(first, "Connection: close\r\n");
            dialAsFour(second, "Connection: close\r\n");
            first.setSoTimeout(10_000);
            assertThat(new String(first.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .endsWith("0\r\n\r\n");
            assertThat(fourIsAttached()).isTrue();
        }
    }

    @Test
    void otherClustersOldVersionsAndStrangersAreNotTalkedTo() throws Exception {
        LocalPeer foreign = new LocalPeer(2, 77, List.of("http://127.0.0.1:1"), SemVer.SERVER);
        LocalPeer old = new LocalPeer(3, TestMember.CLUSTER, List.of("http://127.0.0.1:1"), new SemVer(2, 3, 8));
        try (TestMember stranger = new TestMember(foreign, folder, 0);
                TestMember c = new TestMember(old, folder, 0)) {
            acquaint(a, stranger);
            acquaint(a, c);
            for (TestMember other : List.of(stranger, c)) {
                long id = other.self.id();
                a.transport.send(List.of(Message.bare(MessageType.TIMEOUT_NOW, id, 1, 1)));
                until("refused", () -> a.unreachable.contains(id));
                other.transport.send(List.of(Message.bare(MessageType.TIMEOUT_NOW, 1, id, 1)));
                until("refused", () -> other.unreachable.contains(1L));
                assertThat(other.transport.activeSince(1)).isEqualTo(Transport.INACTIVE);
                assertThat(other.received).isEmpty();
            }
            assertThat(a.received).isEmpty();
            assertThat(a.transport.activeSince(2)).isEqualTo(Transport.INACTIVE);
        }
    }

    @Test
    void aRemovedMemberIsToldSo() throws Exception {
        acquaint(a, b);
        until("streams", () -> a.streamsTo(b) && b.streamsTo(a));
        a.removed.add(2L);
        a.transport.removePeer(2);
        assertThat(b.refusals.poll(10, TimeUnit.SECONDS)).isTrue();
        assertThat(a.transport.activeSince(2)).isEqualTo(Transport.INACTIVE);
        b.transport.send(List.of(Message.bare(MessageType.TIMEOUT_NOW, 1, 2, 1)));
        until("refused", () -> b.unreachable.contains(1L));
        assertThat(a.received).isEmpty();
    }

    @Test
    void aMemberIsFoundAtItsNewUrl() throws IOException {
        a.transport.addPeer(2, List.of("http://127.0.0.1:1", "http://127.0.0.1:2"));
        b.transport.addPeer(1, a.urls());
        until("b dials a", () -> a.streamsTo(b));
        a.transport.updatePeer(2, List.of("http://127.0.0.1:1", b.urls().getFirst()));
        until("a dials b", () -> b.streamsTo(a));
    }

    private static TcpRelay breaking(int port, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        return new TcpRelay(port).breakingAfter(() -> random.nextInt(100, 60_000));
    }
}

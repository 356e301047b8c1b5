package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.MemberIds;
import io.binnacle.base.Ports;
import io.binnacle.base.Skip;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a two-member cluster in which one member is real etcd and the other is this transport, with just enough Raft
 * logic for each test.
 */
@LongTest
@Covers(
        seconds = 20,
        paths = {"transport/http/", "api/raftpb/"})
class RealEtcdPeerTest {

    private static final String TOKEN = "half-real";

    private final Path folder;

    RealEtcdPeerTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private final Map<MessageType, Integer> heard = new EnumMap<>(MessageType.class);

    /**
     * The binaries for version "37" or "36": those named by an environment variable, or else those built by
     * {@code proof/interop/build}.
     */
    private static Path binaries(String version) {
        String variable = "BINNACLE_ETCD" + version;
        String named = System.getenv().getOrDefault(variable, "");
        Path programs = named.isEmpty() ? Path.of("../../proof/interop/target", "etcd" + version) : Path.of(named);
        if (!Files.isExecutable(programs.resolve("server"))) {
            throw Skip.absent("etcd 3." + version.substring(1) + " (run bin/prove etcd, or set " + variable + ")");
        }
        return programs;
    }

    /** A real member and our half of its cluster. */
    private final class Pair implements AutoCloseable {
        final TestMember ours;
        final long real;
        final Path directory;
        final int clientPort;
        private final Process process;

        Pair(Path binaries, String... flags) throws IOException {
            directory = binaries;
            clientPort = Ports.reserve();
            String realUrl = "http://127.0.0.1:" + Ports.reserve();
            int ourPort = Ports.reserve();
            String ourUrl = "http://127.0.0.1:" + ourPort;
            real = MemberIds.member(List.of(realUrl), TOKEN);
            long id = MemberIds.member(List.of(ourUrl), TOKEN);
            Path snapshots = Files.createDirectories(folder.resolve("ours"));
            ours = new TestMember(
                    new LocalPeer(id, MemberIds.cluster(List.of(real, id)), List.of(ourUrl), SemVer.SERVER),
                    snapshots,
                    ourPort);
            ours.transport.addPeer(real, List.of(realUrl));
            List<String> command = new ArrayList<>(List.of(
                    binaries.resolve("server").toString(),
                    "--name=real",
                    "--data-dir=" + folder.resolve("real"),
                    "--listen-peer-urls=" + realUrl,
                    "--initial-advertise-peer-urls=" + realUrl,
                    "--listen-client-urls=http://127.0.0.1:" + clientPort,
                    "--advertise-client-urls=http://127.0.0.1:" + clientPort,
                    "--initial-cluster=real=" + realUrl + ",ours=" + ourUrl,
                    "--initial-cluster-token=" + TOKEN));
            command.addAll(List.of(flags));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("real.log").toFile())
                    .start();
        }

        /** Receives and counts the next message. */
        Message next() throws InterruptedException {
            Message message = ours.received.poll(20, TimeUnit.SECONDS);
            assertThat(message).as("a message within 20 s").isNotNull();
            assertThat(message.from()).isEqualTo(real);
            heard.merge(message.type(), 1, Integer::sum);
            return message;
        }

        /**
         * Responds to a leader's message as a follower that accepts everything; returns false for any other message.
         */
        boolean follow(Message message) {
            long self = ours.self.id();
            switch (message.type()) {
                case PRE_VOTE -> send(Message.bare(MessageType.PRE_VOTE_RESP, real, self, message.term()));
                case VOTE -> send(Message.bare(MessageType.VOTE_RESP, real, self, message.term()));
                case HEARTBEAT ->
                    send(Message.heartbeat(
                            MessageType.HEARTBEAT_RESP, real, self, message.term(), 0, message.context()));
                case APP -> {
                    long last = message.entries().isEmpty()
                            ? message.index()
                            : message.entries().last().index();
                    send(Message.indexed(MessageType.APP_RESP, real, self, message.term(), last));
                }
                default -> {
                    return false;
                }
            }
            return true;
        }

        void send(Message message) {
            ours.transport.send(List.of(message));
        }

        Process ctl(String... arguments) throws IOException {
            List<String> command = new ArrayList<>(
                    List.of(directory.resolve("etcdctl").toString(), "--endpoints=http://127.0.0.1:" + clientPort));
            command.addAll(List.of(arguments));
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        }

        /** Puts values sequentially through the JSON gateway and returns how many succeeded. */
        int puts(int count) {
            URI uri = URI.create("http://127.0.0.1:" + clientPort + "/v3/kv/put");
            int succeeded = 0;
            try (HttpClient client = HttpClient.newHttpClient()) {
                for (int at = 0; at < count; at++) {
                    var request = HttpRequest.newBuilder(uri)
                            .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"a2V5\",\"value\":\"dmFsdWU=\"}"))
                            .build();
                    var response = client.send(request, HttpResponse.BodyHandlers.ofString());
                    if (response.statusCode() == 200) succeeded++;
                }
            } catch (IOException | InterruptedException failed) {
                System.out.println("puts ended: " + failed);
            }
            return succeeded;
        }

        @Override
        public void close() throws IOException {
            process.destroyForcibly().onExit().orTimeout(10, TimeUnit.SECONDS).join();
            ours.close();
            System.out.println("heard: " + heard);
            Files.deleteIfExists(folder.resolve("real.log"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"37", "36"})
    void aRealLeaderCommitsThroughOurStreams(String version) throws Exception {
        try (Pair pair = new Pair(binaries(version))) {
            @Nullable Process put = null;
            while (put == null || put.isAlive() || !heard.containsKey(MessageType.HEARTBEAT)) {
                Message message = pair.next();
                assertThat(pair.follow(message)).as("%s", message).isTrue();
                if (put == null && heard.getOrDefault(MessageType.APP, 0) >= 3) put = pair.ctl("put", "k", "v");
            }
            assertThat(new String(Check.present(put).getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("OK\n");
            assertThat(heard)
                    .containsKeys(MessageType.PRE_VOTE, MessageType.VOTE, MessageType.APP, MessageType.HEARTBEAT);
        }
    }

    /** Follows a leader until it has compacted its log, then claims to have lost everything. */
    @ParameterizedTest
    @ValueSource(strings = {"37", "36"})
    void aRealLeaderSendsUsItsDatabase(String version) throws Exception {
        try (Pair pair = new Pair(binaries(version), "--snapshot-count=10", "--snapshot-catchup-entries=5")) {
            CompletableFuture<Integer> puts = new CompletableFuture<>();
            boolean begun = false;
            while (!puts.isDone()) {
                Message message = pair.next();
                assertThat(pair.follow(message)).as("%s", message).isTrue();
                if (begun || heard.getOrDefault(MessageType.APP, 0) < 3) continue;
                begun = true;
                Thread.ofVirtual().start(() -> puts.complete(pair.puts(250)));
            }
            assertThat(puts.join()).isEqualTo(250);
            // A higher term resets the leader's record of our progress: it is re-elected and probes from scratch.
            Message message = pair.next();
            pair.send(Message.indexed(MessageType.APP_RESP, pair.real, pair.ours.self.id(), message.term() + 1, 0));
            for (int count = 0; message.type() != MessageType.SNAP; count++) {
                assertThat(count).isLessThan(200);
                if (message.type() == MessageType.APP) {
                    pair.send(Message.rejectedAppend(
                            pair.real, pair.ours.self.id(), message.term(), message.index(), 0, 0));
                } else {
                    pair.follow(message);
                }
                message = pair.next();
            }
            long index = Check.present(message.snapshot()).index();
            Path database = folder.resolve("ours").resolve(String.format("%016x.snap.db", index));
            assertThat(Check.present(message.snapshot()).confState().voters()).contains(pair.real, pair.ours.self.id());
            Process status = new ProcessBuilder(
                            pair.directory.resolve("etcdutl").toString(),
                            "snapshot",
                            "status",
                            database.toString(),
                            "--write-out=simple")
                    .redirectErrorStream(true)
                    .start();
            String said = new String(status.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.println("database received at " + index + ": " + said.strip());
            assertThat(status.waitFor()).as(said).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"37", "36"})
    void aRealMemberThatCannotReachUsTakesPosts(String version) throws Exception {
        try (Pair pair = new Pair(binaries(version))) {
            pair.ours.deaf(); // so that it cannot dial our streams; we read from its own
            Message request = Message.voteRequest(MessageType.PRE_VOTE, pair.real, pair.ours.self.id(), 9, 1, 2, null);
            TestMember.until("an answer", () -> {
                if (pair.ours.received.stream().anyMatch(message -> message.type() == MessageType.PRE_VOTE_RESP)) {
                    return true;
                }
                pair.send(request);
                return false;
            });
            assertThat(pair.ours.sentBytes.get()).isPositive(); // counted when the POST gets a 204
            assertThat(pair.ours.transport.activeSince(pair.real)).isNotEqualTo(Transport.INACTIVE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"37", "36"})
    void aRealFollowerAppliesWhatWeAppend(String version) throws Exception {
        try (Pair pair = new Pair(binaries(version))) {
            long to = pair.real;
            long self = pair.ours.self.id();
            long term = 5;
            TestMember.until("streams", () -> pair.ours.streamsTo(to));
            // both began with two entries of term 1
            pair.send(Message.voteRequest(MessageType.VOTE, to, self, term, 1, 2, null));
            List<Entry> log = new ArrayList<>();
            long commit = 2;
            @Nullable Process get = null;
            boolean putSent = false;
            for (boolean done = false; !done; ) {
                Message message = pair.next();
                List<Entry> added = new ArrayList<>();
                switch (message.type()) {
                    case PRE_VOTE, VOTE -> {
                        /* ignored: our side wins the election */
                    }
                    case VOTE_RESP -> {
                        assertThat(message.reject()).isFalse();
                        added.add(Entry.proposed(null));
                    }
                    case PROP -> added.addAll(message.entries());
                    case APP_RESP -> {
                        assertThat(message.reject()).isFalse();
                        if (message.index() > commit) {
                            commit = message.index();
                            pair.send(Message.heartbeat(MessageType.HEARTBEAT, to, self, term, commit, null));
                        }
                    }
                    case HEARTBEAT_RESP -> {} // needs no reply
                    case READ_INDEX -> pair.send(readIndexResponse(message, term, commit));
                    default -> throw new AssertionError("unexpected " + message);
                }
                if (message.type() == MessageType.PROP && !putSent) { // put k1 = v1, request id 77
                    putSent = true;
                    added.add(Entry.proposed(Bytes.of(HexFormat.of().parseHex("22080a026b3112027631a20602084d"))));
                }
                if (!added.isEmpty()) {
                    long previous = 2L + log.size();
                    long previousTerm = log.isEmpty() ? 1 : term;
                    Entry[] placed = new Entry[added.size()];
                    for (int at = 0; at < placed.length; at++) {
                        placed[at] = added.get(at).at(term, previous + 1 + at);
                    }
                    log.addAll(List.of(placed));
                    pair.send(Message.append(to, self, term, previousTerm, previous, EntrySlice.of(placed), commit));
                }
                if (get == null && putSent && commit == 2L + log.size()) get = pair.ctl("get", "k1");
                done = get != null && !get.isAlive();
            }
            assertThat(new String(Check.present(get).getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("k1\nv1\n");
            assertThat(heard)
                    .containsKeys(
                            MessageType.VOTE_RESP, MessageType.APP_RESP, MessageType.PROP, MessageType.READ_INDEX);
        }
    }

    private static Message readIndexResponse(Message request, long term, long commit) {
        return new Message(
                MessageType.READ_INDEX_RESP,
                request.from(),
                request.to(),
                term,
                0,
                commit,
                request.entries(),
                0,
                null,
                false,
                0,
                null,
                0,
                List.of());
    }
}

package io.binnacle.prove.extremes;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Facts;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A member that receives the unusual requests. Not thread-safe. */
final class Target implements AutoCloseable {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(20);
    /** Short, because a stream may never send anything. */
    private static final Duration STREAM_MAX = Duration.ofMillis(50);

    private static final int STREAMED_MAX = 20;
    private static final int DEADLINE_EXCEEDED = 4;
    private static final int INTERNAL = 13;
    private static final int UNAVAILABLE = 14;
    private static final int LAST_LINES = 40;
    private static final Duration SILENCE = Duration.ofMillis(100);
    private static final int ANSWER_BYTES_MAX = 1 << 20;
    private static final Pattern HASH_REVISION = Pattern.compile("\"hash_revision\":\"(\\d+)\"");
    private static final List<String> FLAGS =
            List.of("--warning-apply-duration=1ns", "--warning-unary-request-duration=1ns");

    private final Node member;
    private final ServerCommand command;
    private final List<String> descriptorsAtStart;
    private final EtcdClient client;
    private final RawCalls calls;

    /**
     * The outcome of a request.
     *
     * @param taken whether the request was executed
     * @param text the response in readable form
     * @param wrong describes a response that no server may give; otherwise null
     * @param hashRevision the revision that a response to HashKV is about; otherwise 0
     */
    record Heard(boolean taken, String text, @Nullable String wrong, long hashRevision) {
        Heard(boolean taken, String text, @Nullable String wrong) {
            this(taken, text, wrong, 0);
        }
    }

    Target(ServerCommand command, Path data) throws StartFailure {
        this.command = command;
        this.member = Node.serving(command, ServerSetup.recorded(data, FLAGS));
        this.client = member.client();
        this.calls = new RawCalls(member.address());
        calls.unary("/etcdserverpb.Maintenance/Status", new byte[0], Map.of(), ANSWER_MAX); // opens its connection
        this.descriptorsAtStart = descriptors();
    }

    Heard call(ExtremeCalls.Request request) {
        OpenCall call = calls.open(request.path(), request.metadata(), ANSWER_MAX);
        request.messages().forEach(call::send);
        if (!request.method().isClientStreaming()) call.halfClose();
        Outcome outcome = request.streams() ? streamed(call) : RawCalls.answer(call, ANSWER_MAX);
        Heard heard = switch (outcome) {
            case Outcome.Message hash
            when request.method().getName().equals("HashKV") ->
                new Heard(
                        true,
                        "a message",
                        null,
                        hash.as(HashKVResponse.parser()).getHashRevision());
            case Outcome.Message _ -> new Heard(true, "a message", null);
            case Outcome.End(int code, String message) ->
                new Heard(
                        code == 0,
                        code + " " + message,
                        isFault(code, message) ? "answered " + code + " " + message : null);
            case Outcome.Silence _ ->
                new Heard(request.streams(), "nothing", request.streams() ? null : "answered nothing");
        };
        if (heard.taken()) undo(request.method().getName());
        return heard;
    }

    /** Whether a read at this revision is refused as compacted. */
    boolean hasCompacted(long revision) {
        RangeRequest read = Kv.get("any").setRevision(revision).build();
        return client.range(read) instanceof CallResult.Failed<RangeResponse> refused
                && refused.message().endsWith("has been compacted");
    }

    /**
     * Whether this is a status that a healthy member never returns. Unparsable requests are exempt, since gRPC also
     * reports those as internal errors.
     */
    private static boolean isFault(int code, String message) {
        return code == UNAVAILABLE || code == DEADLINE_EXCEEDED || (code == INTERNAL && !message.contains("unmarshal"));
    }

    /** The first outcome that is not a message, or else the last of several messages. */
    private static Outcome streamed(OpenCall call) {
        Outcome outcome = call.receive(STREAM_MAX);
        for (int more = 0; more < STREAMED_MAX && outcome instanceof Outcome.Message; more++) {
            Outcome next = call.receive(STREAM_MAX);
            if (next instanceof Outcome.Silence) break;
            outcome = next;
        }
        call.cancel();
        return outcome;
    }

    /** Undoes changes that would make the member reject subsequent requests. */
    private void undo(String method) {
        switch (method) {
            case "MemberAdd" -> {
                MemberListResponse all = client.members().orThrow();
                all.getMembersList().stream()
                        .filter(member -> member.getID() != all.getHeader().getMemberId())
                        .forEach(member -> client.removeMember(member.getID()).orThrow());
            }
            case "Alarm" -> {
                AlarmResponse raised =
                        client.alarm(AlarmRequest.getDefaultInstance()).orThrow();
                for (AlarmMember alarm : raised.getAlarmsList()) {
                    var disarm = Kv.alarm(false, AlarmType.NONE, alarm.getMemberID());
                    client.call(disarm.setAlarmValue(alarm.getAlarmValue())).orThrow(); // its type may be unknown
                }
            }
            case "Downgrade" ->
                client.call(DowngradeRequest.newBuilder().setAction(DowngradeRequest.DowngradeAction.CANCEL));
            default -> {}
        }
    }

    /**
     * Sends an HTTP request to the client port. With {@code patient}, waits for the response of a method that has one.
     */
    Heard http(byte[] request, boolean patient) {
        Heard heard = raw(member.clientPort(), request, patient ? ANSWER_MAX : SILENCE);
        String text = new String(request, 0, Math.min(request.length, 100), StandardCharsets.ISO_8859_1);
        if (text.contains("member/add")) undo("MemberAdd");
        if (text.contains("alarm")) undo("Alarm");
        if (text.contains("downgrade")) undo("Downgrade");
        return heard;
    }

    Heard peer(byte[] request) {
        return raw(member.setup().peerPort(), request, SILENCE);
    }

    /**
     * Sends a request on a new connection, waits briefly for a response, then half-closes. The server must then close
     * the connection.
     */
    private Heard raw(int port, byte[] request, Duration silence) {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) silence.toMillis());
            try {
                socket.getOutputStream().write(request);
            } catch (IOException closedByServer) {
                // the server closed early; its response is read below
            }
            if (!read(socket, answer)) {
                socket.shutdownOutput();
                socket.setSoTimeout((int) ANSWER_MAX.toMillis());
                if (!read(socket, answer)) {
                    return new Heard(
                            false,
                            "nothing",
                            "left the connection open after an answer of " + answer.size() + " bytes");
                }
            }
        } catch (IOException reset) {
            if (answer.size() == 0) {
                return new Heard(
                        false, "a closed connection", member.process().exit() == null ? null : "the process ended");
            }
        }
        String text = answer.toString(StandardCharsets.UTF_8);
        String status = text.length() > 12 ? text.substring(9, 12) : text;
        Matcher hashed = HASH_REVISION.matcher(text);
        return new Heard(
                status.startsWith("2"),
                ExtremesProof.brief(text),
                status.equals("500") && text.contains("internal") ? "answered " + ExtremesProof.brief(text) : null,
                hashed.find() ? Long.parseLong(hashed.group(1)) : 0);
    }

    /** Reads the available data and returns whether the connection has closed. */
    private static boolean read(Socket socket, ByteArrayOutputStream answer) throws IOException {
        byte[] buffer = new byte[16_384];
        InputStream in = socket.getInputStream();
        try {
            for (int got = in.read(buffer); got >= 0; got = in.read(buffer)) {
                if (answer.size() < ANSWER_BYTES_MAX) answer.write(buffer, 0, got);
            }
            return true;
        } catch (SocketTimeoutException silent) {
            return false;
        }
    }

    /** The last log lines if the process has exited; otherwise empty. */
    String lastWords() {
        return member.process().exit() == null
                ? ""
                : " – the process has ended: " + member.process().log().tail(LAST_LINES);
    }

    /**
     * Creates a revision that was never compacted. For a compacted one the member may have a cached hash, which a
     * restart would lose.
     */
    void write() {
        client.put("last", "").orThrow();
    }

    /** Waits until the member has no more descriptors open than at its start, and throws if it keeps any. */
    void awaitDescriptorsClosed() {
        try {
            Waiting.until(
                    "descriptors closed", ANSWER_MAX, () -> addedDescriptors().isEmpty());
        } catch (IllegalStateException late) {
            throw new IllegalStateException("descriptors left open: " + addedDescriptors(), late);
        }
    }

    private List<String> addedDescriptors() {
        List<String> added = descriptors();
        descriptorsAtStart.forEach(added::remove);
        return added;
    }

    /** What the member's descriptors refer to, with sockets and pipes named only by their kind. */
    private List<String> descriptors() {
        List<String> open = new ArrayList<>();
        try (var links =
                Files.newDirectoryStream(Path.of("/proc/" + member.process().pid() + "/fd"))) {
            for (Path link : links) {
                try {
                    open.add(Files.readSymbolicLink(link).toString().replaceFirst(":\\[\\d+]$", ""));
                } catch (NoSuchFileException closed) {
                    // closed since the directory was listed
                }
            }
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot list the member's descriptors", unreadable);
        }
        // Each jar is opened on first use and each log segment stays locked, so only a second descriptor is a leak.
        for (String file : Set.copyOf(open)) {
            if (file.matches(".*\\.jar|.*/member/wal/.*")) open.remove(file);
        }
        return open;
    }

    Facts facts() {
        return Facts.of(client);
    }

    /** Afterwards it only tells its {@link #facts}. */
    void restart() throws StartFailure {
        calls.close();
        member.stop();
        member.serve(command);
    }

    @Override
    public void close() {
        calls.close();
        member.close();
    }
}

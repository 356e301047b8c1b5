package io.binnacle.prove.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.wire.Http1;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends recorded bytes to a fresh server and compares the data received within a time limit. Covers streams, unusual
 * HTTP and a WebSocket. Header order and case, dates and chunk sizes are ignored. Not thread-safe; single use.
 */
public final class RawCases {
    private static final long ANSWER_NANOS_MAX = 10_000_000_000L;
    private static final long SILENCE_NANOS = 400_000_000L; // no further data may arrive for this long
    private static final int POLL_MILLIS = 50;
    private static final String SILENT = "";
    private static final int DRAWS_MAX = 20;

    private final ServerCommand command;
    private final ServerSetup setup;
    private final Set<String> different;
    private final Placeholders placeholders = new Placeholders();
    private final List<String> differences = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private boolean recording;
    private int compared;

    /**
     * Creates a runner for one server.
     *
     * @param directory an empty directory
     * @param different the ids of the cases in which this server is known to respond differently
     */
    public RawCases(ServerCommand command, Path directory, Set<String> different) {
        this.command = command;
        this.setup = ServerSetup.recorded(directory.resolve("data"), List.of());
        this.different = Set.copyOf(different);
    }

    public int compared() {
        return compared;
    }

    /** Runs cases that have no responses yet, and writes them to a file with those of the server. */
    public void record(Path inputs, Path file) throws StartFailure, IOException {
        recording = true;
        if (!run(inputs).isEmpty()) throw new IllegalStateException(String.join("\n", differences));
        Files.write(file, rows);
    }

    /** Runs all cases and returns one element per case that differs. */
    public List<String> run(Path file) throws StartFailure, IOException {
        try (ServerProcess _ = ServerProcess.start(command, setup)) {
            post("/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":\"YQ==\"}");
            post("/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":\"Yg==\"}");
            for (String line : Files.readAllLines(file)) {
                ObjectNode row = (ObjectNode) new ObjectMapper().readTree(line);
                String id = row.path("id").asText();
                prepare(id);
                if (different.contains(id)) continue;
                compared++;
                if (id.equals("websocket-watch")) {
                    webSocket(id, row);
                } else if (recording) {
                    record(row);
                } else {
                    compare(id, row);
                }
                rows.add(row.toString());
            }
        }
        return differences;
    }

    private void post(String path, String json) throws IOException {
        Http1.exchange(setup.clientPort(), "POST", path, Map.of(), json.getBytes(StandardCharsets.UTF_8));
    }

    /** Repeats the setup that preceded a case's recording. */
    private void prepare(String id) throws IOException {
        switch (id) {
            case "watch-compacted" -> post("/v3/kv/compaction", "{\"revision\":\"3\"}");
            case "observe" -> {
                post("/v3/lease/grant", "{\"ID\":\"99\",\"TTL\":\"600\"}");
                post("/v3/election/campaign", "{\"name\":\"ZWw=\",\"lease\":\"99\",\"value\":\"djE=\"}");
            }
            default -> {}
        }
    }

    private void compare(String id, JsonNode row) throws IOException {
        String recorded = normal(row.path("received").asText().replace("3.7.1", command.version()));
        String actual = normal(exchange(row, recorded));
        if (!placeholders.matches(recorded, actual)) {
            differences.add(id + ": " + actual + "\n  for " + placeholders.filled(recorded));
        }
    }

    private void record(ObjectNode row) throws IOException {
        Pattern wanted = Pattern.compile(row.path("until").asText(), Pattern.DOTALL);
        for (int draw = 0; draw < DRAWS_MAX; draw++) {
            row.put("received", exchange(row, null));
            if (wanted.matcher(row.path("received").asText()).find()) return;
        }
        differences.add("no answer has what \"until\" names: " + row);
    }

    private String exchange(JsonNode row, @Nullable String expected) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(row.path("sent").asText().getBytes(StandardCharsets.ISO_8859_1));
            if (row.path("half_close").asBoolean()) socket.shutdownOutput();
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            read(socket, received, expected);
            return received.toString(StandardCharsets.ISO_8859_1);
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), setup.clientPort());
        socket.setSoTimeout(POLL_MILLIS);
        return socket;
    }

    /**
     * Reads until the expected text (null matches anything) has arrived and is followed by silence, or until the
     * timeout.
     */
    private String read(Socket socket, ByteArrayOutputStream received, @Nullable String expected) throws IOException {
        long begun = System.nanoTime();
        long lastByte = begun;
        byte[] buffer = new byte[8192];
        while (true) {
            long now = System.nanoTime();
            String text = normal(received.toString(StandardCharsets.ISO_8859_1));
            boolean right = expected == null
                    ? !text.isEmpty()
                    : expected.equals(SILENT) ? text.isEmpty() : placeholders.matches(expected, text);
            if (now - lastByte > (right ? SILENCE_NANOS : ANSWER_NANOS_MAX)) return text;
            try {
                int count = socket.getInputStream().read(buffer);
                if (count < 0) return text;
                received.write(buffer, 0, count);
                lastByte = System.nanoTime();
            } catch (SocketTimeoutException silence) {
                // handled above
            } catch (SocketException closed) {
                return text;
            }
        }
    }

    /** Normalizes responses: sorts and lower-cases the headers, drops dates, and removes chunk framing from bodies. */
    private static String normal(String bytes) {
        StringBuilder text = new StringBuilder();
        for (String answer : bytes.split("(?=HTTP/1\\.[01] \\d{3} )", -1)) {
            int blank = answer.indexOf("\r\n\r\n");
            if (blank < 0) {
                text.append(answer);
                continue;
            }
            String body = answer.substring(blank + 4);
            String[] lines = answer.substring(0, blank).split("\r\n", -1);
            TreeSet<String> fields = new TreeSet<>();
            for (int at = 1; at < lines.length; at++) {
                String field = lines[at].substring(0, lines[at].indexOf(':')).toLowerCase(Locale.ROOT)
                        + lines[at].substring(lines[at].indexOf(':'));
                if (!field.startsWith("date:") && !(field.startsWith("content-length:") && body.startsWith("{\""))) {
                    fields.add(field);
                }
            }
            if (fields.contains("transfer-encoding: chunked")) {
                body = body.replaceAll("(?m)^[0-9a-f]+\r\n", "").replace("\r\n", "");
            }
            text.append(lines[0])
                    .append('\n')
                    .append(String.join("\n", fields))
                    .append("\n\n")
                    .append(body);
        }
        return text.toString();
    }

    /** Replays the WebSocket session that was recorded frame by frame. */
    private void webSocket(String id, ObjectNode row) throws IOException {
        try (Socket socket = connect()) {
            String asked = String.join(
                    "\r\n",
                    "GET /v3/watch HTTP/1.1",
                    "Host: a",
                    "Connection: Upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Version: 13",
                    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                    "",
                    "");
            socket.getOutputStream().write(asked.getBytes(StandardCharsets.ISO_8859_1));
            ByteArrayOutputStream head = new ByteArrayOutputStream();
            String switched = read(
                    socket,
                    head,
                    recording ? null : normal(row.path("handshake").asText()));
            if (recording) row.put("handshake", head.toString(StandardCharsets.ISO_8859_1));
            String handshake = normal(row.path("handshake").asText());
            if (!switched.equals(handshake)) differences.add(id + ": " + switched + "\n  for " + handshake);
            StringBuilder actual = new StringBuilder();
            for (String message : List.of(
                    "{\"create_request\":{\"key\":\"Zm9v\",\"start_revision\":\"3\"}}",
                    "{\"progress_request\":{}}",
                    "{\"cancel_request\":{\"watch_id\":\"0\"}}")) {
                socket.getOutputStream().write(frame(0x81, message));
                ByteArrayOutputStream received = new ByteArrayOutputStream();
                read(socket, received, null);
                texts(received.toByteArray(), actual);
            }
            if (recording) {
                actual.toString()
                        .lines()
                        .forEach(text ->
                                row.withArray("received_ws_frames").addObject().put("payload", text));
            }
            StringBuilder expected = new StringBuilder();
            row.path("received_ws_frames")
                    .forEach(frame ->
                            expected.append(frame.path("payload").asText()).append('\n'));
            if (!placeholders.matches(expected.toString(), actual.toString())) {
                differences.add(id + ": " + actual + "\n  for " + expected);
            }
            socket.getOutputStream().write(frame(0x88, ""));
            ByteArrayOutputStream closing = new ByteArrayOutputStream();
            read(socket, closing, null);
            if (!closing.toString(StandardCharsets.ISO_8859_1).equals("\u0088\u0000")) {
                differences.add(id + ": closed with " + closing);
            }
        }
    }

    /** Appends the payloads of the server's frames, one per line. */
    private static void texts(byte[] frames, StringBuilder into) {
        int at = 0;
        while (at + 2 <= frames.length) {
            int length = frames[at + 1] & 0x7f;
            at += 2;
            if (length == 126) {
                length = ((frames[at] & 0xff) << 8) | (frames[at + 1] & 0xff);
                at += 2;
            }
            into.append(new String(frames, at, length, StandardCharsets.UTF_8)).append('\n');
            at += length;
        }
    }

    /** A client's frame, masked with zeros. */
    private static byte[] frame(int head, String payload) {
        byte[] text = payload.getBytes(StandardCharsets.UTF_8);
        byte[] frame = new byte[6 + text.length];
        frame[0] = (byte) head;
        frame[1] = (byte) (0x80 | text.length);
        System.arraycopy(text, 0, frame, 6, text.length);
        return frame;
    }
}

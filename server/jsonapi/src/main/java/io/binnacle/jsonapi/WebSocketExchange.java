package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Digests;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a WebSocket (RFC 6455) to an HTTP exchange. Each client message becomes a line of a POST body, and each
 * chunk of the response, which is a line, becomes a message of one frame. The body ends only when the connection does.
 * Confined to the outer exchange's event loop.
 */
final class WebSocketExchange implements HttpExchange {

    private static final String ACCEPT_KEY = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"; // RFC 6455 §1.3
    private static final Bytes LINE_END = Bytes.utf8("\n");

    private final HttpExchange outer;
    private final Metadata headers;
    private final WebSocketFrames frames;
    private @Nullable HttpBody body;
    private @Nullable Runnable gone;
    private long chunkLeft; // bytes that a begun frame still lacks, and its line's end
    private @Nullable Bytes waitingReply;
    private boolean over;

    private WebSocketExchange(HttpExchange outer, int messageBytesMax) {
        this.outer = outer;
        this.headers = forwarded(outer.headers());
        this.frames = new WebSocketFrames(messageBytesMax, this::received, this::reply, this::left, outer::holds);
    }

    /** Whether the request asks for a WebSocket upgrade. */
    static boolean asks(HttpExchange exchange) {
        return hasToken(exchange.headers(), "connection", "upgrade")
                && hasToken(exchange.headers(), "upgrade", "websocket");
    }

    private static boolean hasToken(Metadata headers, String name, String token) {
        return headers.all(name).stream()
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .anyMatch(each -> each.strip().equalsIgnoreCase(token));
    }

    /** Upgrades the connection if the handshake is valid and passes the resulting exchange to the handler. */
    static void accept(HttpExchange outer, int messageBytesMax, HttpHandler then) {
        String key = outer.headers().get("sec-websocket-key");
        if (!outer.method().equals("GET")) {
            refuse(outer, 405, "Method Not Allowed\n");
        } else if (!hasToken(outer.headers(), "sec-websocket-version", "13") || key == null || key.isEmpty()) {
            refuse(outer, 400, "Bad Request\n");
        } else {
            WebSocketExchange inner = new WebSocketExchange(outer, messageBytesMax);
            outer.upgrade(inner.handshake(key), inner.frames);
            outer.onClosed(inner::left);
            then.handle(inner);
        }
    }

    private static void refuse(HttpExchange outer, int status, String text) {
        outer.respond(
                status,
                Metadata.of(
                        "Content-Type",
                        "text/plain; charset=utf-8",
                        "Sec-Websocket-Version",
                        "13",
                        "X-Content-Type-Options",
                        "nosniff"),
                Bytes.utf8(text));
    }

    private Metadata handshake(String key) {
        Metadata.Builder fields = Metadata.builder()
                .add("Upgrade", "websocket")
                .add("Connection", "Upgrade")
                .add("Sec-WebSocket-Accept", acceptOf(key));
        String protocol = outer.headers().get("sec-websocket-protocol");
        if (protocol != null && protocol.startsWith("Bearer")) fields.add("Sec-WebSocket-Protocol", "Bearer");
        return fields.build();
    }

    private static String acceptOf(String key) {
        byte[] digest = Digests.sha1().digest((key + ACCEPT_KEY).getBytes(StandardCharsets.ISO_8859_1));
        return Base64.getEncoder().encodeToString(digest);
    }

    /** Forwards two headers and the token, which a browser can send only in the subprotocol name or a cookie. */
    private static Metadata forwarded(Metadata given) {
        Metadata.Builder fields = Metadata.builder();
        for (String name : List.of("origin", "referer")) {
            String value = given.get(name);
            if (value != null) fields.add(name, value);
        }
        String token = token(given);
        if (token != null) fields.add("authorization", "Bearer " + token);
        return fields.build();
    }

    private static @Nullable String token(Metadata given) {
        for (String cookies : given.all("cookie")) {
            for (String cookie : cookies.split(";", -1)) {
                if (cookie.strip().startsWith("token=")) return cookie.strip().substring("token=".length());
            }
        }
        String protocol = given.get("sec-websocket-protocol");
        int bearer = protocol == null ? -1 : protocol.indexOf("Bearer,");
        return protocol == null || bearer < 0
                ? null
                : protocol.substring(bearer + "Bearer,".length()).strip();
    }

    // Input from the client.

    private void received(Bytes message) {
        HttpBody receiver = body;
        if (over || receiver == null) return;
        receiver.chunk(message);
        if (!over) receiver.chunk(LINE_END);
    }

    /**
     * A control frame cannot interrupt a begun frame, so it waits. Only the latest ping needs an answer (RFC 6455
     * §5.5.3), and a client that closes meanwhile gets none.
     */
    private void reply(Bytes frame) {
        if (over) return;
        waitingReply = chunkLeft > 0 ? frame : null;
        if (chunkLeft == 0) outer.write(frame);
    }

    /** Handles a client disconnect or close request. */
    private void left() {
        if (over) return;
        over = true;
        frames.close();
        Runnable callback = gone;
        gone = null;
        if (callback != null) callback.run();
        outer.end();
    }

    // HttpExchange implementation.

    @Override
    public String method() {
        return "POST";
    }

    @Override
    public String target() {
        return outer.target();
    }

    @Override
    public Metadata headers() {
        return headers;
    }

    @Override
    public Loop loop() {
        return outer.loop();
    }

    @Override
    public String remoteAddress() {
        return outer.remoteAddress();
    }

    @Override
    public boolean secure() {
        return outer.secure();
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return outer.peerCertificates();
    }

    @Override
    public void readAll(int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        throw new UnsupportedOperationException("a WebSocket body can only be streamed");
    }

    @Override
    public void read(HttpBody receiver) {
        body = receiver;
    }

    @Override
    public void pauseBody(boolean paused) {
        outer.pauseBody(paused);
    }

    @Override
    public void addToAnswer(Metadata fields) {
        // WebSocket responses have no headers
    }

    @Override
    public void respond(int status, Metadata fields, Bytes content) {
        write(content);
        end();
    }

    @Override
    public void start(int status, Metadata fields) {
        // as above
    }

    @Override
    public void write(Bytes bytes) {
        if (ended() || bytes.isEmpty()) return;
        Bytes text = bytes.at(bytes.length() - 1) == '\n' ? bytes.slice(0, bytes.length() - 1) : bytes;
        if (chunkLeft == 0) {
            outer.write(WebSocketFrames.text(text.length(), text));
            return;
        }
        chunkLeft -= bytes.length();
        Check.that(text.length() == bytes.length() ? chunkLeft > 0 : chunkLeft == 0, "a chunk is not one line");
        outer.write(text);
        if (waitingReply != null) reply(waitingReply);
    }

    @Override
    public void beginChunk(long lengthBytes) {
        if (ended()) return;
        Check.that(chunkLeft == 0, "a chunk is unfinished");
        chunkLeft = lengthBytes;
        outer.write(WebSocketFrames.text(lengthBytes - LINE_END.length(), Bytes.EMPTY));
    }

    @Override
    public boolean writable() {
        return outer.writable();
    }

    @Override
    public boolean admits(long bytes, Runnable again) {
        return outer.admits(bytes, again);
    }

    @Override
    public boolean produces(long comingBytes, int loadedBytes) {
        return outer.produces(comingBytes, loadedBytes);
    }

    @Override
    public void release() {
        outer.release();
    }

    @Override
    public boolean holds(int moreBytes) {
        return outer.holds(moreBytes);
    }

    @Override
    public void onWritable(Runnable resumed) {
        outer.onWritable(resumed);
    }

    @Override
    public void end() {
        if (over) return;
        over = true;
        frames.close();
        outer.end();
    }

    @Override
    public void onClosed(Runnable callback) {
        gone = callback;
    }

    @Override
    public boolean ended() {
        return over || outer.ended();
    }

    @Override
    public void abort() {
        outer.abort(); // which calls left()
    }

    @Override
    public void upgrade(Metadata fields, HttpBody received) {
        throw new UnsupportedOperationException("already upgraded to a WebSocket");
    }
}

package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A fake HTTP exchange that records its response. */
public final class FakeExchange implements HttpExchange {

    private final String method;
    private final String target;
    private final Metadata headers;
    private final Bytes sent;
    private Metadata always = Metadata.EMPTY;
    private Runnable gone = () -> {};
    private boolean finished;
    private boolean left;
    /** The client's TLS certificates; empty means an unencrypted connection. */
    public List<X509Certificate> certificates = List.of();

    /** A test that fires timers sets its own. */
    public Loop loop = new ManualLoop();

    public int status;
    /** Receives the client's data on an upgraded connection; null before the upgrade. */
    public @Nullable HttpBody upgraded;

    public Metadata answered = Metadata.EMPTY;
    public Bytes body = Bytes.EMPTY;
    /** The lengths of the body's chunks, as they were announced or written. */
    public final List<Long> chunks = new ArrayList<>();

    private long chunkedBytes;
    private int loadedBytes;
    public long heldBytes;
    public boolean paused;
    /** The bytes that were reserved for the body. */
    public int reservedBytes;
    /** If not null, a reservation waits, and adds its callback here. */
    public @Nullable List<Runnable> reserving;
    /** Unless a test sets this, {@link #abort} fails it. */
    public boolean mayAbort;
    /** It is writable while the body is shorter. */
    private long readBytes = Long.MAX_VALUE;

    private Runnable resumed = () -> {};

    public FakeExchange(String method, String target, Metadata headers) {
        this(method, target, headers, Bytes.EMPTY);
    }

    public FakeExchange(String method, String target, Metadata headers, Bytes sent) {
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.sent = sent;
    }

    /** The request body. */
    public Bytes sent() {
        return sent;
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public String target() {
        return target;
    }

    @Override
    public Metadata headers() {
        return headers;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:1";
    }

    @Override
    public boolean secure() {
        return !certificates.isEmpty();
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return certificates;
    }

    @Override
    public void readAll(int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        if (sent.length() > bytesMax) {
            tooLong.run();
        } else {
            whole.accept(sent);
        }
    }

    @Override
    public void read(HttpBody received) {
        if (!sent.isEmpty()) received.chunk(sent);
        received.end();
    }

    @Override
    public void pauseBody(boolean wanted) {
        paused = wanted;
    }

    @Override
    public void addToAnswer(Metadata fields) {
        always = always.and(fields);
    }

    @Override
    public void respond(int code, Metadata with, Bytes text) {
        if (left) return;
        start(code, with);
        body = text;
        finished = true;
    }

    @Override
    public void start(int code, Metadata with) {
        if (left) return;
        if (status != 0) throw new AssertionError("answered twice");
        status = code;
        answered = always.and(with);
    }

    @Override
    public void beginChunk(long lengthBytes) {
        if (chunkedBytes != body.length()) throw new AssertionError("the previous chunk has another length");
        chunks.add(lengthBytes);
        chunkedBytes += lengthBytes;
    }

    @Override
    public void write(Bytes bytes) {
        if (left) return;
        if (chunkedBytes <= body.length() && !bytes.isEmpty()) beginChunk(bytes.length());
        byte[] joined = new byte[body.length() + bytes.length()];
        body.copyTo(joined, 0);
        bytes.copyTo(joined, body.length());
        body = Bytes.of(joined);
    }

    @Override
    public boolean writable() {
        return body.length() < readBytes;
    }

    /** Simulates a client that reads this much of the response, and then pauses. */
    public void readUpTo(long bytes) {
        readBytes = bytes;
        resumed.run();
    }

    @Override
    public boolean reserve(int bodyBytes, Runnable then) {
        reservedBytes = bodyBytes;
        if (reserving != null) reserving.add(then);
        return reserving == null;
    }

    @Override
    public void serves(int requestBytes) {
        reservedBytes = requestBytes;
    }

    @Override
    public boolean produces(long comingBytes, int loadedBytes) {
        heldBytes += loadedBytes - this.loadedBytes;
        this.loadedBytes = loadedBytes;
        return true;
    }

    @Override
    public void release() {
        reservedBytes = 0;
    }

    @Override
    public boolean holds(int moreBytes) {
        heldBytes += moreBytes;
        return true;
    }

    @Override
    public void onWritable(Runnable task) {
        resumed = task;
    }

    @Override
    public void end() {
        finished = true;
    }

    @Override
    public void onClosed(Runnable told) {
        gone = told;
    }

    /** Simulates a client disconnect. */
    public void leave() {
        left = true;
        Runnable told = gone;
        gone = () -> {};
        told.run();
    }

    @Override
    public boolean ended() {
        return finished || left;
    }

    @Override
    public void abort() {
        if (!mayAbort) throw new AssertionError("aborted");
        leave();
    }

    @Override
    public void upgrade(Metadata with, HttpBody received) {
        start(101, with);
        upgraded = received;
    }
}

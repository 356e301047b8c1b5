package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.flow.Buffers;
import java.io.ByteArrayOutputStream;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call that records its response. A test that reads the response in another way extends it. */
public class RecordingCall implements Call {
    private static final int PIECE_BYTES = 1 << 16;

    private final Metadata headers;
    private final ManualLoop loop;
    protected String path = "";
    private boolean hasMemory = true;
    private @Nullable Runnable waiter;

    /** The latest message. */
    public Bytes answer = Bytes.EMPTY;

    /** Whether the client takes further messages. */
    public boolean reads = true;

    /** The final status; null until the call ends. */
    public @Nullable Status status;

    public RecordingCall() {
        this(Metadata.EMPTY, new ManualLoop());
    }

    public RecordingCall(Metadata headers, ManualLoop loop) {
        this.headers = headers;
        this.loop = loop;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public Metadata headers() {
        return headers;
    }

    @Override
    public ManualLoop loop() {
        return loop;
    }

    @Override
    public void send(Bytes message) {
        answer = message;
    }

    @Override
    public void send(long length, MessageBody body) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        try (body) {
            while (whole.size() < length)
                whole.writeBytes(body.next(PIECE_BYTES).toByteArray());
        }
        answer = Bytes.of(whole.toByteArray());
    }

    @Override
    public long deadlineNanos() {
        return Long.MAX_VALUE;
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:1";
    }

    @Override
    public boolean secure() {
        return false;
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return List.of();
    }

    @Override
    public void responseHeaders(Metadata unused) {}

    @Override
    public void sendHeaders() {}

    @Override
    public boolean writable() {
        return reads;
    }

    /** Sets whether the server has memory for a message that is not small. If so, one that waits is told. */
    public void hasMemory(boolean now) {
        hasMemory = now;
        Runnable told = waiter;
        waiter = now ? null : told;
        if (now && told != null) loop.execute(told);
    }

    @Override
    public boolean admits(long bytes, Runnable again) {
        if (hasMemory || ended() || bytes < Buffers.SMALL_BYTES) return true;
        waiter = again;
        return false;
    }

    @Override
    public void request(int messages) {}

    @Override
    public void finish(Status last, Metadata trailers) {
        if (status == null) status = last;
    }

    @Override
    public boolean ended() {
        return status != null;
    }
}

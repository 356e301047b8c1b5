package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gathers a response into a {@link PeerAnswer}. Confined to the request's event loop. */
final class AnswerCollector implements HttpClientReceiver {

    private static final int TEXT_BYTES_MAX = 1024;

    private final int bytesMax;
    private final boolean cutsShort;
    private final Consumer<PeerAnswer> then;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int status;
    private Metadata headers = Metadata.EMPTY;
    private @Nullable HttpClientCall call;
    private Loop.@Nullable Timer timer;
    private boolean over;

    /** For a line of text. A long body is cut short. */
    AnswerCollector(Consumer<PeerAnswer> then) {
        this(TEXT_BYTES_MAX, true, then);
    }

    AnswerCollector(int bytesMax, boolean cutsShort, Consumer<PeerAnswer> then) {
        this.bytesMax = bytesMax;
        this.cutsShort = cutsShort;
        this.then = then;
    }

    /** Sends the whole body of the request, which fails with the reason {@code late} unless it ends in time. */
    void send(HttpClientCall opened, Bytes request, Loop loop, long nanos, String late) {
        call = opened;
        opened.write(request);
        opened.endBody();
        timer = loop.schedule(() -> breakOff(late), nanos);
    }

    /** Ends a request that was {@linkplain #send sent}, without an answer. */
    void abort() {
        finish();
        if (call != null) call.abort();
    }

    private void breakOff(String why) {
        if (over) return;
        abort();
        failed(why);
    }

    private void finish() {
        over = true;
        if (timer != null) timer.cancel();
    }

    @Override
    public void head(int code, Metadata fields) {
        status = code;
        headers = fields;
    }

    @Override
    public void chunk(Bytes bytes) {
        int room = bytesMax - body.size();
        body.write(bytes.array(), bytes.offset(), Math.min(bytes.length(), room));
        if (bytes.length() > room && !cutsShort) breakOff("response too large");
    }

    @Override
    public void end() {
        finish();
        then.accept(new PeerAnswer.Answered(status, headers, Bytes.of(body.toByteArray())));
    }

    @Override
    public void failed(String why) {
        finish();
        then.accept(new PeerAnswer.Failed(why));
    }
}

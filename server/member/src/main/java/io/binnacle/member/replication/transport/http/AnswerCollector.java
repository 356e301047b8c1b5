package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.Metadata;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/** Gathers a response into a {@link PeerAnswer}. Confined to the request's event loop. */
final class AnswerCollector implements HttpClientReceiver {

    private static final int TEXT_BYTES_MAX = 1024;

    private final int bytesMax;
    private final Runnable tooLong;
    private final Consumer<PeerAnswer> then;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int status;
    private Metadata headers = Metadata.EMPTY;

    /** For a line of text. A long body is cut short. */
    AnswerCollector(Consumer<PeerAnswer> then) {
        this(TEXT_BYTES_MAX, () -> {}, then);
    }

    AnswerCollector(int bytesMax, Runnable tooLong, Consumer<PeerAnswer> then) {
        this.bytesMax = bytesMax;
        this.tooLong = tooLong;
        this.then = then;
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
        if (bytes.length() > room) tooLong.run();
    }

    @Override
    public void end() {
        then.accept(new PeerAnswer.Answered(status, headers, Bytes.of(body.toByteArray())));
    }

    @Override
    public void failed(String why) {
        then.accept(new PeerAnswer.Failed(why));
    }
}

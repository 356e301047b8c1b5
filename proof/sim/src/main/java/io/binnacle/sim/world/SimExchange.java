package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request to a member's peer port. Its body is whole, or comes from a {@link SimPost}. The response is whole. */
final class SimExchange implements HttpExchange {

    /** Null for a process that has no member yet, and answers at once. */
    private @Nullable Loop loop;

    private final User from;
    private final String method;
    private final String target;
    private final Metadata headers;
    private final Bytes body;
    private final Consumer<PeerAnswer.Answered> answer;
    private Metadata always = Metadata.EMPTY;
    private boolean ended;
    private Runnable gone = () -> {};

    /** Null until the handler reads the body as it arrives. */
    @Nullable
    HttpBody reader;

    boolean paused;

    SimExchange(
            User from,
            String method,
            String target,
            Metadata headers,
            Bytes body,
            Consumer<PeerAnswer.Answered> answer) {

        this.from = from;
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.body = body;
        this.answer = answer;
    }

    void handOver(Loop owner, HttpHandler handler) {
        loop = owner;
        owner.execute(() -> handler.handle(this));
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
        return Check.present(loop);
    }

    @Override
    public String remoteAddress() {
        return "10.0.0.1:40000";
    }

    @Override
    public boolean secure() {
        return false;
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return from.chain();
    }

    @Override
    public void readAll(int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        loop().execute(body.length() > bytesMax ? tooLong : () -> whole.accept(body));
    }

    @Override
    public void addToAnswer(Metadata fields) {
        always = always.and(fields);
    }

    @Override
    public void respond(int status, Metadata responseHeaders, Bytes responseBody) {
        if (ended) return;
        ended = true;
        answer.accept(new PeerAnswer.Answered(status, always.and(responseHeaders), responseBody));
    }

    @Override
    public boolean ended() {
        return ended;
    }

    @Override
    public void onClosed(Runnable callback) {
        gone = callback;
    }

    /** Tells the handler that the caller has disconnected. */
    void close() {
        if (ended) return;
        ended = true;
        gone.run();
    }

    @Override
    public boolean writable() {
        return true;
    }

    @Override
    public void abort() {
        ended = true;
    }

    private static IllegalStateException streaming() {
        return new IllegalStateException("a small request is answered as a stream");
    }

    @Override
    public void read(HttpBody received) {
        reader = received;
    }

    @Override
    public void pauseBody(boolean now) {
        paused = now;
    }

    @Override
    public void start(int status, Metadata responseHeaders) {
        throw streaming();
    }

    @Override
    public void write(Bytes bytes) {
        throw streaming();
    }

    @Override
    public void onWritable(Runnable resumed) {
        throw streaming();
    }

    @Override
    public void end() {
        throw streaming();
    }

    @Override
    public void upgrade(Metadata responseHeaders, HttpBody received) {
        throw streaming();
    }
}

package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The connection that carries a snapshot, piece by piece. It stands still while its link is cut or its receiver has no
 * room. Each end notices when the other is gone, as soon as the link allows.
 */
final class SimPost implements HttpClientCall {

    private static final long STEP_NANOS_MAX = 4_000_000;
    private static final long RETRANSMIT_NANOS = 200_000_000;

    private final World world;
    private final PeerNet net;
    private final Life from;
    private final Loop loop;
    private final HttpClientReceiver response;
    private final SplittableRandom random;
    private final ArrayDeque<Bytes> pieces = new ArrayDeque<>(); // an empty one ends the body
    private Runnable resumed = () -> {};
    private @Nullable Runnable answer;
    private boolean over;

    SimPost(World world, PeerNet net, Life from, Loop loop, HttpClientReceiver response, SplittableRandom random) {
        this.world = world;
        this.net = net;
        this.from = from;
        this.loop = loop;
        this.response = response;
        this.random = random;
    }

    /** Sends the request's head. A connection that {@code breaks} does so at any moment before the response. */
    SimPost connect(Life to, HttpHandler routes, String method, String path, Metadata headers, boolean breaks) {
        var exchange = new SimExchange(User.NOBODY, method, path, headers, Bytes.EMPTY, this::answered);
        exchange.handOver(to.loops().getLast(), routes);
        step(to, exchange, breaks);
        return this;
    }

    private void answered(PeerAnswer.Answered said) {
        world.note("a snapshot of host " + from.host().number() + " is answered with " + said.status());
        if (said.status() == 204) net.snapshots++;
        answer = () -> {
            response.head(said.status(), said.headers());
            if (!said.body().isEmpty()) response.chunk(said.body());
            response.end();
        };
    }

    private void step(Life to, SimExchange exchange, boolean breaks) {
        boolean closed = over || from.ended();
        boolean open = net.reaches(from.host(), to.host()) && net.reaches(to.host(), from.host());
        if (open) {
            boolean reset = breaks && (answer != null || random.nextInt(8) == 0);
            if (answer != null && !reset) {
                finish(answer);
                return;
            }
            if (closed || reset || to.ended() || exchange.ended()) {
                exchange.loop().execute(exchange::close);
                fail("connection reset by peer");
                return;
            }
            if (exchange.reader != null && !exchange.paused && !pieces.isEmpty()) deliver(exchange, pieces.remove());
        }
        if (closed && to.ended()) return;
        world.after(open ? 1 + random.nextLong(STEP_NANOS_MAX) : RETRANSMIT_NANOS, () -> step(to, exchange, breaks));
    }

    private void deliver(SimExchange exchange, Bytes piece) {
        var reader = Check.present(exchange.reader);
        exchange.loop().execute(piece.isEmpty() ? reader::end : () -> reader.chunk(piece.asByteBuffer(), () -> {}));
        if (writable()) loop.execute(resumed);
    }

    SimPost fail(String why) {
        finish(() -> response.failed(why));
        return this;
    }

    private void finish(Runnable outcome) {
        loop.execute(() -> {
            if (!over) outcome.run();
            over = true;
        });
    }

    @Override
    public void write(Bytes bytes) {
        pieces.add(bytes);
    }

    @Override
    public void write(ByteBuffer bytes, Runnable sent) {
        write(Bytes.copyOf(bytes));
        loop.execute(sent);
    }

    @Override
    public boolean writable() {
        return pieces.size() < 2;
    }

    @Override
    public void onWritable(Runnable callback) {
        resumed = callback;
    }

    @Override
    public void endBody() {
        write(Bytes.EMPTY);
    }

    @Override
    public void pause(boolean paused) {
        throw new IllegalStateException("the response to a post is read as a stream");
    }

    @Override
    public void abort() {
        over = true;
    }
}

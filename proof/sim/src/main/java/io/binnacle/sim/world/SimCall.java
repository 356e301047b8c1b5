package io.binnacle.sim.world;

import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The service side of one call; {@link ClientCall} is the client side. Messages stay in order in each direction and are
 * delayed by the link between client and host. Data the client has not yet consumed counts against the flow-control
 * window.
 */
public final class SimCall implements Call {

    private static final long WINDOW_BYTES = 32 << 10;
    private static final int PIECE_BYTES = 4 << 10;
    /** Codes that a healthy member never returns for ordinary requests. */
    private static final Set<Code> NEVER = EnumSet.of(Code.INTERNAL, Code.DATA_LOSS);

    private final World world;
    private final Life life;
    private final SimLoop loop;
    private final RpcMethod method;
    private final Metadata headers;
    private final long deadlineNanos;
    private final ClientLink link;
    private final Replies replies;
    private final ArrayDeque<Bytes> inbound = new ArrayDeque<>();
    private @Nullable CallReceiver receiver;
    private Loop.@Nullable Timer deadline;
    private int allowed;
    private boolean clientDone;
    private boolean halfCloseTold;
    private boolean ended;
    private boolean clientEnded;
    private boolean broken;
    private long waitingBytes;
    private boolean wasFull;
    private long toClientNanos;
    private long toServiceNanos;
    private boolean pulling;
    private @Nullable Status finishing;

    SimCall(
            World world,
            Life life,
            SimLoop loop,
            RpcMethod method,
            Metadata headers,
            long timeoutNanos,
            ClientLink link,
            Replies replies) {
        this.world = world;
        this.life = life;
        this.loop = loop;
        this.method = method;
        this.headers = headers;
        this.deadlineNanos = timeoutNanos == Long.MAX_VALUE ? Long.MAX_VALUE : loop.nanoTime() + timeoutNanos;
        this.link = link;
        this.replies = replies;
    }

    /** The client's handle on the call. All methods are no-ops once the call has ended. */
    public final class ClientCall {

        /** Sends a message. */
        public void send(Bytes message) {
            toService(() -> {
                inbound.add(message);
                deliver();
            });
        }

        /** Signals that no more messages will be sent. */
        public void halfClose() {
            if (!method.kind().clientStreams()) return; // the service is not told
            toService(() -> {
                clientDone = true;
                deliver();
            });
        }

        /** Cancels the call; nothing more is received. */
        public void cancel() {
            clientEnded = true;
            toService(() -> end(new Status(Code.CANCELLED, "context canceled")));
        }
    }

    /** Sends the client's request to the service. */
    ClientCall begin() {
        toService(() -> {
            if (ended) return;
            allowed = method.kind().clientStreams() ? 0 : 1;
            receiver = method.handler().start(this);
            if (!ended && deadlineNanos != Long.MAX_VALUE) {
                deadline = loop.schedule(
                        () -> end(new Status(Code.DEADLINE_EXCEEDED, "context deadline exceeded")),
                        deadlineNanos - loop.nanoTime());
            }
            deliver();
        });
        return new ClientCall();
    }

    private void toService(Runnable task) {
        toServiceNanos = Math.max(toServiceNanos, world.now() + link.delayNanos());
        world.at(toServiceNanos, () -> loop.execute(() -> served(task)));
    }

    /**
     * A server responds with INTERNAL when a service throws, and keeps running. That is acceptable only if the machine
     * is going down or the database is unreadable.
     */
    private void served(Runnable task) {
        try {
            task.run();
        } catch (Violation found) {
            throw found;
        } catch (RuntimeException thrown) {
            if (life.servesOnAfter(thrown)) {
                end(new Status(Code.INTERNAL, "internal error"));
                return;
            }
            if (StoreDamage.in(thrown) != null) life.failed(thrown);
            if (life.ending()) throw thrown;
            throw new Violation("answers", path() + " threw " + thrown, thrown);
        }
    }

    /** Delivers the messages that the service has requested. Runs on the event loop. */
    private void deliver() {
        while (receiver != null && !ended && allowed > 0 && !inbound.isEmpty()) {
            allowed--;
            receiver.message(inbound.remove());
        }

        if (receiver == null || ended || !clientDone || !inbound.isEmpty() || halfCloseTold) return;
        halfCloseTold = true;
        receiver.halfClose();
    }

    /** Ends the call before the service has finished it. Runs on the event loop. */
    private void end(Status why) {
        if (ended) return;
        close();
        if (receiver != null) receiver.cancelled(why);
        tell(why);
    }

    private void close() {
        ended = true;
        life.forget(this);
        if (deadline != null) deadline.cancel();
    }

    /** Drops the connection. Each side is notified after its own delay. */
    void breakOff(long clientHearsNanos, long serviceHearsNanos) {
        world.after(serviceHearsNanos, () -> loop.execute(() -> end(new Status(Code.CANCELLED, "context canceled"))));
        world.after(clientHearsNanos, () -> finishAtClient(new Status(Code.UNAVAILABLE, "connection lost")));
    }

    private void finishAtClient(Status status) {
        if (clientEnded) return;
        clientEnded = true;
        replies.ended(status);
    }

    private void tell(Status status) {
        toClient(() -> finishAtClient(status));
    }

    /** Once a connection loses data to a cut link, it delivers nothing further. */
    private void toClient(Runnable task) {
        toClientNanos = Math.max(toClientNanos, world.now() + link.delayNanos());
        world.at(toClientNanos, () -> {
            broken |= link.isCut;
            if (!broken && !clientEnded) task.run();
        });
    }

    ClientLink link() {
        return link;
    }

    @Override
    public String path() {
        return method.path();
    }

    @Override
    public Metadata headers() {
        return headers;
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String remoteAddress() {
        return "10.0.1." + link.client + ":40000";
    }

    @Override
    public boolean secure() {
        return false;
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return link.user.chain();
    }

    @Override
    public void responseHeaders(Metadata responseHeaders) {
        onLoop();
    }

    @Override
    public void sendHeaders() {
        onLoop();
    }

    private void onLoop() {
        Check.that(loop.inLoop(), "a call is used outside its loop");
    }

    @Override
    public void send(Bytes message) {
        onLoop();
        if (!ended) transmit(message);
    }

    private void transmit(Bytes message) {
        waitingBytes += message.length();
        if (!writable()) wasFull = true;
        toClient(() -> {
            long takesNanos = replies.message(message);
            toClientNanos = Math.max(toClientNanos, world.now() + takesNanos);
            world.after(takesNanos, () -> loop.execute(() -> taken(message.length())));
        });
    }

    private void taken(int bytes) {
        waitingBytes -= bytes;
        if (!wasFull || !writable() || ended) return;
        wasFull = false;
        if (receiver != null) receiver.writable();
    }

    @Override
    public void send(long length, MessageBody body) {
        onLoop();
        if (ended) {
            body.close();
            return;
        }
        pull(new byte[Math.toIntExact(length)], 0, body);
    }

    /** Pulls a large body over several turns, as a client's flow-control window would. */
    private void pull(byte[] message, int done, MessageBody body) {
        int at = done;
        if (ended && finishing == null) { // the client disconnected
            body.close();
            return;
        }
        if (!life.ended()) {
            Bytes piece;
            try {
                piece = body.next(PIECE_BYTES);
            } catch (Check.BrokenInvariant fault) {
                throw fault;
            } catch (IllegalStateException failed) { // per MessageBody's contract, the client gets the reason
                body.close();
                end(new Status(Code.INTERNAL, String.valueOf(failed.getMessage())));
                return;
            }
            System.arraycopy(piece.toByteArray(), 0, message, at, piece.length());
            at += piece.length();
        }
        if (at < message.length) {
            int from = at;
            pulling = true;
            loop.execute(() -> pull(message, from, body));
            return;
        }
        body.close();
        pulling = false;
        transmit(Bytes.of(message));
        if (finishing != null) tell(finishing);
    }

    @Override
    public boolean writable() {
        return !pulling && waitingBytes < WINDOW_BYTES;
    }

    @Override
    public void request(int messages) {
        onLoop();
        allowed += messages;
        loop.execute(this::deliver);
    }

    @Override
    public void finish(Status status, Metadata trailers) {
        onLoop();
        boolean damaged = world.isCorrupted() || world.now() < life.host().rottenUntilNanos;
        if (NEVER.contains(status.code()) && !(status.code() == Code.DATA_LOSS && damaged)) {
            throw new Violation("answers", path() + " ended with " + status);
        }
        if (ended) return;
        close();
        if (pulling) {
            finishing = status;
        } else {
            tell(status);
        }
    }

    @Override
    public boolean ended() {
        return ended;
    }
}

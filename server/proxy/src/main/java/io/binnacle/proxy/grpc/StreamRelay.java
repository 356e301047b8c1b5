package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards a stream unchanged, message by message. The event loop receives the client's messages, one virtual thread
 * sends them to the member, and another relays the responses as fast as the client reads them.
 */
final class StreamRelay implements CallReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(StreamRelay.class);

    /** Small requests are read ahead, or each renewal of a lease would wait for two threads to wake in turn. */
    private static final int AHEAD_BYTES_MAX = 16 * 1024;
    /** What a queued request takes besides its bytes. */
    private static final int ENTRY_BYTES = 96;
    /** A snapshot is read ahead too, or each of its pieces would take a round trip. */
    private static final int SNAPSHOT_AHEAD_BYTES = 1 << 20;

    private final Upstream upstream;
    private final Semaphore slots;
    private final Call call;
    private final int windowBytes;
    private final Admission admission;
    private final CallContext caller;
    private final Outbox outbox;
    private final boolean clientStreams;
    /** Holds at most one message beyond {@link #AHEAD_BYTES_MAX}, plus empty end-of-stream markers. */
    private final LinkedBlockingQueue<Optional<Bytes>> requests = new LinkedBlockingQueue<>();
    /** Of the requests not yet sent. Whoever leaves it below the limit, or brings it there, asks for the next. */
    private final AtomicLong aheadBytes = new AtomicLong();

    private StreamRelay(Upstream upstream, Semaphore slots, Call call, boolean clientStreams) {
        this.upstream = upstream;
        this.slots = slots;
        this.call = call;
        this.windowBytes = call.path().equals("/etcdserverpb.Maintenance/Snapshot") ? SNAPSHOT_AHEAD_BYTES : 0;
        this.admission = new Admission(call::remoteAddress, windowBytes, () -> {});
        this.caller = CallContext.of(call, admission);
        this.outbox = new Outbox(call);
        this.clientStreams = clientStreams;
    }

    /**
     * Creates a handler that forwards all calls of a method.
     *
     * @param slots limits concurrent streams
     * @param clientStreams whether the method is client-streaming
     */
    static CallHandler of(Upstream upstream, Semaphore slots, boolean clientStreams) {
        return call -> {
            StreamRelay relay = new StreamRelay(upstream, slots, call, clientStreams);
            if (slots.tryAcquire()) {
                Threads.virtual("relay-requests", LOG::error).start(relay::sendAll);
            } else {
                relay.outbox.finish(Refused.TOO_MANY);
            }
            if (clientStreams) call.request(1);
            return relay;
        };
    }

    @Override
    public void message(Bytes message) {
        boolean hasRoom = aheadBytes.addAndGet(heapBytes(message)) < AHEAD_BYTES_MAX;
        requests.add(Optional.of(message));
        if (!clientStreams) {
            requests.add(Optional.empty());
        } else if (hasRoom) {
            call.request(1);
        }
    }

    private void sent(Bytes message) {
        long before = aheadBytes.getAndAdd(-heapBytes(message));
        boolean madeRoom = before >= AHEAD_BYTES_MAX && before - heapBytes(message) < AHEAD_BYTES_MAX;
        if (clientStreams && madeRoom) call.loop().execute(() -> call.request(1));
    }

    private static long heapBytes(Bytes message) {
        return (long) message.length() + ENTRY_BYTES;
    }

    @Override
    public void halfClose() {
        requests.add(Optional.empty());
    }

    @Override
    public void writable() {
        outbox.drained();
    }

    @Override
    public void cancelled(Status why) {
        outbox.end();
        caller.leave();
        requests.add(Optional.empty());
    }

    private void sendAll() {
        boolean begun = false;
        try {
            UpstreamCall upstreamCall = upstream.open(call.path(), caller);
            upstreamCall.widen(windowBytes);
            Threads.virtual("relay-replies", LOG::error).start(() -> receiveAll(upstreamCall));
            begun = true;
            for (Optional<Bytes> next = requests.take(); next.isPresent(); next = requests.take()) {
                upstreamCall.send(next.get(), false);
                sent(next.get());
            }
            upstreamCall.halfClose();
        } catch (Refused refused) {
            outbox.finish(refused.status());
            caller.leave();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error unexpected) {
            caller.leave(); // the upstream call's status then ends the stream
            throw unexpected;
        } finally {
            if (!begun) {
                admission.close();
                slots.release();
                outbox.finish(Refused.FAILED); // no effect except after an unexpected exception
            }
        }
    }

    private void receiveAll(UpstreamCall upstreamCall) {
        try {
            while (outbox.awaitRoom(CallContext.FOREVER) && forward(upstreamCall)) admission.releaseResponse();
            outbox.finish(upstreamCall.end());
        } catch (Refused left) {
            outbox.finish(left.status());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            outbox.finish(Refused.FAILED); // as above
            admission.close();
            slots.release();
            requests.add(Optional.empty());
        }
    }

    /** Forwards the next response. Returns false at the end of the stream. */
    private boolean forward(UpstreamCall from) throws Refused, InterruptedException {
        Bytes message = Upstream.admit(from, CallContext.FOREVER, caller) ? from.take() : null;
        if (message != null) outbox.send(message, UnaryOperator.identity(), admission.response());
        return message != null;
    }
}

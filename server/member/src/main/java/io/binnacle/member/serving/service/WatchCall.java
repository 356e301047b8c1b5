package io.binnacle.member.serving.service;

import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.mvcc.watch.LongAnswer;
import io.binnacle.mvcc.watch.WatchShard;
import io.binnacle.mvcc.watch.WatchSink;
import io.binnacle.mvcc.watch.WatchStream;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Status;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One Watch.Watch call. Reads requests one at a time, sends responses through a stream on its event loop's shard, and
 * runs the timers for progress notifications and the leader check. A half-closed call continues until the client
 * disconnects.
 */
final class WatchCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(WatchRequest.class);
    private static final long PROGRESS_NANOS_MIN = 100_000_000;

    private final Services services;
    private final Call call;
    private final WatchStream stream;
    private final long progressNanos;
    private Loop.@Nullable Timer progressTimer;
    /** Whether a message has been requested but has not arrived yet. */
    private boolean asked;

    WatchCall(Services services, Call call, WatchShard shard, long progressNanos, RandomGenerator random) {
        this.services = services;
        this.call = call;
        this.stream = shard.open(new CallSink(services, call, this::writable), new WatchRights(services, call));
        long interval = Math.max(progressNanos, PROGRESS_NANOS_MIN);
        // jitter, so that streams do not report in lockstep
        this.progressNanos = interval + random.nextLong(interval / 10);
        if (!services.admits(call)) {
            stream.close();
            return;
        }
        progressTimer = call.loop().schedule(this::progress, this.progressNanos);
        LeaderGuard.watch(services, call, this::release);
        ask();
    }

    @Override
    public void message(Bytes message) {
        asked = false;
        if (WALK.judge(message) instanceof StrictWalk.Malformed(String reason)) {
            end(RefusalStatus.unreadableOnStream(reason));
            return;
        }
        services.identities().whenKnown(call, () -> request(message)); // the next message is not requested until then
    }

    private void request(Bytes message) {
        if (!services.isSound(call)) {
            release();
            return;
        }
        call.trace().begins("WATCH", message);
        try {
            stream.request(io.binnacle.api.kv.WatchRequest.decode(message));
        } catch (ProtoFormatException malformed) {
            end(RefusalStatus.unreadableOnStream(malformed.getMessage()));
            return;
        }
        ask();
    }

    private void ask() {
        if (asked || call.ended() || !stream.takesRequests()) return;
        asked = true;
        call.request(1);
    }

    @Override
    public void writable() {
        if (call.ended()) return;
        stream.writable();
        ask();
    }

    @Override
    public void cancelled(Status why) {
        release();
    }

    private void end(Status status) {
        services.member().counts().watchReceiveFailures.increment();
        release();
        call.finish(status);
    }

    private void release() {
        stream.close();
        if (progressTimer != null) progressTimer.cancel();
        progressTimer = null;
    }

    private void progress() {
        if (call.ended()) return;
        progressTimer = call.loop().schedule(this::progress, progressNanos);
        stream.tick();
    }

    /** A response that is read from the store. */
    private record StoredBody(LongAnswer answer, Runnable closed) implements MessageBody {

        @Override
        public Bytes next(int maxBytes) {
            return answer.next(maxBytes);
        }

        @Override
        public MessageBody duplicate() {
            return new StoredBody(answer.duplicate(), () -> {});
        }

        @Override
        public int heldBytes() {
            return answer.loadedBytes();
        }

        @Override
        public void close() {
            closed.run();
        }
    }

    /** {@code resumed} runs when there is room again, or the client has taken a large response. */
    private record CallSink(Services services, Call call, Runnable resumed) implements WatchSink {

        @Override
        public boolean writable() {
            return call.writable();
        }

        @Override
        public boolean hasMemoryFor(long bytes) {
            return call.admits(bytes, resumed);
        }

        @Override
        public boolean holdsMuch() {
            return call.loop().hasBacklog();
        }

        @Override
        public void send(Bytes watchResponse) {
            call.send(watchResponse);
        }

        @Override
        public void send(LongAnswer answer) {
            call.send(
                    answer.lengthBytes(),
                    new StoredBody(answer, () -> call.loop().execute(resumed)));
        }

        @Override
        public void breakOff() {
            DamageReply damage = new DamageReply(services, call);
            call.finish(damage.isKnown() ? damage.status(null) : RefusalStatus.WATCH_STREAM_BROKEN);
        }

        @Override
        public String client() {
            return call.remoteAddress();
        }
    }
}

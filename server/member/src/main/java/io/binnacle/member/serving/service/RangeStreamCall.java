package io.binnacle.member.serving.service;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.kv.Range;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.KvRefusals;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.RangeStream;
import io.binnacle.mvcc.RequestCheck;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * One KV.RangeStream call. Chunks are produced as the client reads them, each from the latest view but all at the first
 * chunk's revision. Store reads pause when the client stops reading.
 */
final class RangeStreamCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(RangeRequest.class);
    /** RangeStreamResponse.range_response. */
    private static final int RANGE_RESPONSE = 1;

    private final Services services;
    private final Call call;
    private final LongReads longReads;
    private @Nullable Range request;
    private @Nullable RangeStream stream;
    private long sentBytes;
    /** Whether a step is running off the event loop, or waits for room. */
    private boolean aside;

    private volatile boolean left;

    RangeStreamCall(Services services, Call call, LongReads longReads) {
        this.services = services;
        this.call = call;
        this.longReads = longReads;
    }

    @Override
    public void message(Bytes message) {
        if (!Services.isReadable(call, WALK, message)) return;
        if (!services.admits(call)) return;
        try {
            Range request = Range.decode(message);
            call.trace().begins("RANGE_STREAM", message);
            services.identities().whenKnown(call, () -> begin(request));
        } catch (ProtoFormatException malformed) {
            call.finish(RefusalStatus.unreadableOnStream(malformed.getMessage()));
        }
    }

    private void begin(Range request) {
        KvRefusal refusal = RequestCheck.rangeStream(request);
        if (refusal != null) {
            call.finish(statusOf(refusal));
            return;
        }
        Runnable read = () -> {
            if (call.ended() || !services.isSound(call) || !permitted(request)) return;
            this.request = request;
            stream = new RangeStream(request, services.maxRequestBytes());
            writable();
        };
        if (request.serializable()) {
            read.run();
        } else {
            services.afterBarrier(call, read);
        }
    }

    private boolean permitted(Range request) {
        Identity who = services.identify(call);
        if (who == null) return false;
        AuthView auth = services.member().published().auth();
        return !Services.refused(call, auth.mayRead(who, request.key(), request.rangeEnd()));
    }

    @Override
    public void writable() {
        call.loop().giveWay(this::fill);
    }

    private void fill() {
        while (stream != null && !aside && !call.ended() && call.writable()) step(Check.present(stream));
    }

    private void step(RangeStream before) {
        RangeStream from = new RangeStream(before);
        Published now = services.member().database().hold();
        try {
            long began = call.loop().nanoTime();
            if (!now.kv().backend().isCold() && longReads.onLoop(now.kv(), from.keysToVisit(now.kv()))) {
                send(from, from.next(now.kv()), began);
                return;
            }
            aside = true;
            longReads.read(call, now.kv(), () -> !left, wanted -> from.next(now.kv(), wanted), step -> {
                aside = false;
                if (stream == null) return; // the client has left
                send(from, step, began);
                writable();
            });
        } catch (RuntimeException failed) {
            aside = true; // until the call ends
            new DamageReply(services, call).sendFor(failed);
        } finally {
            now.kv().release();
        }
    }

    /** A chunk that finds no room is dropped, and read again later. */
    private void send(RangeStream after, RangeStream.Step step, long began) {
        if (step instanceof RangeStream.Message chunk
                && !call.admits(chunk.body().length(), this::again)) {
            aside = true;
            return;
        }
        stream = after;
        services.counted(step instanceof RangeStream.Message, call.loop().nanoTime() - began);
        switch (step) {
            case RangeStream.Failed(KvRefusal why) -> {
                end(true);
                call.finish(statusOf(why));
            }
            case RangeStream.Message(Bytes body, boolean last, long revision) -> {
                call.send(wrapped(last ? Services.headed(services.header(revision), body) : body));
                sentBytes += body.length();
                if (last) {
                    end(false);
                    call.finish(Status.OK);
                }
            }
        }
    }

    private void again() {
        aside = false;
        fill();
    }

    private static Bytes wrapped(Bytes response) {
        ProtoWriter out = new ProtoWriter(response.length() + 6);
        out.bytesField(RANGE_RESPONSE, response);
        return out.take();
    }

    private static Status statusOf(KvRefusal why) {
        return switch (why) {
            case STREAM_SORT -> RefusalStatus.STREAM_SORT;
            case STREAM_FILTER -> RefusalStatus.STREAM_FILTER;
            default -> RefusalStatus.of(KvRefusals.of(why));
        };
    }

    @Override
    public void cancelled(Status why) {
        left = true;
        end(true);
    }

    private void end(boolean failed) {
        if (stream == null) return;
        services.traffic().ended(call, failed, 0, sentBytes, call.loop().nanoTime());
        services.traffic().read(call, Check.present(request), stream.pairsSent(), sentBytes);
        stream = null;
    }
}

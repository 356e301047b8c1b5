package io.binnacle.member.serving.service;

import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.KvRefusals;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.Outcome;
import io.binnacle.mvcc.RangeBody;
import io.binnacle.mvcc.ResponseBody;
import io.binnacle.rpc.Call;

/**
 * Sends the outcome of a read once the server's buffers have room for it. A read holds no values while it waits: a
 * large response has not loaded them yet, and a small one is dropped and read again. Runs on the call's event loop.
 *
 * @param again repeats the read
 * @param sent runs once the response has been handed to the transport
 */
record ReadReply(Services services, UnaryCall call, Runnable again, Runnable sent) {

    /** A large response is produced as the client takes it, so it holds one value and the transport's queue. */
    private static final int HELD_BYTES_MAX = 2 << 20;

    void send(Outcome outcome) {
        if (outcome instanceof Outcome.Done done && done.body() instanceof RangeBody ranges && !isTooLong(done)) {
            sendWhenThereIsRoom(done.headerRevision(), ranges);
            attend(ranges);
        } else {
            sendOrRepeat(outcome);
        }
    }

    /** Drops even a large response if there is no room, so that not even its view is held during the wait. */
    void sendOrRepeat(Outcome outcome) {
        switch (outcome) {
            case Outcome.Refused(KvRefusal why) -> Services.refuse(call, KvRefusals.of(why));
            case Outcome.Done done
            when isTooLong(done) -> {
                done.body().close();
                call.finish(RefusalStatus.answerTooLong(lengthBytes(done), Call.MESSAGE_BYTES_MAX));
            }
            case Outcome.Done done -> {
                if (!admits(done.body(), again)) {
                    done.body().close();
                    return;
                }
                services.reply(call, done.headerRevision(), done.body());
                if (done.body() instanceof RangeBody ranges) attend(ranges);
            }
        }
        sent.run();
    }

    private boolean isTooLong(Outcome.Done done) {
        return done.body() instanceof RangeBody && lengthBytes(done) > Call.MESSAGE_BYTES_MAX;
    }

    private long lengthBytes(Outcome.Done done) {
        return ResponseWriter.headerLength(services.header(done.headerRevision()))
                + done.body().lengthBytes();
    }

    private void sendWhenThereIsRoom(long revision, RangeBody ranges) {
        if (!admits(ranges, () -> sendWhenThereIsRoom(revision, ranges))) return;
        services.reply(call, revision, ranges);
        sent.run();
    }

    private boolean admits(ResponseBody body, Runnable later) {
        return call.admits(Math.min(body.lengthBytes(), HELD_BYTES_MAX), later);
    }

    private void attend(RangeBody ranges) {
        LongAnswer.attend(services.member().database()::hold, call, ranges);
    }
}

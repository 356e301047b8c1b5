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
 * Sends the outcome of a read once the server's buffers have room for it. A read holds no memory while it waits: a
 * response that has loaded nothing yet is kept, and any other is dropped and read again. Runs on the call's event loop.
 *
 * @param again repeats the read
 * @param sent runs once the response has been handed to the transport
 */
record ReadReply(Services services, UnaryCall call, Runnable again, Runnable sent) {

    /** A large response is produced as the client takes it, so it holds one value and the transport's queue. */
    private static final int HELD_BYTES_MAX = 2 << 20;

    void send(Outcome outcome) {
        send(outcome, /* mayKeep= */ true);
    }

    /** Drops every response for which there is no room, so that not even its view is held during the wait. */
    void sendOrRepeat(Outcome outcome) {
        send(outcome, /* mayKeep= */ false);
    }

    private void send(Outcome outcome, boolean mayKeep) {
        switch (outcome) {
            case Outcome.Refused(KvRefusal why) -> {
                Services.refuse(call, KvRefusals.of(why));
                sent.run();
            }
            case Outcome.Done done
            when done.body() instanceof RangeBody && lengthBytes(done) > Call.MESSAGE_BYTES_MAX -> {
                done.body().close();
                call.finish(RefusalStatus.answerTooLong(lengthBytes(done), Call.MESSAGE_BYTES_MAX));
                sent.run();
            }
            case Outcome.Done done -> {
                ResponseBody body = done.body();
                reply(done.headerRevision(), body, mayKeep && body instanceof RangeBody && body.loadedBytes() == 0);
                if (body instanceof RangeBody ranges)
                    ViewRenewal.attend(services.member().database()::hold, call, ranges);
            }
        }
    }

    private long lengthBytes(Outcome.Done done) {
        return ResponseWriter.headerLength(services.header(done.headerRevision()))
                + done.body().lengthBytes();
    }

    private void reply(long revision, ResponseBody body, boolean keep) {
        long heldBytes = Math.min(body.lengthBytes(), HELD_BYTES_MAX) + body.loadedBytes();
        if (call.admits(heldBytes, keep ? () -> reply(revision, body, keep) : again)) {
            services.reply(call, revision, body);
            sent.run();
        } else if (!keep) {
            body.close();
        }
    }
}

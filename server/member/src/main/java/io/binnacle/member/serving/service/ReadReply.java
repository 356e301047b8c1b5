package io.binnacle.member.serving.service;

import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.KvRefusals;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.Outcome;
import io.binnacle.mvcc.RangeBody;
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
        switch (outcome) {
            case Outcome.Refused(KvRefusal why) -> Services.refuse(call, KvRefusals.of(why));
            case Outcome.Done done
            when done.body() instanceof RangeBody ranges -> {
                sendLarge(done.headerRevision(), ranges);
                return;
            }
            case Outcome.Done done -> {
                if (!call.room().admits(done.body().lengthBytes(), again)) return;
                services.reply(call, done.headerRevision(), done.body());
            }
        }
        sent.run();
    }

    private void sendLarge(long revision, RangeBody ranges) {
        long length = ResponseWriter.headerLength(services.header(revision)) + ranges.lengthBytes();
        if (length > Call.MESSAGE_BYTES_MAX) {
            ranges.close();
            call.finish(RefusalStatus.answerTooLong(length, Call.MESSAGE_BYTES_MAX));
            sent.run();
            return;
        }
        sendWhenThereIsRoom(revision, ranges);
        LongAnswer.attend(services.member().database()::hold, call, ranges);
    }

    private void sendWhenThereIsRoom(long revision, RangeBody ranges) {
        long heldBytes = Math.min(ranges.lengthBytes(), HELD_BYTES_MAX);
        if (!call.room().admits(heldBytes, () -> sendWhenThereIsRoom(revision, ranges))) return;
        services.reply(call, revision, ranges);
        sent.run();
    }
}

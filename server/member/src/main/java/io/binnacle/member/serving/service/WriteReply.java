package io.binnacle.member.serving.service;

import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.WriteAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pairs that an applied write returns, and sends its response as that of a read: when there is room, and as
 * the client takes it. Runs on the call's event loop.
 */
record WriteReply(Services services, LongReads longReads, UnaryCall call, WriteAnswer answer) {

    /** The write is done, so admission lets others pass it however long its client takes to read. */
    void begin() {
        call.applied = true;
        call.trace().reaches("Receive raft result");
        call.tellEnd();
        if (call.ended()) {
            answer.close();
            return;
        }
        call.onEnd(answer::close);
        inTurn();
    }

    private void inTurn() {
        if (answer.keysToVisit() <= KvService.PROMPT_KEYS_MAX) {
            read(false);
        } else {
            call.loop().giveWay(() -> read(false));
        }
    }

    /** {@code loaded} says that it has already waited for the disk once. */
    private void read(boolean loaded) {
        if (call.ended()) return;
        MvccView view = hold();
        if (view == null) {
            Services.refuse(call, Refusal.TIMEOUT);
            return;
        }
        try {
            boolean mayBeCold = !loaded && view.backend().isCold();
            if (mayBeCold && longReads.loadsFirst(call, view, answer.storedValues(), () -> read(true))) return;
            ReadReply reply = new ReadReply(services, call, this::inTurn, () -> {});
            long sorted = answer.sortedPairs(view);
            if (longReads.onLoop(view, Math.max(answer.keysToVisit(), sorted))) {
                reply.sendOrRepeat(answer.read(view, () -> true));
            } else {
                longReads.answerElsewhere(call, view, sorted, wanted -> answer.read(view, wanted), reply::send);
            }
        } catch (RuntimeException failed) {
            new DamageReply(services, call).sendFor(failed);
        } finally {
            view.release();
        }
    }

    private @Nullable MvccView hold() {
        MvccView newest = services.member().database().hold().kv();
        try {
            return answer.hold(newest);
        } finally {
            newest.release();
        }
    }
}

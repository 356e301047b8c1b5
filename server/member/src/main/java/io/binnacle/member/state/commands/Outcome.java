package io.binnacle.member.state.commands;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.WriteAnswer;
import org.jspecify.annotations.Nullable;

/** The result of a command: the response for its client, or the reason it was rejected. */
public sealed interface Outcome {

    /**
     * The command took effect.
     *
     * @param revision for the response header; 0 means the newest one
     * @param body the encoded response message without its header field
     * @param answer if not null, the response to a write that lists stored pairs, and {@code body} is empty. The caller
     *     reads it and closes it
     */
    record Done(long revision, Bytes body, @Nullable WriteAnswer answer) implements Outcome {
        public Done(long revision, Bytes body) {
            this(revision, body, null);
        }
    }

    /** The command was rejected. Nothing changed, unless the reason says otherwise. */
    record Refused(Refusal why) implements Outcome {}
}

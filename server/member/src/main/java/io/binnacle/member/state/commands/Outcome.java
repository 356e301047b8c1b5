package io.binnacle.member.state.commands;

import com.google.protobuf.MessageLite;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.WriteAnswer;
import org.jspecify.annotations.Nullable;

/** The result of a command: the response for its client, or the reason it was rejected. */
public sealed interface Outcome {

    /** A command has taken effect, and its response is only a header. */
    Outcome OK = new Done(0, Bytes.EMPTY);

    /** A command has taken effect, and has this response. */
    static Outcome of(MessageLite.Builder response) {
        return new Done(0, Bytes.of(response.build().toByteArray()));
    }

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

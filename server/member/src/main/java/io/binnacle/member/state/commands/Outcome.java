package io.binnacle.member.state.commands;

import io.binnacle.base.Bytes;

/** The result of a command: the response for its client, or the reason it was rejected. */
public sealed interface Outcome {

    /**
     * The command took effect.
     *
     * @param revision for the response header; 0 means the newest one
     * @param body the encoded response message without its header field
     */
    record Done(long revision, Bytes body) implements Outcome {}

    /** The command was rejected. Nothing changed, unless the reason says otherwise. */
    record Refused(Refusal why) implements Outcome {}
}

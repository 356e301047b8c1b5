package io.binnacle.member.state.commands;

import org.jspecify.annotations.Nullable;

/** A committed entry cannot be parsed. The member stops, since continuing would make it diverge from the others. */
public final class UnreadableEntry extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public UnreadableEntry(long index, @Nullable String what, Exception cause) {
        super("log entry " + index + " cannot be applied: " + what, cause);
    }
}

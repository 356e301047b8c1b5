package io.binnacle.raft.confchange;

/** Thrown when a membership entry cannot be decoded, which indicates a corrupt log or a faulty peer. */
public final class MalformedChange extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public MalformedChange(String message) {
        super(message);
    }
}

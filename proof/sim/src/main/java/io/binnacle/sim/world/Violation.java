package io.binnacle.sim.world;

/** Signals that something happened that must never happen. Aborts the seed's simulation. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String checker;

    /** Creates a violation with the checker's name and a description. */
    public Violation(String checker, String what) {
        super(checker + ": " + what);
        this.checker = checker;
    }

    /** Creates a violation with a cause. */
    public Violation(String checker, String what, Throwable cause) {
        super(checker + ": " + what, cause);
        this.checker = checker;
    }

    /** The name of the checker that found it. */
    public String checker() {
        return checker;
    }
}

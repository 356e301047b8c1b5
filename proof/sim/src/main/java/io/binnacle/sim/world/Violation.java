package io.binnacle.sim.world;

/** Something happened that must never happen. Ends the simulation of its seed. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String checker;

    /** Found by a checker, in words. */
    public Violation(String checker, String what) {
        super(checker + ": " + what);
        this.checker = checker;
    }

    /** The same with its cause. */
    public Violation(String checker, String what, Throwable cause) {
        super(checker + ": " + what, cause);
        this.checker = checker;
    }

    /** Who found it. */
    public String checker() {
        return checker;
    }
}

package io.binnacle.raft;

/**
 * The state that must be durable before any message that depends on it is sent (thesis figure 3.1), plus the commit
 * index for faster restarts. Only a change of term or vote requires its own sync.
 *
 * @param term the latest term seen
 * @param vote the candidate this member voted for in that term, or 0 for none
 * @param commit the highest index known to be committed
 */
public record HardState(long term, long vote, long commit) {

    /** The state of a brand-new member. */
    public static final HardState EMPTY = new HardState(0, 0, 0);

    public boolean isEmpty() {
        return term == 0 && vote == 0 && commit == 0;
    }
}

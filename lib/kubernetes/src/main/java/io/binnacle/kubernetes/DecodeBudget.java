package io.binnacle.kubernetes;

/** Bounds the memory and the stack that decoding one value may take. Confined to one thread. */
final class DecodeBudget {
    /** Several times what the largest definitions of custom resources have. */
    static final int NODES_MAX = 200_000;

    static final int DEPTH_MAX = 100;

    private int nodes;

    /** Accounts for one node at this depth. */
    void spend(int depth) throws Undecodable {
        if (++nodes > NODES_MAX) throw new Undecodable("it has more than " + NODES_MAX + " parts");
        if (depth > DEPTH_MAX) throw new Undecodable("it is nested more than " + DEPTH_MAX + " deep");
    }
}

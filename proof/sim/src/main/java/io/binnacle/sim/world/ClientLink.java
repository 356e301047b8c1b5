package io.binnacle.sim.world;

import io.binnacle.rpc.Metadata;
import java.util.SplittableRandom;

/** The network link between one client and one host. */
public final class ClientLink {

    private static final long DELAY_NANOS_MIN = 50_000;
    private static final long DELAY_NANOS_MAX = 1_500_000;

    /** The user whose certificate the client presents. */
    public User user;

    /** What its calls carry. */
    public Metadata headers = Metadata.EMPTY;

    /** Whether the link drops all traffic. */
    public boolean isCut;

    final int client;
    private final SplittableRandom random;

    ClientLink(int client, User user, SplittableRandom random) {
        this.user = user;
        this.client = client;
        this.random = random;
    }

    long delayNanos() {
        return random.nextLong(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    }
}

package io.binnacle.sim.world;

import java.util.SplittableRandom;

/** The network link between one client and one host. */
public final class ClientLink {

    private static final long DELAY_NANOS_MIN = 50_000;
    private static final long DELAY_NANOS_MAX = 1_500_000;

    private final int client;
    private final SplittableRandom random;
    private User user;
    private boolean cut;

    ClientLink(int client, User user, SplittableRandom random) {
        this.user = user;
        this.client = client;
        this.random = random;
    }

    int client() {
        return client;
    }

    /** The user whose certificate the client presents. */
    public User user() {
        return user;
    }

    /** Sets the user whose certificate the client presents. */
    public void user(User now) {
        user = now;
    }

    long delayNanos() {
        return random.nextLong(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    }

    /** Whether the link drops all traffic. */
    public boolean isCut() {
        return cut;
    }

    /** Cuts or restores the link. */
    public void cut(boolean now) {
        cut = now;
    }
}

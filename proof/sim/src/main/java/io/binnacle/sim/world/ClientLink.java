package io.binnacle.sim.world;

import java.util.SplittableRandom;

/** What lies between one client and one host. */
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

    /** Whom the client shows a certificate of. */
    public User user() {
        return user;
    }

    /** Whom the client shows a certificate of from now on. */
    public void user(User now) {
        user = now;
    }

    long delayNanos() {
        return random.nextLong(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    }

    /** Whether nothing gets through. */
    public boolean isCut() {
        return cut;
    }

    /** Nothing gets through from now on, or everything again. */
    public void cut(boolean now) {
        cut = now;
    }
}

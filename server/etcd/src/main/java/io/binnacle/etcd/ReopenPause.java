package io.binnacle.etcd;

import java.time.Duration;

/** Keeps a member that asks to be opened again and again from using up its host. Not thread-safe. */
final class ReopenPause {
    private static final Duration LEAST = Duration.ofMillis(250);
    /** A member that stays open for this long has ended the series. */
    private static final Duration MOST = Duration.ofMinutes(1);

    private Duration next = Duration.ZERO;

    /** The pause after a member was open for this long: none at first, and then twice the last. */
    Duration after(Duration open) {
        Duration pause = open.compareTo(MOST) < 0 ? next : Duration.ZERO;
        next = Duration.ofNanos(Math.clamp(2 * pause.toNanos(), LEAST.toNanos(), MOST.toNanos()));
        return pause;
    }
}

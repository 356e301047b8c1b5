package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a {@link Placement} waits for, which it logs now and then. Any thread may read it. */
final class WaitReason {
    private static final Logger LOG = LoggerFactory.getLogger(WaitReason.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Clock clock;
    private final String aim;
    private long remindNanos;
    private volatile String reason = "it has only begun to ask";

    /** {@code aim} follows the word "waiting". */
    WaitReason(Clock clock, String aim) {
        this.clock = clock;
        this.aim = aim;
        this.remindNanos = clock.nanoTime();
    }

    /** Takes the latest reason, and returns how long to pause. */
    Duration pause(String why) {
        reason = why;
        return pause();
    }

    /** Keeps the last reason, and returns how long to pause. */
    Duration pause() {
        if (clock.nanoTime() - remindNanos >= 0) {
            remindNanos = clock.nanoTime() + REMINDER_NANOS;
            LOG.atWarn().addKeyValue("reason", reason).log("waiting " + aim);
        }
        return PAUSE;
    }

    String text() {
        return "it waits " + aim + ": " + reason;
    }
}

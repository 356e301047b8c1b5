package io.binnacle.etcdbrctl.schedule;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;

/**
 * The pauses between retries, which start at one second.
 *
 * @param multiplier the growth from one pause to the next
 * @param attemptsMax after this many failures, every pause is the longest
 * @param nanosMax the longest pause
 */
public record Backoff(long multiplier, long attemptsMax, long nanosMax) {
    private static final double FIRST_NANOS = 1e9;

    public static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.UINT, "backoff-multiplier", "2", "factor by which the pause grows after each failure"),
            Flag.of(FlagType.UINT, "backoff-attempt-limit", "6", "failures after which every pause is the longest"),
            Flag.of(FlagType.DURATION, "backoff-threshold-time", "2m8s", "longest pause between retries")
        };
    }

    public static Backoff read(FlagValues flags) throws CommandFailure {
        for (Flag flag : flags()) {
            if (flags.number(flag.name()) <= 0) {
                throw CommandFailure.of(1, "--" + flag.name() + " should be greater than zero");
            }
        }
        return new Backoff(
                flags.number("backoff-multiplier"),
                flags.number("backoff-attempt-limit"),
                flags.nanos("backoff-threshold-time"));
    }

    /** The pause after this many failures in a row, counted from 1. */
    public long nanos(int failures) {
        if (failures > attemptsMax) return nanosMax;
        return Math.min(nanosMax, (long) (FIRST_NANOS * Math.pow((double) multiplier, failures - 1)));
    }
}

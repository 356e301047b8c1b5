package io.binnacle.member.autopilot;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What the operator lets a member do.
 *
 * @param patienceNanos how long another member must be silent, or a foreign learner wait, before anything is done
 * @param prefixLimits the bytes that the current keys and values under a prefix may take
 */
public record AutopilotSettings(Mode mode, long patienceNanos, Map<String, Long> prefixLimits) {

    /** The settings of a member that was given none. */
    public static final AutopilotSettings DEFAULT = new AutopilotSettings(Mode.SELF, TimeUnit.MINUTES.toNanos(5));

    /** Copies the limits, in the order of their prefixes. */
    public AutopilotSettings {
        prefixLimits = Collections.unmodifiableMap(new TreeMap<>(prefixLimits));
    }

    /** Limits no prefix. */
    public AutopilotSettings(Mode mode, long patienceNanos) {
        this(mode, patienceNanos, Map.of());
    }
}

package io.binnacle.member.state.actions;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What the operator lets a member do.
 *
 * @param patienceNanos how long another member must be silent, or a foreign learner wait, before anything is done
 * @param prefixLimits the bytes that the current keys and values under a prefix may take
 * @param switches whether an action is on, whatever the mode says; by its {@link Action#firstStep}
 */
public record AutopilotSettings(
        Mode mode, long patienceNanos, Map<String, Long> prefixLimits, Map<Action, Boolean> switches) {

    /** The settings of a member that was given none. */
    public static final AutopilotSettings DEFAULT = new AutopilotSettings(Mode.SELF, TimeUnit.MINUTES.toNanos(5));

    /** Copies the maps, and sorts the limits by prefix. */
    public AutopilotSettings {
        prefixLimits = Collections.unmodifiableMap(new TreeMap<>(prefixLimits));
        switches = Map.copyOf(switches);
    }

    /** Limits no prefix, and leaves all actions to the mode. */
    public AutopilotSettings(Mode mode, long patienceNanos) {
        this(mode, patienceNanos, Map.of(), Map.of());
    }

    public boolean allows(Action action) {
        return switches.getOrDefault(action.firstStep(), mode.compareTo(action.mode()) >= 0);
    }
}

package io.binnacle.member.autopilot;

import java.util.concurrent.TimeUnit;

/**
 * What the operator lets a member do.
 *
 * @param patienceNanos how long another member must be silent, or a foreign learner wait, before anything is done
 */
public record AutopilotSettings(Mode mode, long patienceNanos) {

    /** The settings of a member that was given none. */
    public static final AutopilotSettings DEFAULT = new AutopilotSettings(Mode.SELF, TimeUnit.MINUTES.toNanos(5));
}

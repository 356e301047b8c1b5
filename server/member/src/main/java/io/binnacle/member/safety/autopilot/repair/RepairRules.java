package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.member.safety.hashes.HashVerdict;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides the next step of a repair from what the member knows. */
final class RepairRules {

    /** A transient fault can spoil one comparison, so it takes two to fence a member. */
    private static final int OUTVOTED_MIN = 2;

    private RepairRules() {}

    /** How far the member is with getting another database. */
    enum Fetch {
        /** It may begin. */
        POSSIBLE,
        /** It may not begin now. */
        BARRED,
        /** It is under way, or the database waits for the log. */
        RUNNING,
        /** The database is confirmed, and the log on disk has reached it. */
        READY
    }

    /**
     * What the member knows.
     *
     * @param fenceReason why it refuses its clients; empty if it does not
     * @param standsIn whether it has no readable database
     * @param outvoted in how many rounds in a row
     * @param repairable whether it once agreed with its peers, and has room and a donor
     * @param blamed whether a CORRUPT alarm names it
     * @param checksAlarm whether etcd's checks are on, which raise that alarm. If not, a person has raised it
     */
    record Observation(
            String fenceReason,
            boolean standsIn,
            HashVerdict verdict,
            int outvoted,
            boolean repairable,
            boolean blamed,
            boolean checksAlarm,
            Fetch fetch) {}

    record Step(Action action, String reason) {}

    static @Nullable Step decide(Observation seen) {
        boolean fenced = !seen.fenceReason().isEmpty();
        boolean outvoted = seen.outvoted() >= OUTVOTED_MIN;
        HashVerdict verdict = seen.verdict();
        if (seen.fetch() == Fetch.RUNNING) return null;
        if (seen.fetch() == Fetch.READY) return new Step(Action.REPLACE_DATABASE, seen.fenceReason());
        if (outvoted && !fenced) {
            if (!seen.repairable()) return null;
            String others = verdict.dissenters().stream().map(Member::hex).collect(Collectors.joining(", "));
            return new Step(
                    Action.FENCE, "its keys differ at revision " + verdict.revision() + " from those of " + others);
        }
        if (outvoted || seen.standsIn()) {
            return seen.fetch() == Fetch.POSSIBLE ? new Step(Action.FETCH_DATABASE, seen.fenceReason()) : null;
        }
        if (!verdict.isSound()) return null;
        String sound = "a majority has its keys at revision " + verdict.revision();
        if (seen.blamed()) {
            // An etcd leader blames whoever differs from it, even if its own keys are the wrong ones. So the alarm
            // stays while any peer differs, as it may be the only sign of that leader's damage.
            boolean obsolete =
                    fenced || (seen.checksAlarm() && verdict.dissenters().isEmpty());
            return obsolete ? new Step(Action.DISARM_CORRUPT, sound) : null;
        }
        return fenced ? new Step(Action.UNFENCE, sound + "; before, " + seen.fenceReason()) : null;
    }
}

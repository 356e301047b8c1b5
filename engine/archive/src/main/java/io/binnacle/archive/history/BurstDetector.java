package io.binnacle.archive.history;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the bursts among one group's requests of one kind, by a cumulative sum: each of them adds one to a score, which
 * drains at three times the group's usual rate. A run lasts from where the score left zero to its peak. So steady churn
 * makes no burst, however heavy it is, and does not lengthen one.
 */
final class BurstDetector {
    private static final double BURST_SCORE_MIN = 4;
    private static final double DRAIN_FACTOR = 3;
    /** In a quiet group, changes up to ten seconds apart make a run. */
    private static final double DRAIN_PER_SECOND_MIN = 0.1;
    /** The usual rate is taken over at least this time, so that a burst at the start does not count as usual. */
    private static final double HORIZON_SECONDS_MIN = 600;

    private static final double LULL_SECONDS_MAX = 60;
    private static final double RATE_RATIO_MIN = 1.5;

    private final Burst.Group group;
    private final Consumer<Burst> bursts;
    private long total;
    private double score;
    private double peak;
    /** The changes since the score left zero. */
    private @Nullable Burst rising;
    /** The changes from where the score left zero to its peak. */
    private @Nullable Burst run;

    private @Nullable Burst runBefore;

    BurstDetector(Burst.Group group, Consumer<Burst> bursts) {
        this.group = group;
        this.bursts = bursts;
    }

    /** Whether a run or a single request has enough changes to be listed. */
    static boolean couldBeBurst(Burst run) {
        return run.count() >= BURST_SCORE_MIN;
    }

    void add(ChangeBatch request) {
        RevisionTime at = request.at();
        if (rising != null && run != null) {
            double usual = total / Math.max(at.elapsedSeconds(), HORIZON_SECONDS_MIN);
            double pause = at.elapsedSeconds() - rising.last().elapsedSeconds();
            score -= pause * Math.max(DRAIN_FACTOR * usual, DRAIN_PER_SECOND_MIN);
            if (score <= 0 || at.elapsedSeconds() - run.last().elapsedSeconds() > LULL_SECONDS_MAX) end();
        }
        total++;
        if (rising == null) runBefore = run;
        rising = rising == null ? Burst.of(group, request) : rising.and(request);
        score++;
        if (score > peak) {
            peak = score;
            run = rising;
        }
    }

    /** Takes back the score of one change that a later one has undone. */
    void offset() {
        if (rising != null && --score <= 0) end();
    }

    /** Ends the current run, and reports it if it is a burst. */
    void end() {
        if (run != null && peak >= BURST_SCORE_MIN) bursts.accept(run);
        rising = null;
        score = 0;
        peak = 0;
    }

    /** The last two runs, however small, as far as there are any. */
    List<Burst> lastRuns() {
        return Stream.concat(Stream.ofNullable(runBefore), Stream.ofNullable(run))
                .toList();
    }

    /**
     * Whether a burst is denser than the rest of the log. This weeds out the start of steady churn, which scores as a
     * burst until its rate is known.
     */
    boolean standsOut(Burst burst, double elapsedSeconds) {
        double rest = (total - burst.requests()) / Math.max(elapsedSeconds - burst.seconds(), 1);
        return burst.requests() / Math.max(burst.seconds(), 1) >= RATE_RATIO_MIN * rest;
    }
}

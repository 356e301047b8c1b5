package io.binnacle.member.cluster;

import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.command.GoDuration;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.LocalMember;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core agent that proposes store compactions on the leader. Active for any policy other than
 * {@link CompactionPolicy.Off}.
 *
 * <p>Periodic mode samples the revision at steps of a tenth of the period or of an hour, whichever is shorter. It
 * compacts to the oldest sample, which is one period old: first after one period, then every period or hour. Revision
 * mode checks every five minutes.
 */
public final class AutoCompactor implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(AutoCompactor.class);
    private static final long INTERVAL_NANOS_MAX = TimeUnit.HOURS.toNanos(1);
    private static final long REVISIONS_STEP_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final int STEPS = 10;
    /** A shorter step would amount to busy polling, as it does in etcd. */
    private static final long STEP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    /** Maximum samples kept: 11 years of 6-minute steps. */
    private static final int NOTES_MAX = 1_000_000;

    /** Alternates between waiting and checking whether a compaction is due. */
    private interface Schedule {
        /** Called with the current revision when a wait begins. */
        void begun(long revision);

        /** The length of the wait. */
        long stepNanos();

        /** The revision to compact now, 0 for none; the store is at {@code revision}. */
        long due(long nowNanos, long revision);

        /** Called after a successful compaction. */
        void compacted(long nowNanos, long revision);

        /** The name in log lines. */
        String name();

        /** The name and value of the retention field in log lines. */
        String keptField();

        Object kept();
    }

    private final LocalMember member;
    private final @Nullable Schedule schedule;
    private long dueNanos;
    private boolean compacting;
    /** The compaction's outcome, until this agent consumes it. May be set from any agent's thread. */
    private volatile @Nullable Outcome outcome;

    private long revision;
    private long startedNanos;

    /**
     * Creates the compactor for a member.
     *
     * @param text formats a refusal for logging
     */
    public AutoCompactor(LocalMember member, CompactionPolicy policy) {
        this.member = member;
        
        this.schedule = switch (policy) {
            case CompactionPolicy.Off() -> null;
            case CompactionPolicy.Periodic(long nanos) ->
                new Periods(nanos, member.clock().nanoTime());
            case CompactionPolicy.Revisions(long count) -> new Revisions(count);
        };
        if (schedule != null) begin(schedule);
    }

    @Override
    public String name() {
        return "auto-compactor";
    }

    @Override
    public int doWork() {
        if (schedule == null) return 0;
        if (compacting) {
            Outcome told = outcome;
            if (told == null) return 0;
            finish(schedule, told);
            return 1;
        }
        long now = member.clock().nanoTime();
        if (now - dueNanos < 0) return 0;
        long due = member.consensus().leadership().local()
                ? schedule.due(now, member.published().kv().revision())
                : 0;
        if (due == 0) {
            begin(schedule);
        } else {
            compact(schedule, due);
        }
        return 1;
    }

    @Override
    public long nextDeadlineNanos() {
        return schedule == null || compacting ? Long.MAX_VALUE : dueNanos;
    }

    private void begin(Schedule next) {
        next.begun(member.published().kv().revision());
        dueNanos = member.clock().nanoTime() + next.stepNanos();
    }

    private void compact(Schedule now, long due) {
        LOG.atInfo()
                .addKeyValue("revision", due)
                .addKeyValue(now.keptField(), now.kept())
                .log("starting auto " + now.name() + " compaction");
        compacting = true;
        outcome = null;
        revision = due;
        startedNanos = member.clock().nanoTime();
        member.proposals().propose(Kind.COMPACTION, new Compaction(due, false).encoded(), Identity.NONE, told -> {
            outcome = told;
            member.agents().wakeCore();
        });
    }

    private void finish(Schedule now, Outcome told) {
        compacting = false;
        switch (told) {
            case Outcome.Done _ -> completed(now);
            case Outcome.Refused(Refusal why) when why == Refusal.COMPACTED -> completed(now);
            case Outcome.Refused(Refusal why) ->
                LOG.atWarn()
                        .addKeyValue("revision", revision)
                        .addKeyValue(now.keptField(), now.kept())
                        .addKeyValue("retry-interval", GoDuration.format(now.stepNanos()))
                        .addKeyValue("error", why.text())
                        .log("failed auto " + now.name() + " compaction");
        }
        begin(now);
    }

    private void completed(Schedule now) {
        long nanos = member.clock().nanoTime();
        now.compacted(nanos, revision);
        LOG.atInfo()
                .addKeyValue("revision", revision)
                .addKeyValue(now.keptField(), now.kept())
                .addKeyValue("took", GoDuration.format(nanos - startedNanos))
                .log("completed auto " + now.name() + " compaction");
    }

    /** Retains one period of history. */
    private static final class Periods implements Schedule {
        private final long periodNanos;
        private final long intervalNanos;
        private final long stepNanos;
        private final int notesMax;
        private final ArrayDeque<Long> notes = new ArrayDeque<>();
        private long waitNanos;
        private long lastNanos;
        private long lastRevision;

        Periods(long periodNanos, long nowNanos) {
            this.periodNanos = periodNanos;
            this.intervalNanos = Math.min(periodNanos, INTERVAL_NANOS_MAX);
            this.stepNanos = Math.max(STEP_NANOS_MIN, intervalNanos / STEPS);
            this.notesMax = (int) Math.clamp(periodNanos / stepNanos + 1, 1L, NOTES_MAX);
            this.waitNanos = periodNanos;
            this.lastNanos = nowNanos;
        }

        @Override
        public void begun(long revision) {
            notes.add(revision);
            if (notes.size() > notesMax) notes.remove();
        }

        @Override
        public long stepNanos() {
            return stepNanos;
        }

        @Override
        public long due(long nowNanos, long revision) {
            long oldest = notes.element();
            if (nowNanos - lastNanos < waitNanos || oldest == lastRevision) return 0;
            waitNanos = intervalNanos;
            return oldest;
        }

        @Override
        public void compacted(long nowNanos, long revision) {
            lastNanos = nowNanos;
            lastRevision = revision;
        }

        @Override
        public String name() {
            return "periodic";
        }

        @Override
        public String keptField() {
            return "compact-period";
        }

        @Override
        public Object kept() {
            return GoDuration.format(periodNanos);
        }
    }

    /** Retains a fixed number of revisions. */
    private static final class Revisions implements Schedule {
        private final long count;
        private long lastRevision;

        Revisions(long count) {
            this.count = count;
        }

        @Override
        public void begun(long revision) {
            // only the revision at the end of the wait matters
        }

        @Override
        public long stepNanos() {
            return REVISIONS_STEP_NANOS;
        }

        @Override
        public long due(long nowNanos, long revision) {
            long due = revision - count;
            return due <= 0 || due == lastRevision ? 0 : due;
        }

        @Override
        public void compacted(long nowNanos, long revision) {
            lastRevision = revision;
        }

        @Override
        public String name() {
            return "revision";
        }

        @Override
        public String keptField() {
            return "revision-compaction-retention";
        }

        @Override
        public Object kept() {
            return count;
        }
    }
}

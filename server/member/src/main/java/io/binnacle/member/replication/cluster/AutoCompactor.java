package io.binnacle.member.replication.cluster;

import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Agent;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The leader's duty that proposes store compactions.
 *
 * <p>Periodic mode samples the revision at steps of a tenth of the period or of an hour, whichever is shorter. It
 * compacts to the oldest sample, which is one period old: first after one period, then every period or hour. Revision
 * mode checks every five minutes.
 */
public final class AutoCompactor extends Duty {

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
        default void begun(long revision) {}

        long stepNanos();

        /** The revision to compact now, 0 for none; the store is at {@code revision}. */
        long due(long nowNanos, long revision);

        /** Called after a successful compaction. */
        void compacted(long nowNanos, long revision);
    }

    /** The mode's name in log lines, and the name and value of their retention field. */
    private record Wording(String mode, String keptField, Object kept) {}

    private final Schedule schedule;
    private final Wording wording;

    private AutoCompactor(LocalMember member, Schedule schedule, Wording wording) {
        super("auto-compactor", member, schedule.stepNanos());
        this.schedule = schedule;
        this.wording = wording;
        sample();
    }

    /** The core agent for a policy; none if it is {@link CompactionPolicy.Off}. */
    public static Optional<Agent> duty(LocalMember member, CompactionPolicy policy) {
        return switch (policy) {
            case CompactionPolicy.Off() -> Optional.empty();
            case CompactionPolicy.Periodic(long nanos) -> {
                Wording wording = new Wording("periodic", "compact-period", GoDuration.format(nanos));
                yield Optional.of(new AutoCompactor(
                        member, new Periods(nanos, member.clock().nanoTime()), wording));
            }
            case CompactionPolicy.Revisions(long count) -> {
                Wording wording = new Wording("revision", "revision-compaction-retention", count);
                yield Optional.of(new AutoCompactor(member, new Revisions(count), wording));
            }
        };
    }

    @Override
    protected void round() {
        long began = member.clock().nanoTime();
        long revision = leads() ? schedule.due(began, member.published().kv().revision()) : 0;
        if (revision == 0) {
            sample();
            return;
        }
        line(LOG.atInfo(), revision).log("starting auto " + wording.mode() + " compaction");
        Consumer<Outcome> finished = await(outcome -> {
            finish(revision, began, outcome);
            sample();
            repeatIn(schedule.stepNanos());
        });
        propose(Kind.COMPACTION, new Compaction(revision, false).encoded(), finished);
    }

    /** A follower takes samples too, so that it can go on as the next leader. */
    private void sample() {
        schedule.begun(member.published().kv().revision());
    }

    private void finish(long revision, long beganNanos, Outcome outcome) {
        if (outcome instanceof Outcome.Refused(Refusal why) && why != Refusal.COMPACTED) {
            line(LOG.atWarn(), revision)
                    .addKeyValue("retry-interval", GoDuration.format(schedule.stepNanos()))
                    .addKeyValue("error", why.text())
                    .log("failed auto " + wording.mode() + " compaction");
            return;
        }
        long now = member.clock().nanoTime();
        schedule.compacted(now, revision);
        line(LOG.atInfo(), revision)
                .addKeyValue("took", GoDuration.format(now - beganNanos))
                .log("completed auto " + wording.mode() + " compaction");
    }

    private LoggingEventBuilder line(LoggingEventBuilder level, long revision) {
        return level.addKeyValue("revision", revision).addKeyValue(wording.keptField(), wording.kept());
    }

    /** Retains one period of history. */
    private static final class Periods implements Schedule {
        private final long intervalNanos;
        private final long stepNanos;
        private final int notesMax;
        private final ArrayDeque<Long> notes = new ArrayDeque<>();
        private long waitNanos;
        private long lastNanos;
        private long lastRevision;

        Periods(long periodNanos, long nowNanos) {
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
    }

    /** Retains a fixed number of revisions. */
    private static final class Revisions implements Schedule {
        private final long count;
        private long lastRevision;

        Revisions(long count) {
            this.count = count;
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
    }
}

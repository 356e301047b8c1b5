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
public abstract class AutoCompactor extends Duty {

    private static final Logger LOG = LoggerFactory.getLogger(AutoCompactor.class);
    private static final long INTERVAL_NANOS_MAX = TimeUnit.HOURS.toNanos(1);
    private static final long REVISIONS_STEP_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final int STEPS = 10;
    /** A shorter step would amount to busy polling, as it does in etcd. */
    private static final long STEP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    /** Maximum samples kept: 11 years of 6-minute steps. */
    private static final int NOTES_MAX = 1_000_000;

    final long stepNanos;
    // Of the last compaction that succeeded.
    long lastNanos;
    long lastRevision;

    // The mode's name in log lines, and the name and value of their retention field.
    private final String mode;
    private final String keptField;
    private final Object kept;

    private AutoCompactor(LocalMember member, long stepNanos, String mode, String keptField, Object kept) {
        super("auto-compactor", member, stepNanos);
        this.stepNanos = stepNanos;
        this.mode = mode;
        this.keptField = keptField;
        this.kept = kept;
        this.lastNanos = member.clock().nanoTime();
    }

    /** The core agent for a policy; none if it is {@link CompactionPolicy.Off}. */
    public static Optional<Agent> duty(LocalMember member, CompactionPolicy policy) {
        return switch (policy) {
            case CompactionPolicy.Off() -> Optional.empty();
            case CompactionPolicy.Periodic(long nanos) -> Optional.of(new Periods(member, nanos));
            case CompactionPolicy.Revisions(long count) -> Optional.of(new Revisions(member, count));
        };
    }

    /** The revision to compact now; 0 for none. */
    abstract long due(long nowNanos);

    /** Called when a wait begins. A follower takes samples too, so that it can go on as the next leader. */
    void sample() {}

    @Override
    protected void round() {
        long began = member.clock().nanoTime();
        long revision = leads() ? due(began) : 0;
        if (revision == 0) {
            sample();
            return;
        }
        line(LOG.atInfo(), revision).log("starting auto " + mode + " compaction");
        Consumer<Outcome> finished = await(outcome -> {
            finish(revision, began, outcome);
            sample();
            repeatIn(stepNanos);
        });
        propose(Kind.COMPACTION, new Compaction(revision, false).encoded(), finished);
    }

    private void finish(long revision, long beganNanos, Outcome outcome) {
        if (outcome instanceof Outcome.Refused(Refusal why) && why != Refusal.COMPACTED) {
            line(LOG.atWarn(), revision)
                    .addKeyValue("retry-interval", GoDuration.format(stepNanos))
                    .addKeyValue("error", why.text())
                    .log("failed auto " + mode + " compaction");
            return;
        }
        long now = member.clock().nanoTime();
        lastNanos = now;
        lastRevision = revision;
        line(LOG.atInfo(), revision)
                .addKeyValue("took", GoDuration.format(now - beganNanos))
                .log("completed auto " + mode + " compaction");
    }

    private LoggingEventBuilder line(LoggingEventBuilder level, long revision) {
        return level.addKeyValue("revision", revision).addKeyValue(keptField, kept);
    }

    /** Retains one period of history. */
    private static final class Periods extends AutoCompactor {
        private final long intervalNanos;
        private final int notesMax;
        private final ArrayDeque<Long> notes = new ArrayDeque<>();
        private long waitNanos;

        Periods(LocalMember member, long periodNanos) {
            super(member, stepOf(periodNanos), "periodic", "compact-period", GoDuration.format(periodNanos));
            this.intervalNanos = Math.min(periodNanos, INTERVAL_NANOS_MAX);
            this.notesMax = (int) Math.clamp(periodNanos / stepNanos + 1, 1L, NOTES_MAX);
            this.waitNanos = periodNanos;
            sample();
        }

        private static long stepOf(long periodNanos) {
            return Math.max(STEP_NANOS_MIN, Math.min(periodNanos, INTERVAL_NANOS_MAX) / STEPS);
        }

        @Override
        void sample() {
            notes.add(member.published().kv().revision());
            if (notes.size() > notesMax) notes.remove();
        }

        @Override
        long due(long nowNanos) {
            long oldest = notes.element();
            if (nowNanos - lastNanos < waitNanos || oldest == lastRevision) return 0;
            waitNanos = intervalNanos;
            return oldest;
        }
    }

    /** Retains a fixed number of revisions. */
    private static final class Revisions extends AutoCompactor {
        private final long count;

        Revisions(LocalMember member, long count) {
            super(member, REVISIONS_STEP_NANOS, "revision", "revision-compaction-retention", count);
            this.count = count;
        }

        @Override
        long due(long nowNanos) {
            long due = member.published().kv().revision() - count;
            return due <= 0 || due == lastRevision ? 0 : due;
        }
    }
}

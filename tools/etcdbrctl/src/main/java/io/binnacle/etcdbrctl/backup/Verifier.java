package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.etcdbrctl.restore.Verification;
import io.binnacle.etcdbrctl.schedule.Schedule;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores each new base, and on a schedule the newest state, in a scratch folder. One thread runs the step. */
final class Verifier implements Routine.Step {
    /** When bases come faster than they can be verified, or a store is taken over, only the newest are. */
    private static final int BACKLOG_MAX = 3;

    private final Context context;
    private final Wakeups wakeups;
    private final Audit audit;
    private final MemberPicker members;
    private @Nullable Instant chainVerified;

    Verifier(Context context, Wakeups wakeups, Audit audit) {
        this.context = context;
        this.wakeups = wakeups;
        this.audit = audit;
        this.members = new MemberPicker(context.source());
    }

    @Override
    public Instant run() throws IOException, InterruptedException {
        Schedule schedule = context.settings().verifications();
        Catalog catalog = audit.survey().catalog();
        Timeline timeline = catalog.current();
        if (timeline == null || timeline.bases().isEmpty()) return schedule.next(context.now());
        Instant last = chainVerified == null ? chainVerified(catalog, timeline) : chainVerified;
        chainVerified = last;
        Item newest = timeline.bases().getLast();
        List<Item> unverified = timeline.bases().reversed().stream()
                .limit(BACKLOG_MAX)
                .takeWhile(base -> catalog.verdict(base) == null)
                .toList();
        for (Item base : unverified.reversed()) {
            if (!catalog.missing(base)) requireSound(verify(new Target.Base(base.path()), base));
        }
        // A verification dated in the future was made with a wrong clock, and must not put off the next one.
        Instant due = last.isAfter(context.now()) ? Instant.EPOCH : schedule.next(last);
        if (context.now().isBefore(due)) return due;
        if (context.settings().takesDeltas()) recordHash();
        String failure = verify(new Target.Latest(), newest);
        Instant now = context.now();
        chainVerified = now;
        requireSound(failure);
        return schedule.next(now);
    }

    /** When deltas were last verified, as far as the journal tells. */
    private static Instant chainVerified(Catalog catalog, Timeline timeline) {
        for (Item base : timeline.bases().reversed()) {
            Fact.Verified verdict = catalog.verdict(base);
            if (verdict != null && verdict.revision() > base.last()) return verdict.time();
        }
        return timeline.origin().time();
    }

    /** Records the cluster's hash, and stores the changes up to it. */
    private void recordHash() throws IOException, InterruptedException {
        try (MemberConnection member = members.open()) {
            wakeups.hash()
                    .set(HashCrossCheck.take(context, member, member.head().revision())
                            .hash());
        }
        wakeups.flushes().await(Duration.ofNanos(context.source().snapshotNanos()));
    }

    /** Returns what is wrong, or nothing. Throws if it cannot tell. */
    private String verify(Target target, Item base) throws IOException, InterruptedException {
        String failure;
        try {
            Plan plan = context.archive().plan(target, base.timeline());
            Verification.Result verdict =
                    new Verification(context.archive(), context.scratch(), context::progress).replay(plan);
            if (Thread.interrupted()) throw new InterruptedException(); // a closed file may have looked like damage
            if (!verdict.sound() && replaced(base)) return "";
            context.archive().verified(plan, verdict.failure());
            if (verdict.sound()) context.report(new BackupEvent.Verified(verdict.revision()));
            failure = verdict.failure();
        } catch (Unrestorable e) {
            failure = replaced(base) ? "" : Log.describe(e);
        }
        audit.survey();
        return failure;
    }

    /** Whether someone else has verified a newer base meanwhile, and so may have pruned what was being read. */
    private boolean replaced(Item base) throws IOException {
        Fact.Verified last = context.archive().catalog().lastVerdict();
        return last != null
                && last.passed()
                && last.base().created().isAfter(base.name().created());
    }

    private static void requireSound(String failure) throws IOException {
        if (!failure.isEmpty()) throw new IOException(failure);
    }
}

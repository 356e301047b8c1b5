package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the bases that are scheduled, requested or otherwise due, beside the deltas. One thread runs the step. */
final class Bases implements Routine.Step {
    /** A base dated further ahead was written with a wrong clock, and must not put off the next one. */
    private static final Duration SKEW_MAX = Duration.ofHours(1);

    private final Context context;
    private final Wakeups wakeups;
    private final SessionRunner sessions;
    private final Audit audit;
    private final MemberPicker members;
    private final StoreWaiters ordinary;
    private final StoreWaiters finals;
    private volatile String requestReason = "";

    private long extraAllowedNanos;
    private boolean tookAny;
    private boolean outvoted;

    Bases(Context context, Wakeups wakeups, SessionRunner sessions, Audit audit) {
        this.context = context;
        this.wakeups = wakeups;
        this.sessions = sessions;
        this.audit = audit;
        this.members = new MemberPicker(context.source());
        this.ordinary = new StoreWaiters(context.scheduler(), wakeups.bases()::wake);
        this.finals = new StoreWaiters(context.scheduler(), wakeups.bases()::wake);
        this.extraAllowedNanos = context.nanoTime();
    }

    /** Has a base taken and waits for it; for any thread. */
    Item request(boolean isFinal, String reason, Duration most) throws IOException, InterruptedException {
        requestReason = reason;
        return Check.present((isFinal ? finals : ordinary).await(most));
    }

    /** Refuses the open requests and all to come; for any thread. */
    void refuseAll(String why) {
        ordinary.refuse(Long.MAX_VALUE, why);
        finals.refuse(Long.MAX_VALUE, why);
    }

    @Override
    public Instant run() throws IOException, InterruptedException {
        boolean isFinal = ordinary.open() == 0 && finals.open() != 0;
        StoreWaiters requests = isFinal ? finals : ordinary;
        long ticket = requests.open();
        if (ticket == 0) return takeIfDue();
        try {
            requests.stored(withMember(member -> takeRequested(member, requestReason, isFinal)));
            requests.serve(ticket);
            return Instant.EPOCH;
        } catch (IOException e) {
            requests.refuse(ticket, Log.describe(e));
            throw e;
        }
    }

    /** Whether the cluster's users and roles, as the deltas last told, are in no base; for any thread. */
    boolean oweUsers() throws IOException {
        Timeline current = context.archive().catalog().current();
        return current != null && Fact.Seen.oweUsers(current.seen());
    }

    /** A damaged member would send the same snapshot again, so the next one is paced like an extra one. */
    private Instant takeIfDue() throws IOException, InterruptedException {
        if (outvoted && extraAllowedNanos - context.nanoTime() > 0) {
            return context.now().plusNanos(extraAllowedNanos - context.nanoTime());
        }
        outvoted = false;
        try {
            return withMember(this::takeIfDue);
        } catch (HashCrossCheck.Outvoted e) {
            outvoted = true;
            pace();
            audit.survey();
            throw e;
        }
    }

    private void pace() {
        extraAllowedNanos =
                context.nanoTime() + context.settings().extraBaseInterval().toNanos();
    }

    /** The step of a single run that must leave a new base. */
    Instant takeNow() throws IOException, InterruptedException {
        return withMember(member -> takeRequested(member, "it was requested", false))
                .time();
    }

    @FunctionalInterface
    private interface Work<T> {
        /** Returns null if another writer was first, so that the cluster's timeline has to be found again. */
        @Nullable
        T with(MemberConnection member) throws IOException, InterruptedException;
    }

    private <T> T withMember(Work<T> work) throws IOException, InterruptedException {
        for (boolean first = true; ; first = false) {
            long began = context.nanoTime();
            try (MemberConnection member = members.open()) {
                T result = work.with(member);
                if (result != null) return result;
            } catch (IOException e) {
                members.failed();
                if (!(first && e instanceof HashCrossCheck.Outvoted && members.hasChoice())) throw e;
                context.failed(BackupEvent.Duty.BASE, e, began);
            }
            if (!first) throw new IOException("a new timeline began while the snapshot was being taken");
        }
    }

    private Relation relation(MemberConnection member) throws IOException, InterruptedException {
        boolean adopts = !context.settings().takesDeltas() && !tookAny; // otherwise a session does
        return ContinuityCheck.of(context, member, adopts).check("");
    }

    private @Nullable Item takeRequested(MemberConnection member, String reason, boolean isFinal)
            throws IOException, InterruptedException {
        Relation relation = relation(member);
        Tip tip = context.archive().tip();
        Item newest = tip == null ? null : tip.base();
        if (isFinal
                && tip != null
                && newest != null
                && newest.name().isFinal()
                && relation instanceof Relation.Continues
                && newest.last() == member.head().revision()
                && tip.authRevision() == member.authState()
                && audit.survey().health().restorable()) {
            return newest;
        }
        return take(member, relation, new BackupEvent.BaseNeeded(reason, false), isFinal);
    }

    private @Nullable Instant takeIfDue(MemberConnection member) throws IOException, InterruptedException {
        boolean takesDeltas = context.settings().takesDeltas();
        boolean attaching = takesDeltas && !sessions.settled();
        // Without deltas there is no session to find the cluster's timeline.
        Relation relation = takesDeltas ? null : relation(member);
        Tip tip = context.archive().tip();
        Item newest = tip == null ? null : tip.base();
        Instant now = context.now();
        Instant scheduled = scheduled(newest, now);
        boolean extra = now.isBefore(scheduled);
        BackupEvent.BaseNeeded need =
                extra ? extraNeed(member, Check.present(tip)) : new BackupEvent.BaseNeeded("it is due", false);
        Instant allowed = now.plusNanos(extraAllowedNanos - context.nanoTime());
        boolean waits = need == null || (extra && now.isBefore(allowed));
        Instant later = need != null && allowed.isBefore(scheduled) ? allowed : scheduled;
        if (waits && takesDeltas) return later;
        if (relation == null) relation = relation(member);
        if (waits && !relation.isNew()) {
            Item base = Check.present(newest);
            context.report(new BackupEvent.Fresh(base.last(), base.time()));
            return later;
        }
        if (attaching && !(relation instanceof Relation.Continues)) {
            return now.plus(context.settings().deltaPeriod()); // the session that is starting takes this base
        }
        if (need == null) need = ((Relation.Break) relation).need();
        if (take(member, relation, need, false) == null) return null;
        if (extra) pace();
        return context.settings().bases().next(context.now());
    }

    private Instant scheduled(@Nullable Item newest, Instant now) {
        if (newest == null || (newest.name().isFinal() && !tookAny)) return now;
        Instant created = newest.name().created();
        if (created.isAfter(newest.time().plus(SKEW_MAX))) created = newest.time(); // named to follow such a base
        return created.isAfter(now.plus(SKEW_MAX))
                ? now
                : context.settings().bases().next(created);
    }

    private BackupEvent.@Nullable BaseNeeded extraNeed(MemberConnection member, Tip tip) throws IOException {
        Audit.BadBase badBase = audit.badBase();
        if (badBase != null && badBase.base().equals(tip.base())) {
            return new BackupEvent.BaseNeeded(badBase.reason(), true);
        }
        if (member.authState() == tip.authRevision()) return null;
        String why = tip.authRevision() == 0 ? "the stored users and roles may be outdated" : "users or roles changed";
        return new BackupEvent.BaseNeeded(why, false);
    }

    private @Nullable Item take(
            MemberConnection member, Relation relation, BackupEvent.BaseNeeded need, boolean isFinal)
            throws IOException, InterruptedException {
        context.report(relation instanceof Relation.Break other && relation.isNew() ? other.need() : need);
        long clusterId = member.head().clusterId();
        List<MemberConnection.Voter> voters = member.voters();
        Instant asOf = context.now();
        try (Base base = new Base(context, member, relation, isFinal)) {
            base.crossCheck();
            Item item = base.store();
            if (item == null) return null;
            tookAny = true;
            wakeups.verifier().wake();
            if (!context.settings().takesDeltas()) {
                context.archive().at(item.name().branch()).recordMembers(clusterId, voters.size());
                context.report(new BackupEvent.Fresh(item.last(), asOf));
            }
            return item;
        }
    }
}

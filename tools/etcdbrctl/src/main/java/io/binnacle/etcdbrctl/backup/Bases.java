package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.cli.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Takes the bases that are scheduled, requested or otherwise due, beside the deltas. One thread runs the step. */
final class Bases implements Routine.Step {
    /** A base dated further ahead was written with a wrong clock, and must not put off the next one. */
    private static final Duration SKEW_MAX = Duration.ofHours(1);

    private final Context context;
    private final Signals signals;
    private final Follower follower;
    private final Members members;
    private final Requests ordinary;
    private final Requests finals;
    /** The base of the last chain that failed its verification. */
    private volatile String distrusted = "";

    private Instant extraAllowed = Instant.EPOCH;
    private boolean tookAny;

    Bases(Context context, Signals signals, Follower follower) {
        this.context = context;
        this.signals = signals;
        this.follower = follower;
        this.members = new Members(context.cluster());
        this.ordinary = new Requests(signals.bases()::ring);
        this.finals = new Requests(signals.bases()::ring);
    }

    Requests requests(boolean isFinal) {
        return isFinal ? finals : ordinary;
    }

    /** Asks for a new base if this is still the newest; for any thread. */
    void distrust(Item base) {
        distrusted = base.path();
        signals.bases().ring();
    }

    /** Whether any verification has failed. */
    boolean distrustsAny() {
        return !distrusted.isEmpty();
    }

    @Override
    public Instant run() throws IOException, InterruptedException {
        boolean isFinal = ordinary.open() == 0 && finals.open() != 0;
        Requests requests = requests(isFinal);
        long ticket = requests.open();
        try (Member member = members.open()) {
            if (!context.settings().takesDeltas() && !tookAny) context.archive().adopt();
            if (ticket == 0) return takeIfDue(member);
            requests.stored(Stored.of(takeRequested(member, isFinal)));
            requests.serve(ticket);
            return Instant.EPOCH;
        } catch (IOException e) {
            members.failed();
            requests.refuse(ticket, Log.describe(e));
            throw e;
        }
    }

    private Item takeRequested(Member member, boolean isFinal) throws IOException, InterruptedException {
        Tip tip = context.archive().tip();
        Standing standing = new Continuity(context, member).check(tip);
        Item newest = tip == null ? null : tip.base();
        if (isFinal
                && tip != null
                && newest != null
                && newest.name().isFinal()
                && standing instanceof Standing.Continues
                && newest.last() == member.head().getRevision()
                && tip.authRevision() == member.authState()) {
            return newest;
        }
        return take(member, standing, new BackupEvent.BaseNeeded("it was requested", false), isFinal);
    }

    private Instant takeIfDue(Member member) throws IOException, InterruptedException {
        boolean attaching = context.settings().takesDeltas() && !follower.settled();
        Tip tip = context.archive().tip();
        Instant now = Instant.now();
        Instant scheduled = scheduled(tip == null ? null : tip.base(), now);
        BackupEvent.BaseNeeded need = new BackupEvent.BaseNeeded("it is due", false);
        boolean extra = now.isBefore(scheduled);
        if (extra) {
            need = extraNeed(member, Check.present(tip));
            if (need == null) return scheduled;
            if (now.isBefore(extraAllowed)) return extraAllowed.isBefore(scheduled) ? extraAllowed : scheduled;
        }
        Standing standing = new Continuity(context, member).check(tip);
        if (attaching && !(standing instanceof Standing.Continues)) {
            return now.plus(context.settings().deltaPeriod()); // the follower takes this one
        }
        take(member, standing, need, false);
        if (extra) extraAllowed = Instant.now().plus(context.settings().extraBaseInterval());
        return context.settings().bases().next(Instant.now());
    }

    private Instant scheduled(@Nullable Item newest, Instant now) {
        if (newest == null || (newest.name().isFinal() && !tookAny)) return now;
        Instant created = newest.name().created();
        return created.isAfter(now.plus(SKEW_MAX))
                ? now
                : context.settings().bases().next(created);
    }

    private BackupEvent.@Nullable BaseNeeded extraNeed(Member member, Tip tip) throws IOException {
        if (Check.present(tip.base()).path().equals(distrusted)) {
            return new BackupEvent.BaseNeeded("the newest backup failed its verification", true);
        }
        if (member.authState() == tip.authRevision()) return null;
        String why = tip.authRevision() == 0 ? "the stored users and roles may be outdated" : "users or roles changed";
        return new BackupEvent.BaseNeeded(why, false);
    }

    private Item take(Member member, Standing standing, BackupEvent.BaseNeeded need, boolean isFinal)
            throws IOException, InterruptedException {
        context.report(
                standing instanceof Standing.Diverged other
                        ? new BackupEvent.BaseNeeded(other.reason(), other.unexpected())
                        : need);
        Instant asOf = Instant.now();
        try (Base base = new Base(context, member, standing, isFinal)) {
            base.askHash(member);
            Item item = base.store();
            if (item == null) throw new IOException("a new timeline began while the snapshot was being taken");
            tookAny = true;
            if (!context.settings().takesDeltas()) context.report(new BackupEvent.Fresh(item.last(), asOf));
            signals.verifier().ring();
            return item;
        }
    }
}

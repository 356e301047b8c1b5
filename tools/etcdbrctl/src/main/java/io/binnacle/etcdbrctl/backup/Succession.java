package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.catalog.Profile;
import io.binnacle.archive.catalog.Rival;
import io.binnacle.archive.journal.Tip;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Lets a restored cluster begin a timeline only once the newest one has ended. Nothing in a restore tells a recovery
 * from a drill; only the life of the original does.
 *
 * <ol>
 *   <li>The timeline has ended if the restored cluster responds where the last writer found the old one.
 *   <li>Otherwise the cluster is recorded as a {@link Rival}, with the old writer's last sign of life.
 *   <li>If another sign follows, both clusters live. The rival is a copy, and stays one when the original fails later.
 *   <li>If the next sign is overdue by half, the timeline has ended.
 * </ol>
 */
record Succession(Context context, MemberConnection member) {
    /** A writer that is being stopped may still store its last changes. */
    private static final Duration FAREWELL = Duration.ofSeconds(15);
    /** For writers that recorded no period. */
    private static final Duration USUAL_PERIOD = Duration.ofSeconds(20);
    /** A longer wait is a failure, so that someone hears of the missing backups. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private static final Duration PACE_MAX = Duration.ofDays(1);
    private static final Duration POLL = Duration.ofSeconds(2);

    /**
     * Returns once the timeline has ended or is no longer the newest, and throws if it has not.
     *
     * @param origin tells this cluster from others with its id
     */
    void awaitEnd(long timeline, String origin) throws IOException, InterruptedException {
        String name = Long.toHexString(member.head().clusterId()) + "-" + origin;
        Wakeups.Wakeup pause = new Wakeups.Wakeup(context.scheduler());
        for (boolean first = true; ; first = false) {
            Tip tip = context.archive().tip();
            if (tip == null || tip.timeline() != timeline) return;
            Profile profile = context.archive().profile();
            boolean replaced = context.followed().get() == timeline
                    || profile.place().equals(context.source().place());
            if (replaced || profile.accepted() > timeline) return;
            Instant now = context.now();
            Rival rival = enter(name, profile, tip, now);
            Instant end = end(rival, profile, tip);
            if (!now.isBefore(end)) {
                context.archive().adopt(); // etcd-backup-restore leaves objects, but no records
                Tip last = context.archive().tip();
                if (last == null || last.sign().equals(tip.sign())) return;
            }
            String waiting = "the cluster at " + member.url() + " was restored, but the cluster of timeline " + timeline
                    + " may still live. Backups begin at " + end + ", unless that one is backed up before. If it is"
                    + " gone, " + accept(timeline) + " to begin now";
            if (now.plus(WAIT_MAX).isBefore(end)) throw new IOException(waiting);
            if (first) context.report(new BackupEvent.Warning(waiting));
            pause.await(POLL.toNanos());
            member.head(); // a sign counts against this cluster only while it lives
        }
    }

    /** Records that the cluster waits, or throws if it is a copy. */
    private Rival enter(String name, Profile profile, Tip tip, Instant now) throws IOException {
        Rival known = profile.rival(name);
        long since = Math.min(now.getEpochSecond(), known == null ? Long.MAX_VALUE : known.sinceSeconds());
        boolean early = now.getEpochSecond() - since < FAREWELL.toSeconds();
        if (known != null
                && (known.refusedSeconds() != 0 || !(early || known.sign().equals(tip.sign())))) {
            recordRefusal(name, tip);
            throw new IOException("the cluster at " + member.url() + " is a copy: the cluster that "
                    + context.archive().location() + " holds was still backed up while this one ran. Give the copy"
                    + " another store or prefix. If it is to replace the original, " + accept(tip.timeline()));
        }
        Rival rival = Rival.waiting(name, since, tip);
        if (!rival.equals(known)) context.archive().configure(tip.timeline(), old -> old.withRival(rival));
        return rival;
    }

    /** Lets {@code status} and the owner's writer know of a second cluster. */
    void recordRefusal(String name, Tip tip) throws IOException {
        context.admitted().set(false);
        Rival first = Rival.waiting(name, context.now().getEpochSecond(), tip);
        context.archive()
                .configure(
                        tip.timeline(),
                        old -> old.withRival(Objects.requireNonNullElse(old.rival(name), first)
                                .refused(tip)));
    }

    /** A short period is waited out in full. A long one counts from the last sign, which trusts the other's clock. */
    private static Instant end(Rival rival, Profile profile, Tip tip) {
        Instant since = Instant.ofEpochSecond(rival.sinceSeconds());
        Duration period = profile.period().isZero() ? USUAL_PERIOD : profile.period();
        Duration pace = Collections.max(List.of(period, profile.interval()));
        return Collections.max(List.of(
                since.plus(least(patience(period), WAIT_MAX)),
                least(since, tip.time()).plus(patience(pace))));
    }

    private static Duration patience(Duration pace) {
        Duration betweenSigns = least(pace, PACE_MAX).plusNanos(Uploader.IDLE_RECORD_NANOS_MIN);
        return FAREWELL.plusSeconds(betweenSigns.toSeconds() * 3 / 2);
    }

    private static <T extends Comparable<T>> T least(T one, T other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    static String accept(long timeline) {
        return "run `etcdbrctl accept --timeline " + (timeline + 1) + "` on this store";
    }
}

package io.binnacle.etcdbrctl.backup;

import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link WatchSession} running, and starts it with a base if the store's history does not lead to the
 * cluster's.
 */
final class SessionRunner {
    /** Two writers take turns. One that never gets its turn cannot claim that the backup is fresh. */
    private static final int LOST_RACES_MAX = 20;

    private final Context context;
    private final Wakeups wakeups;
    private final MemberPicker members;
    private volatile @Nullable WatchSession session;
    private volatile boolean stopping;
    // Owned by the thread that runs it.
    private BackupEvent.Duty duty = BackupEvent.Duty.WATCH;
    private int failures;
    private int lostRaces;
    private boolean adopted;
    private String jump = "";

    SessionRunner(Context context, Wakeups wakeups) {
        this.context = context;
        this.wakeups = wakeups;
        this.members = new MemberPicker(context.source());
    }

    void run() throws InterruptedException {
        while (!stopping && !Thread.interrupted()) {
            long began = context.nanoTime();
            try {
                attach();
                if (++lostRaces > LOST_RACES_MAX) throw new IOException("another writer is always ahead of this one");
            } catch (IOException e) {
                if (e instanceof Capture.Jump) jump = Log.describe(e);
                boolean needsBase = e instanceof WatchFeed.Compacted || e instanceof Capture.Jump;
                if (++failures == 1 && needsBase) continue; // the next attempt says so
                boolean outvoted = e instanceof HashCrossCheck.Outvoted;
                context.failed(outvoted ? BackupEvent.Duty.BASE : duty, e, began);
                members.failed();
                if (failures == 1 && outvoted && members.hasChoice()) continue;
                wakeups.flushes().refuse(wakeups.flushes().open(), Log.describe(e));
                adopted = false;
                if (!stopping) {
                    wakeups.retry().await(context.settings().backoff().nanos(failures));
                }
            }
        }
    }

    /** Whether a session runs; for any thread. */
    boolean attached() {
        return session != null;
    }

    /** Whether a session runs and has caught up, so that it needs no base of its own; for any thread. */
    boolean settled() {
        WatchSession running = session;
        return running != null && running.caughtUp();
    }

    /** Makes {@link #run} return once what has arrived is stored; for any thread. Returns whether a session ran. */
    boolean stop() {
        stopping = true;
        WatchSession running = session;
        if (running != null) running.end(null);
        return running != null;
    }

    private void attach() throws IOException, InterruptedException {
        duty = BackupEvent.Duty.WATCH;
        try (MemberConnection member = members.open()) {
            if (!adopted) duty = BackupEvent.Duty.DELTA;
            ContinuityCheck check = ContinuityCheck.of(context, member, !adopted);
            adopted = true;
            duty = BackupEvent.Duty.WATCH;
            Relation relation = check.check(jump);
            jump = "";
            follow(member, relation);
        }
    }

    private Base fetchBase(MemberConnection member, Relation.Break relation) throws IOException, InterruptedException {
        duty = BackupEvent.Duty.BASE;
        context.report(relation.need());
        Base base = new Base(context, member, relation, false);
        duty = BackupEvent.Duty.WATCH;
        return base;
    }

    private void follow(MemberConnection member, Relation relation) throws IOException, InterruptedException {
        MemberConnection.Head head = member.head(); // a base that is fetched later holds this revision
        long revision = relation instanceof Relation.Continues from ? from.revision() : head.revision();
        Uploader uploader = new Uploader(context, wakeups, relation, head.clusterId());
        WatchSession next = new WatchSession(context, wakeups, member, uploader, revision);
        try {
            next.run(() -> {
                Base base = relation instanceof Relation.Break broken ? fetchBase(member, broken) : null;
                session = next;
                return base;
            });
        } finally {
            session = null;
            if (next.caughtUp()) {
                failures = 0;
                lostRaces = 0;
            }
        }
    }
}

package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Check;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.RawText;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.RestoredTerm;
import io.binnacle.restore.Rewrite;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.restore.RestoreProgress;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Restores a moment into data directories. Old data stays where it is until the new data is complete and durable. */
public final class Restore {
    /**
     * The outcome of a restore.
     *
     * @param plan the objects that were read
     * @param revision the revision that came back
     * @param time when the backup saw it, at the latest
     * @param bump how far it was raised
     * @param late whether it joins a cluster that may have served, whose other members must not get that bump again
     * @param written the new database
     * @param cluster the new cluster
     * @param quarantines where old data was moved
     */
    public record Result(
            Plan plan,
            long revision,
            Instant time,
            long bump,
            boolean late,
            Rewrite.Result written,
            InitialCluster cluster,
            List<Path> quarantines) {
        /** Unsigned. */
        public long clusterId() {
            return cluster.clusterId();
        }

        /** The revision that the members start at. */
        public long startRevision() {
            return written.facts().revision();
        }
    }

    private static final long ETCD_QUOTA_BYTES = 2L << 30;
    private static final double QUOTA_SHARE_MAX = 0.8;
    private static final String ROOM = "beside the old data, which is untouched, a restore needs room for the full"
            + " snapshot with its changes, the new database and 64 MB of log; make room, then run it again";

    private final Archive archive;
    private final RestoreSettings settings;
    private final FoundingMembers founders;
    private final boolean recorded;
    private final RestoreProgress progress;
    private final Consumer<String> warnings;

    /** Prepares the restore of the member that the settings name. */
    public Restore(Archive archive, RestoreSettings settings, RestoreProgress progress, Consumer<String> warnings) {
        this(archive, FoundingMembers.one(settings), true, progress, warnings);
    }

    /** A restore that is not {@code recorded} is a rehearsal: it leaves the store as it is, and spares the disk. */
    Restore(
            Archive archive,
            FoundingMembers founders,
            boolean recorded,
            RestoreProgress progress,
            Consumer<String> warnings) {
        this.archive = archive;
        this.settings = founders.settings();
        this.founders = founders;
        this.recorded = recorded;
        this.progress = progress;
        this.warnings = warnings;
    }

    /** Restores the newest state. Returns nothing, and changes nothing, if the store holds no backup at all. */
    public Optional<Result> latest() throws IOException {
        try {
            return Optional.of(to(RestorePoint.LATEST));
        } catch (Unrestorable e) {
            if (e.empty()) return Optional.empty();
            throw e;
        }
    }

    Result to(RestorePoint moment) throws IOException {
        Catalog catalog = archive.catalog(); // now, since the last steps must not need the store
        Plan target = moment.planTarget(archive, catalog);
        Timeline main = catalog.tree().main().head();
        if (moment.timeline() == 0
                && main != null
                && !catalog.own().equals(catalog.tree().main())) {
            warnings.accept("restoring this member's own "
                    + Check.present(catalog.current()).describe() + ", and not " + main.describe()
                    + "; for that one, run etcdbrctl restore --timeline " + main.id());
        }
        founders.check();
        DataDirectory home = new DataDirectory(settings.dataDir(), settings.walDir());
        List<Closeable> claims = new ArrayList<>();
        try {
            claims.add(home.claim());
            SortedMap<String, DataDirectory> members = new TreeMap<>();
            Path database;
            Result staged;
            long term;
            try (Replayed past = replayer(replayDirectory(home)).reach(moment, target)) {
                InitialCluster cluster = founders.cluster(past.database());
                members.putAll(founders.all() ? directories(cluster) : Map.of(settings.name(), home));
                long replaced = 0;
                for (DataDirectory directory : members.values()) {
                    if (founders.all()) claims.add(directory.claim());
                    replaced = Math.max(replaced, directory.revision());
                }
                database = members.firstEntry().getValue().stageDatabase();
                staged = write(past, catalog, cluster, replaced, database);
                term = term(past.database().appliedTerm(), catalog);
            }
            founders.checkSame(staged.clusterId());
            stage(staged, term, members, database);
            claim(catalog.tree(), staged);
            Result restored = install(staged, members);
            new SystemDisk().deleteTree(replayDirectory(home));
            new SystemDisk().deleteTree(home.work());
            progress.begin(RestoreProgress.Phase.DONE, 0, restored.revision());
            return restored;
        } catch (IOException e) {
            progress.begin(RestoreProgress.Phase.FAILED, 0, target.revision());
            if (!Log.describe(e).contains("No space left on device")) throw e;
            throw new IOException(Log.describe(e) + ": " + ROOM, e);
        } finally {
            for (Closeable claim : claims) claim.close();
        }
    }

    /**
     * The term for the restored members. The times in the store stand for the terms that earlier recoveries and
     * restores chose, in case their clocks were ahead of this one.
     */
    private static long term(long ofBase, Catalog catalog) {
        long known = ofBase;
        for (Timeline timeline : catalog.timelines()) {
            known = Math.max(known, timeline.origin().time().toEpochMilli());
        }
        for (Fact.Restored earlier : catalog.restores()) known = RestoredTerm.after(known, earlier.time());
        return RestoredTerm.after(known, Instant.now());
    }

    /** Several members may be given the same place to replay in, so each has its own directory there. */
    private Path replayDirectory(DataDirectory member) {
        Path given = settings.replayDir();
        if (given == null) return member.work().resolve("replay");
        return given.resolve(
                "replay-" + UUID.nameUUIDFromBytes(RawText.bytes(member.work().toString())));
    }

    PlanReplayer replayer(Path directory) {
        PlanReplayer.Mode mode =
                new PlanReplayer.Mode(settings.fetchers(), settings.skipHashCheck(), recorded, !recorded);
        return new PlanReplayer(archive, directory, mode, progress, warnings);
    }

    private SortedMap<String, DataDirectory> directories(InitialCluster cluster) {
        SortedMap<String, DataDirectory> members = new TreeMap<>();
        for (InitialCluster.Founder member : cluster.members()) {
            members.put(member.name(), new DataDirectory(settings.dataDir().resolve(member.name() + ".etcd")));
        }
        return members;
    }

    /**
     * Writes the database that every member of the cluster starts with. The catalog is that of the plan.
     *
     * @param replaced the revision of the data that it replaces, or 0
     */
    Result write(Replayed past, Catalog catalog, InitialCluster cluster, long replaced, Path database)
            throws IOException {
        RevisionBump bumps =
                new RevisionBump(archive.catalog(), past, cluster.members().size(), warnings);
        boolean mayJoin = settings.bump() instanceof RestoreSettings.Bump.PastAll && !founders.all();
        Fact.Restored open = bumps.unfinished().orElse(null);
        if (mayJoin && open != null && replaced < open.newRevision()) {
            // Only the id shows that the flags are the same, and that follows from what is written.
            long bump = open.newRevision() - past.revision();
            Result joined = write(past, catalog, cluster, bump, bumps.hasMajority(open), database);
            if (joined.clusterId() == open.clusterId()) {
                warnings.accept("this member joins the restore of " + open.time() + ", which starts at revision "
                        + open.newRevision() + "; to begin another, run this command again");
                return joined;
            }
        }
        return write(past, catalog, cluster, bumps.amount(settings.bump(), replaced), false, database);
    }

    private Result write(Replayed past, Catalog catalog, InitialCluster cluster, long bump, boolean late, Path database)
            throws IOException {
        Rewrite.Result written = rewrite(past, past.plan().compactRevision(), bump, cluster, database);
        if (written.facts().compactRevision() < past.revision() && crowdsQuota(past.plan(), written.facts())) {
            warnings.accept("with its history the database takes "
                    + HumanBytes.format(written.facts().sizeBytes())
                    + ", which is close to the quota or above it: compacting at revision " + past.revision());
            written = rewrite(past, past.revision(), bump, cluster, database);
        }
        if (settings.quotaBytes() > 0 && written.facts().sizeBytes() > settings.quotaBytes()) {
            warnings.accept("the keys alone exceed the quota: start the members with a larger --quota-backend-bytes");
        }
        if (written.guessedLeases() > 0) {
            warnings.accept("leases that get --default-lease-ttl, as the backup has no TTL for them: "
                    + written.guessedLeases());
        }
        return new Result(
                past.plan(),
                past.revision(),
                past.time(),
                bump,
                late,
                written,
                new InitialCluster(cluster.members(), clusterId(past.plan(), catalog, cluster, written)),
                List.of());
    }

    private long clusterId(Plan plan, Catalog catalog, InitialCluster cluster, Rewrite.Result written) {
        boolean several = cluster.members().size() > 1;
        // Members with different data would diverge in silence. With different cluster ids they refuse each other.
        long id = cluster.clusterId() ^ (several ? Integer.toUnsignedLong(written.fingerprint()) : 0);
        if (settings.claim() == RestoreSettings.Claim.NONE || plan.timeline() == 0) return id;
        return Check.present(catalog.timeline(plan.timeline()))
                .origin()
                .issueClusterId(several ? Long.hashCode(id) : new SecureRandom().nextInt());
    }

    private Rewrite.Result rewrite(
            Replayed past, long compactRevision, long bump, InitialCluster cluster, Path database) throws IOException {
        long bytes = past.database().facts().sizeBytes();
        progress.begin(RestoreProgress.Phase.WRITING, bytes, past.revision());
        LeasePolicy leases = settings.leases();
        Rewrite.Goal goal = new Rewrite.Goal(
                past.revision(), compactRevision > 0 ? compactRevision : -1, bump, past.leases(leases), leases.drop());
        Rewrite.Result written = Rewrite.write(past.database(), goal, cluster, database, progress::add);
        progress.add(bytes - progress.doneBytes());
        return written;
    }

    /** Deltas of etcd-backup-restore say nothing of compactions, so their history may never have fitted the quota. */
    private boolean crowdsQuota(Plan plan, DatabaseFacts facts) {
        if (settings.quotaBytes() > 0) return facts.sizeBytes() > QUOTA_SHARE_MAX * settings.quotaBytes();
        boolean compactionsUnknown = plan.deltas().stream().anyMatch(delta -> delta.sha256() == null);
        return compactionsUnknown && facts.sizeBytes() > QUOTA_SHARE_MAX * ETCD_QUOTA_BYTES;
    }

    private void claim(TimelineTree listed, Result staged) {
        Approvals approvals = new Approvals(archive);
        try {
            switch (settings.claim()) {
                case NONE, DESCENDS -> {}
                case SUCCEEDS -> approvals.succeed(listed, staged.plan().timeline(), staged.clusterId());
                case REPLACES -> approvals.acceptRestored(staged.clusterId());
            }
        } catch (IOException e) {
            warnings.accept("the store has not recorded that this cluster replaces its original: " + Log.describe(e)
                    + "; with write access, run: " + Ambiguity.accept(0, staged.clusterId()));
        }
    }

    private void stage(Result staged, long term, SortedMap<String, DataDirectory> members, Path database)
            throws IOException {
        progress.begin(
                RestoreProgress.Phase.INSTALLING, (members.size() - 1) * Files.size(database), staged.revision());
        for (Map.Entry<String, DataDirectory> member : members.entrySet()) {
            if (!member.getKey().equals(members.firstKey())) {
                member.getValue().stageCopy(database, progress::add);
            }
            member.getValue().stage(settings.once());
            member.getValue().stageLog(staged.cluster(), member.getKey(), term);
        }
        if (!recorded) return;
        try { // first, so that no member can hand out revisions that the next bump does not know of
            for (var _ : members.keySet()) archive.restored(staged.plan(), staged.startRevision(), staged.clusterId());
        } catch (IOException e) {
            warnings.accept(
                    "the restore is not recorded in the store, so the next restore may choose the same revisions: "
                            + Log.describe(e));
        }
    }

    private Result install(Result staged, SortedMap<String, DataDirectory> members) throws IOException {
        List<Path> quarantines = new ArrayList<>();
        for (DataDirectory directory : members.values()) {
            Path old = directory.install(Instant.now());
            if (old != null) quarantines.add(old);
        }
        return new Result(
                staged.plan(),
                staged.revision(),
                staged.time(),
                staged.bump(),
                staged.late(),
                staged.written(),
                staged.cluster(),
                quarantines);
    }
}

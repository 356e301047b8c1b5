package io.binnacle.etcdutl;

import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.raftpb.ConfChange;
import io.binnacle.api.raftpb.ConfState;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.Snapshot;
import io.binnacle.api.raftpb.SnapshotMetadata;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Invocation;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.Disk;
import io.binnacle.wal.MembershipDocument;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the files of a member that starts from an existing database. Its cluster is new, with new ids, and its log
 * starts with an entry adding each member. The steps and transactions follow etcd's, so that the resulting files match.
 */
final class RestoredMember {
    /** The {@code raftpb.EntryType} of a membership change. */
    private static final int CONF_CHANGE = 1;

    private static final int ADD_NODE = 0;
    private static final long TERM = 1;
    private static final Bytes SCHEDULED_COMPACTION = Bytes.utf8("scheduledCompactRev");

    private final Invocation call;
    private final Disk disk;
    private final UtlLog log;
    private final InitialCluster cluster;
    private final String name;

    RestoredMember(Invocation call, Disk disk, UtlLog log, InitialCluster cluster, String name) {
        this.call = call;
        this.disk = disk;
        this.log = log;
        this.cluster = cluster;
        this.name = name;
    }

    /** Removes the old members, bumps the revision if requested, and stores the new members. */
    void rewriteDatabase(Path db, long bump) throws CommandFailure, InterruptedException {
        log.info("Trimming membership information from the backend...");
        twice(db, (_, writer) -> {
            for (Bucket bucket : List.of(Bucket.MEMBERS, Bucket.MEMBERS_REMOVED)) {
                writer.deleteBucket(bucket.bucketName());
                writer.createBucket(bucket.bucketName());
            }
        });
        if (bump != 0) twice(db, (file, writer) -> bump(file, writer, bump));
        transaction(db, (_, writer) -> {
            for (InitialCluster.Founder member : cluster.members()) {
                Database.put(
                        writer, Bucket.MEMBERS, Bytes.utf8(Long.toHexString(member.id())), Bytes.utf8(member.json()));
                log.info(
                        "added member",
                        "cluster-id",
                        Long.toHexString(cluster.clusterId()),
                        "local-member-id",
                        "0",
                        "added-peer-id",
                        Long.toHexString(member.id()),
                        "added-peer-peer-urls",
                        member.peerUrls(),
                        "added-peer-is-learner",
                        false);
            }
        });
    }

    private void bump(BoltFile file, BoltWriter writer, long by) {
        long latest = 0;
        try (BoltSnapshot snapshot = file.snapshot()) {
            BoltBucket keys = snapshot.bucket(Bucket.KEY.bucketName());
            if (keys != null) {
                BoltCursor cursor = keys.cursor();
                latest = cursor.last() ? RevisionKey.main(cursor.key()) : 0;
            }
        }
        long next = latest + by;
        log.info("bumping latest revision", "latest-revision", latest, "bump-amount", by, "new-latest-revision", next);
        Database.put(writer, Bucket.KEY, RevisionKey.put(next, 0), Bytes.EMPTY);
        log.info("marking revision compacted", "revision", next);
        Database.put(writer, Bucket.META, SCHEDULED_COMPACTION, RevisionKey.put(next, 0));
    }

    /** Writes the log and snapshot file that record the addition of all members. */
    void writeLog(Path wal, Path snap) throws IOException {
        InitialCluster.Founder self = cluster.members().stream()
                .filter(m -> m.name().equals(name))
                .findFirst()
                .orElseThrow();
        Metadata metadata = Metadata.newBuilder()
                .setNodeID(self.id())
                .setClusterID(cluster.clusterId())
                .build();
        List<Entry> entries = new ArrayList<>();
        List<Long> voters = new ArrayList<>();
        List<MembershipDocument.Member> documented = new ArrayList<>();
        for (InitialCluster.Founder member : cluster.members()) {
            ConfChange change = new ConfChange(0, ADD_NODE, member.id(), Bytes.utf8(member.json()));
            entries.add(new Entry(CONF_CHANGE, true, TERM, entries.size() + 1L, change.encoded()));
            voters.add(member.id());
            documented.add(
                    new MembershipDocument.Member(member.id(), member.name(), member.peerUrls(), List.of(), false));
        }
        long last = entries.size();
        ConfState voting = new ConfState(voters, List.of(), List.of(), List.of(), false, false);
        try (Wal log = Wal.create(disk, wal, Bytes.of(metadata.toByteArray()), WalConfig.DEFAULT)) {
            log.append(new HardState(TERM, voters.getFirst(), last), entries);
            log.flush();
            Bytes document = MembershipDocument.of(documented, List.of(), null);
            new SnapFiles(disk, snap).write(new Snapshot(document, new SnapshotMetadata(voting, last, TERM)));
            log.snapshot(new WalSnapshot(last, TERM, voting));
        }
    }

    /** Sets the consistent index so that the database covers exactly the new log's entries. */
    void setIndex(Path db) throws CommandFailure, InterruptedException {
        transaction(db, (_, writer) -> {
            Database.put(
                    writer,
                    Bucket.META,
                    MetaKeys.CONSISTENT_INDEX,
                    MetaKeys.number(cluster.members().size()));
            Database.put(writer, Bucket.META, MetaKeys.TERM, MetaKeys.number(TERM));
        });
    }

    private interface Change {
        void apply(BoltFile file, BoltWriter writer);
    }

    /**
     * Commits the change and then an empty transaction, as etcd does here. The second commit only advances the
     * transaction id.
     */
    private void twice(Path db, Change change) throws CommandFailure, InterruptedException {
        transaction(db, change);
        transaction(db, (_, _) -> {});
    }

    private void transaction(Path db, Change change) throws CommandFailure, InterruptedException {
        try (BoltFile file = Database.open(call, db, db.toString(), false, log)) {
            BoltWriter writer = file.begin();
            try {
                change.apply(file, writer);
                writer.commit();
            } finally {
                writer.rollback();
            }
        }
    }
}

package io.binnacle.restore;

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
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.Disk;
import io.binnacle.mvcc.StoredKeys;
import io.binnacle.wal.MembershipDocument;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the files of a member that starts from an existing database. Its cluster is new, and its log
 * starts with an entry adding each member. The caller decides which steps share a transaction.
 */
public record RestoredMember(InitialCluster cluster) {
    /**
     * The term of those entries, whatever term the member is in. Members that are restored apart thus have the same
     * log, and no entry of theirs passes for a leader's.
     */
    public static final long FIRST_TERM = 1;

    /** The {@code raftpb.EntryType} of a membership change. */
    private static final int CONF_CHANGE = 1;

    private static final int ADD_NODE = 0;

    public static void removeMembers(BoltWriter writer) {
        for (Bucket bucket : List.of(Bucket.MEMBERS, Bucket.MEMBERS_REMOVED)) {
            writer.deleteBucket(bucket.bucketName());
            writer.createBucket(bucket.bucketName());
        }
    }

    /** Raises the store's revision with an empty record, and schedules a compaction there. */
    public static void bump(BoltWriter writer, long revision) {
        put(writer, Bucket.KEY, RevisionKey.put(revision, 0), Bytes.EMPTY);
        put(writer, Bucket.META, StoredKeys.SCHEDULED, RevisionKey.put(revision, 0));
    }

    public void addMembers(BoltWriter writer) {
        for (InitialCluster.Founder member : cluster.members()) {
            put(writer, Bucket.MEMBERS, Bytes.utf8(Long.toHexString(member.id())), Bytes.utf8(member.json()));
        }
        for (long id : cluster.removed()) {
            put(writer, Bucket.MEMBERS_REMOVED, Bytes.utf8(Long.toHexString(id)), Bytes.utf8("removed"));
        }
    }

    /**
     * Writes the named member's log and snapshot file, which record the addition of all members.
     *
     * @param term the member's current term, so any leader that it follows has at least this one
     */
    public void writeLog(Disk disk, String name, long term, Path wal, Path snap) throws IOException {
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
            entries.add(new Entry(CONF_CHANGE, true, FIRST_TERM, entries.size() + 1L, change.encoded()));
            voters.add(member.id());
            documented.add(
                    new MembershipDocument.Member(member.id(), member.name(), member.peerUrls(), List.of(), false));
        }
        long last = entries.size();
        ConfState voting = new ConfState(voters, List.of(), List.of(), List.of(), false, false);
        try (Wal log = Wal.create(disk, wal, Bytes.of(metadata.toByteArray()), WalConfig.DEFAULT)) {
            log.append(new HardState(term, voters.getFirst(), last), entries);
            log.flush();
            Bytes document = MembershipDocument.of(documented, cluster.removed(), null);
            new SnapFiles(disk, snap).write(new Snapshot(document, new SnapshotMetadata(voting, last, FIRST_TERM)));
            log.snapshot(new WalSnapshot(last, FIRST_TERM, voting));
        }
    }

    /** Sets the consistent index so that the database covers exactly the new log's entries. */
    public void setIndex(BoltWriter writer) {
        int entries = cluster.members().size();
        put(writer, Bucket.META, MetaKeys.CONSISTENT_INDEX, MetaKeys.number(entries));
        put(writer, Bucket.META, MetaKeys.TERM, MetaKeys.number(FIRST_TERM));
    }

    private static void put(BoltWriter writer, Bucket bucket, Bytes key, Bytes value) {
        writer.createBucket(bucket.bucketName());
        writer.put(bucket.bucketName(), key, value);
    }
}

package io.binnacle.etcdutl;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.io.Disk;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.RestoredMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Turns a copied database into a new member's. The transactions and log lines follow etcd's, so that the resulting
 * files differ only by their checksums.
 */
final class RestoreSteps {

    private final Invocation call;
    private final UtlLog log;
    private final Path db;
    private final InitialCluster cluster;

    RestoreSteps(Invocation call, UtlLog log, Path db, InitialCluster cluster) {
        this.call = call;
        this.log = log;
        this.db = db;
        this.cluster = cluster;
    }

    void run(Disk disk, Path wal, Path snap, long bump) throws IOException, CommandFailure, InterruptedException {
        RestoredMember member = new RestoredMember(cluster);
        log.info("Trimming membership information from the backend...");
        try (BoltFile file = Database.open(call, db, db.toString(), false, log)) {
            twice(file, RestoredMember::removeMembers);
            if (bump != 0) twice(file, writer -> bump(file, writer, bump));
            transaction(file, member::addMembers);
            cluster.members().forEach(this::logAdded);
            member.writeLog(disk, call.flags().string("name"), RestoredMember.FIRST_TERM, wal, snap);
            transaction(file, member::setIndex);
        }
    }

    private void logAdded(InitialCluster.Founder member) {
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
        log.info("marking revision compacted", "revision", next);
        RestoredMember.bump(writer, next);
    }

    /**
     * Commits the change and then an empty transaction, as etcd does here. The second commit only advances the
     * transaction id.
     */
    private static void twice(BoltFile file, Consumer<BoltWriter> change) {
        transaction(file, change);
        transaction(file, _ -> {});
    }

    private static void transaction(BoltFile file, Consumer<BoltWriter> change) {
        try (BoltWriter writer = file.begin()) {
            change.accept(writer);
            writer.commit();
        }
    }
}

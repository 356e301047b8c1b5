package io.binnacle.member.replication.snapshots;

import io.binnacle.backend.Backend;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.AuthStore;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.mvcc.CompactionEnd;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.StoredKeys;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated state held in one database; installing a received database creates a new replica. The apply agent
 * modifies it, and each component documents what other threads may do.
 */
public record Replica(MvccStore store, Leases leases, AuthStore auth, Alarms alarms, Membership membership) {

    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    /**
     * Loads the rest of the state from the database. The caller must have exclusive use of the backend. Activity is
     * recorded in {@code counts}, which carries over from one replica to the next.
     *
     * @param keys this database's keys, already loaded
     * @throws IOException if a record cannot be read
     */
    public static Replica restore(Backend backend, MemberSetup setup, StoredKeys keys, MemberCounts counts)
            throws IOException {
        // first, because restoring keys attaches them to leases
        Leases leases = Leases.restore(backend, leaseTtlSecondsMin(setup), counts);
        MvccConfig config = new MvccConfig(
                        setup.storage().compactionBatch(),
                        setup.storage().compactionPauseNanos(),
                        counts.store,
                        end -> log(end, backend))
                .with(keys.limits());
        MvccStore store = MvccStore.restore(backend, config, (key, lease) -> leases.attach(lease, key), keys);
        return new Replica(
                store,
                leases,
                AuthStore.restore(backend, setup.apply().tokenTtlNanos()),
                Alarms.restore(backend, counts),
                Membership.restore(backend));
    }

    private static void log(CompactionEnd end, Backend backend) {
        long size = backend.sizeBytes();
        long used = backend.sizeInUseBytes();
        LOG.atInfo()
                .addKeyValue("compact-revision", end.revision())
                .addKeyValue("took", GoDuration.format(end.nanos()))
                .addKeyValue("number-of-keys-compacted", end.deleted())
                .addKeyValue("hash", Integer.toUnsignedLong(end.hash()))
                .addKeyValue("current-db-size-bytes", size)
                .addKeyValue("current-db-size", HumanBytes.format(size))
                .addKeyValue("current-db-size-in-use-bytes", used)
                .addKeyValue("current-db-size-in-use", HumanBytes.format(used))
                .log("finished scheduled compaction");
        if (!end.hashKept()) return;
        LOG.atInfo()
                .addKeyValue("hash", Integer.toUnsignedLong(end.hash()))
                .addKeyValue("revision", end.revision())
                .addKeyValue("compact-revision", end.previousRevision())
                .log("storing new hash");
    }

    private static long leaseTtlSecondsMin(MemberSetup setup) {
        long nanos = setup.timing().electionNanos() * 3 / 2;
        return (nanos + TimeUnit.SECONDS.toNanos(1) - 1) / TimeUnit.SECONDS.toNanos(1);
    }
}

package io.binnacle.member.replication.snapshots;

import io.binnacle.backend.Backend;
import io.binnacle.base.text.LongWork;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.health.Reopening;
import io.binnacle.mvcc.StoredKeys;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the key index of a database, and logs its progress if that takes long. */
public final class IndexLoad {
    private static final Logger LOG = LoggerFactory.getLogger(IndexLoad.class);

    private IndexLoad() {}

    /**
     * Builds the index within a claim, which grows with it.
     *
     * @throws Reopening if it does not fit. Only a member that has closed has room for it
     * @throws CancellationException if the claim is no longer wanted
     */
    public static StoredKeys read(Backend backend, MemberWorld world, IndexRoom.Claim claim) {
        LongWork work = new LongWork(
                world.clock()::nanoTime,
                text -> LOG.atInfo().addKeyValue("progress", text).log("still loading the database"));
        return StoredKeys.read(backend, world.readAhead(), world.limits().store(), (recordBytes, heapBytes) -> {
            work.reached(recordBytes, backend.sizeBytes());
            claim.resize(heapBytes);
        });
    }
}

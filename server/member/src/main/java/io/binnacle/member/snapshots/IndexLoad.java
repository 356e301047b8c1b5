package io.binnacle.member.snapshots;

import io.binnacle.backend.Backend;
import io.binnacle.base.text.LongWork;
import io.binnacle.member.setup.MemberWorld;
import io.binnacle.mvcc.StoredKeys;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the key index of a database, and logs its progress if that takes long. */
public final class IndexLoad {
    private static final Logger LOG = LoggerFactory.getLogger(IndexLoad.class);

    private IndexLoad() {}

    /** Tells {@code grown} again and again how much heap the keys take. It may throw to end the read. */
    public static StoredKeys read(Backend backend, MemberWorld world, LongConsumer grown) {
        LongWork work = new LongWork(
                world.clock()::nanoTime,
                text -> LOG.atInfo().addKeyValue("progress", text).log("still loading the database"));
        return StoredKeys.read(backend, world.readAhead(), world.limits().store(), (recordBytes, heapBytes) -> {
            work.reached(recordBytes, backend.sizeBytes());
            grown.accept(heapBytes);
        });
    }
}

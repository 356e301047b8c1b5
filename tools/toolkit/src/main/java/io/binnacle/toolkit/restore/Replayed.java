package io.binnacle.toolkit.restore;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.restore.Database;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.OrderedPairs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * A local database that holds a moment. It may also hold later revisions.
 *
 * @param plan the objects it came from
 * @param revision the moment's revision
 * @param time when the backup saw that revision, at the latest
 * @param database owned by this record
 */
public record Replayed(Plan plan, long revision, Instant time, Database database) implements Closeable {
    public LeaseChanges leases(LeasePolicy policy) {
        Plan.Leases known = plan.leases();
        return new LeaseChanges(
                known.granted(), known.ended(), known.complete(), known.ttls(), policy.defaultTtlSeconds());
    }

    /** The TTL in seconds that a lease was granted with, if the backup records it. */
    public OptionalLong leaseTtl(long id) throws IOException {
        return leases(new LeasePolicy(false, 0)).ttl(id, database);
    }

    public OrderedPairs pairs(KeySelection keys, Path scratch) throws IOException {
        return database.pairs(revision, keys::contains, scratch);
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}

package io.binnacle.restore;

import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What became of leases between a snapshot and the restored revision, as far as it is known. A lease that holds a key
 * is restored whatever this says.
 *
 * @param granted TTLs in seconds, by lease id
 * @param ended the leases that did not exist at the restored revision
 * @param complete whether {@code granted} replaces the snapshot's leases
 * @param ttls the TTLs of other leases that were seen at some time
 * @param defaultTtlSeconds for a lease that is known only from its keys
 */
public record LeaseChanges(
        Map<Long, Long> granted, Set<Long> ended, boolean complete, Map<Long, Long> ttls, long defaultTtlSeconds) {
    /** The TTL in seconds that a lease was granted with, if these changes or the snapshot know it. */
    public OptionalLong ttl(long id, Database snapshot) throws IOException {
        Long seconds = granted.get(id);
        if (seconds != null) return OptionalLong.of(seconds);
        OptionalLong stored = snapshot.leaseTtl(id);
        Long seen = ttls.get(id);
        return stored.isPresent() || seen == null ? stored : OptionalLong.of(seen);
    }
}

package io.binnacle.archive.journal;

import io.binnacle.base.Bytes;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a writer learnt about the cluster that a watch does not tell.
 *
 * @param granted the TTL in seconds of each new lease
 * @param ended the leases that are gone
 * @param allLeases whether {@code granted} lists every live lease
 * @param compactRevision 0 if unknown
 * @param authRevision the revision of users and roles; 0 if it is unknown or was told before
 * @param hash the cluster's hash, if it was asked for
 * @param digest of the last revision's events, by which a writer recognizes the history; may be empty
 */
public record Observation(
        Map<Long, Long> granted,
        Set<Long> ended,
        boolean allLeases,
        long compactRevision,
        long authRevision,
        @Nullable LiveHash hash,
        Bytes digest) {

    public static final Observation NONE = new Observation(Map.of(), Set.of(), false, 0, 0, null, Bytes.EMPTY);

    public Observation {
        granted = Map.copyOf(granted);
        ended = Set.copyOf(ended);
    }
}

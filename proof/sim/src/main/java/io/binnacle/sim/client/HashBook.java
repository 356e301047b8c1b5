package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.Map;

/** The hashes reported by members. Hashes for the same revision and compact revision must be equal. */
public final class HashBook {

    private record Place(long revision, long compactRevision) {}

    private record Given(int hash, int host) {}

    private final Map<Place, Given> known = new HashMap<>();
    private int compared;

    /** Compares a host's hash with those from other hosts. */
    public void add(int host, HashKVResponse response) {
        Place place = new Place(response.getHashRevision(), response.getCompactRevision());
        Given before = known.putIfAbsent(place, new Given(response.getHash(), host));
        if (before == null) return;
        if (before.host() != host) compared++;
        if (before.hash() == response.getHash()) return;
        throw new Violation(
                "convergence",
                "hash " + response.getHash() + " of host " + host + " and " + before.hash() + " of host "
                        + before.host() + " at revision " + place.revision() + " above compaction "
                        + place.compactRevision());
    }

    /** How many times hashes from two different hosts were compared. */
    public int compared() {
        return compared;
    }
}

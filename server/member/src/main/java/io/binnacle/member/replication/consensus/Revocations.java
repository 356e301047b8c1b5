package io.binnacle.member.replication.consensus;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.raft.Entry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The leases whose revocation a leader has logged and not yet applied. A follower may apply it first, and tell its
 * client. Only the consensus agent updates it; any thread may ask.
 */
public final class Revocations {

    /** Bounded by the entries that wait for apply. */
    private final Map<Long, Long> indexByLease = new ConcurrentHashMap<>();

    void logged(List<Entry> entries) {
        for (Entry entry : entries) {
            Bytes data = entry.data();
            if (data != null && !entry.changesMembership()) note(entry.index(), data);
        }
    }

    private void note(long index, Bytes data) {
        try {
            RaftRequest request = RaftRequest.decode(data);
            if (request.kind() != RaftRequest.Kind.LEASE_REVOKE) return;
            indexByLease.put(
                    LeaseRevokeRequest.parseFrom(request.request().asByteBuffer())
                            .getID(),
                    index);
        } catch (ProtoFormatException | InvalidProtocolBufferException malformed) {
            return; // it revokes nothing, and apply reports it
        }
    }

    void applied(long index) {
        indexByLease.values().removeIf(logged -> logged <= index);
    }

    public boolean has(long lease) {
        return indexByLease.containsKey(lease);
    }
}

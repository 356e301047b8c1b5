package io.binnacle.toolkit.restore;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.archive.format.Change;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened to some keys after the newest backup, by the running cluster's own history.
 *
 * @param changes in order, and not dated; empty if there is a fault
 * @param rest the other keys of the requests that deleted some of them
 * @param fault why they cannot be had, or empty
 */
public record LaterChanges(List<Change> changes, Remainder rest, String fault) {
    private static final long HEAP_BYTES_MAX = 32 << 20;
    private static final int CHANGE_BYTES = 200;

    /**
     * Reads the changes after a revision. It watches all keys, since only then an event tells that the present is
     * reached: older members report progress before they have sent the past.
     */
    public static LaterChanges read(LiveCluster cluster, KeySelection keys, long after)
            throws LiveCluster.Failed, InterruptedException {
        long now = cluster.header(keys.range().from()).getRevision();
        if (now < after) return unknown("it is behind that backup");
        if (now == after) return new LaterChanges(List.of(), Remainder.none(), "");
        long nanos = cluster.cluster().callNanos();
        try (var watch = cluster.client().stream(Rpc.watch(), false, nanos, nanos)) {
            // A compaction at the first revision of a watch may have taken that revision's deletions.
            watch.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(KeyRanges.ZERO)
                            .setRangeEnd(KeyRanges.ZERO)
                            .setStartRevision(after))
                    .build());
            return collect(watch, keys, new Revisions(after + 1, now));
        } catch (RpcFailure failure) {
            return unknown(failure.description());
        }
    }

    private static LaterChanges collect(
            Client.Stream<WatchRequest, WatchResponse> watch, KeySelection keys, Revisions span)
            throws RpcFailure, InterruptedException {
        List<Change> changes = new ArrayList<>();
        Remainder rest = new Remainder(keys::contains);
        long heapBytes = 0;
        for (long reached = 0; reached < span.last(); ) {
            WatchResponse response = watch.next();
            if (response == null || response.getCanceled()) return unknown(reason(response));
            for (Event event : response.getEventsList()) {
                KeyValue pair = KeyValue.decode(Bytes.of(event.getKv().toByteArray()));
                reached = pair.modRevision();
                if (reached < span.first()) continue;
                boolean delete = event.getType() == Event.EventType.DELETE;
                if (delete) rest.add(reached, pair.key());
                if (!keys.contains(pair.key())) continue;
                changes.add(new Change(delete, pair, 0));
                heapBytes += CHANGE_BYTES + pair.key().length() + pair.value().length();
            }
            if (heapBytes > HEAP_BYTES_MAX) return unknown("they are too many");
        }
        return new LaterChanges(changes, rest, "");
    }

    private static String reason(@Nullable WatchResponse last) {
        if (last != null && last.getCompactRevision() > 0) return "they are compacted";
        return last == null || last.getCancelReason().isEmpty() ? "the member ended the watch" : last.getCancelReason();
    }

    private static LaterChanges unknown(String fault) {
        return new LaterChanges(List.of(), Remainder.none(), fault);
    }

    public boolean areKnown() {
        return fault.isEmpty();
    }
}

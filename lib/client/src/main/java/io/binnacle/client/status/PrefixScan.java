package io.binnacle.client.status;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.status.Space.Prefix;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Estimates what the prefixes hold without reading the store: a prefix's count of keys times the mean size of its first
 * few. It splits the largest prefix at the next slash for as long as its budget lasts. Keys that have no further slash
 * stay with their prefix. Not thread-safe.
 */
final class PrefixScan {
    private static final int SAMPLE_KEYS = 8;
    private static final int PAGE_KEYS = 64;
    private static final int READS_MAX = 600;
    /** A prefix with more branches is one kind of thing, such as a folder for each user, and stays whole. */
    private static final int BRANCHES_MAX = 128;
    /** As in {@code /registry/pods/}. */
    private static final int SEGMENTS_MAX = 2;

    private record Folder(ByteString prefix, int segments, long keys, long bytes) {}

    private final Client client;
    private final long nanos;
    private final long deadline;
    private int reads;

    private PrefixScan(Client client, long nanos) {
        this.client = client;
        this.nanos = nanos;
        this.deadline = System.nanoTime() + nanos / 2;
    }

    /**
     * The prefixes, largest first. It begins no read after half the given time.
     *
     * @param known those that a member has counted, which replace their estimates
     */
    static List<Prefix> of(Client client, long nanos, List<Prefix> known) throws RpcFailure {
        PrefixScan scan = new PrefixScan(client, nanos);
        List<Prefix> found = new ArrayList<>(known);
        Queue<Folder> open = new PriorityQueue<>(Comparator.comparingLong(folder -> -folder.bytes()));
        open.add(scan.measure(ByteString.EMPTY, 0));
        for (Folder folder; (folder = open.poll()) != null; ) {
            List<Folder> parts = folder.segments() < SEGMENTS_MAX ? scan.split(folder) : List.of();
            open.addAll(parts);
            String name = folder.prefix().toStringUtf8();
            if (!parts.isEmpty() || folder.keys() == 0) continue;
            if (known.stream().anyMatch(each -> each.name().equals(name))) continue;
            found.add(new Prefix(name, folder.keys(), folder.bytes(), 0, false));
        }
        found.sort(Comparator.comparingLong(Prefix::bytes).reversed());
        return found;
    }

    /** The branches of a folder, and its own keys as one that cannot be split; empty if it is to stay whole. */
    private List<Folder> split(Folder folder) throws RpcFailure {
        List<Folder> parts = new ArrayList<>();
        ByteString from = folder.prefix();
        long leafKeys = folder.keys();
        ByteString firstLeaf = null;
        for (boolean more = true; more; ) {
            if (spent() || parts.size() > BRANCHES_MAX) return List.of();
            RangeResponse page = read(from, KeyRanges.prefixEnd(folder.prefix()), PAGE_KEYS, true);
            more = page.getMore();
            for (int at = 0; at < page.getKvsCount(); at++) {
                ByteString key = page.getKvs(at).getKey();
                if (ByteString.unsignedLexicographicalComparator().compare(key, from) < 0) continue;
                ByteString branch = branch(folder.prefix(), key);
                if (branch.isEmpty()) {
                    if (firstLeaf == null) firstLeaf = key;
                    from = key.concat(KeyRanges.ZERO);
                } else {
                    if (spent()) return List.of();
                    parts.add(measure(branch, folder.segments() + 1));
                    leafKeys -= parts.getLast().keys();
                    from = KeyRanges.prefixEnd(branch);
                }
            }
            if (parts.isEmpty()) return List.of(); // a whole page without a branch
        }
        if (firstLeaf != null && leafKeys > 0) {
            long bytes = meanBytes(read(firstLeaf, ByteString.EMPTY, 1, false)) * leafKeys;
            parts.add(new Folder(folder.prefix(), SEGMENTS_MAX, leafKeys, bytes));
        }
        return Collections.unmodifiableList(parts);
    }

    private boolean spent() {
        return reads >= READS_MAX || System.nanoTime() - deadline > 0;
    }

    /** The key up to the end of its next segment; empty if there is no further slash. */
    private static ByteString branch(ByteString prefix, ByteString key) {
        for (int at = prefix.size() + 1; at < key.size(); at++) {
            if (key.byteAt(at) == '/') return key.substring(0, at + 1);
        }
        return ByteString.EMPTY;
    }

    private Folder measure(ByteString prefix, int segments) throws RpcFailure {
        RangeResponse sample = read(prefix, KeyRanges.prefixEnd(prefix), SAMPLE_KEYS, false);
        return new Folder(prefix, segments, sample.getCount(), meanBytes(sample) * sample.getCount());
    }

    private static long meanBytes(RangeResponse sample) {
        return (long) sample.getKvsList().stream()
                .mapToLong(pair -> pair.getKey().size() + pair.getValue().size())
                .average()
                .orElse(0);
    }

    private RangeResponse read(ByteString from, ByteString to, int limit, boolean keysOnly) throws RpcFailure {
        reads++;
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from.isEmpty() ? KeyRanges.ZERO : from)
                .setRangeEnd(to)
                .setLimit(limit)
                .setKeysOnly(keysOnly)
                .setSerializable(true)
                .build();
        return client.unary(Rpc.range(), request, nanos);
    }
}

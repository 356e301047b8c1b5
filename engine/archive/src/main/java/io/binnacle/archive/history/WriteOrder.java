package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Sorts writes so that the store never has an object without its owner, which the garbage collector would take for an
 * orphan. The order is by kind, and an object that names owners comes after them. Deletes come last, and writes of one
 * rank keep their order. The writes wait in a file; only the owners are in memory.
 */
public final class WriteOrder implements Closeable {
    private static final int OWNERS_MAX = 250_000;
    /** Further owners of one object are not looked at. */
    private static final int OWNERS_EACH_MAX = 16;
    /** Longer chains of owners are cut, and so are cycles. */
    private static final int DEPTH_MAX = 32;

    private static final int PLAIN = 1;
    /** The rank of an object whose owners are unknown: after all kinds that usually own others, but before pods. */
    private static final int MAYBE_OWNED = 4;

    private static final int DELETE = 100;
    private static final Map<String, Integer> RANKS = Map.ofEntries(
            Map.entry("namespaces", 0),
            Map.entry("apiextensions.k8s.io/customresourcedefinitions", 0),
            Map.entry("serviceaccounts", PLAIN),
            Map.entry("minions", PLAIN),
            Map.entry("services/specs", 2),
            Map.entry("deployments", 2),
            Map.entry("statefulsets", 2),
            Map.entry("daemonsets", 2),
            Map.entry("cronjobs", 2),
            Map.entry("controllers", 2),
            Map.entry("replicasets", 3),
            Map.entry("jobs", 3),
            Map.entry("pods", 5),
            Map.entry("events", 6));

    /** Receives writes. */
    @FunctionalInterface
    public interface Visitor {
        /** Takes a write as it was added. */
        void write(byte[] write) throws IOException;
    }

    /** An object's rank by its kind, and the hashes of its owners' ids. */
    private record Node(int rank, List<Long> owners) {}

    /** Looks at a spooled write's head, and says whether its bytes are wanted. */
    private interface Filter {
        boolean wants(long uid, Node node);
    }

    private final KubernetesPrefixes kubernetes;
    private final Path file;
    private final DataOutputStream spool;
    /** Everything that is named as an owner; null until it is found among the writes. */
    private final Map<Long, @Nullable Node> owners = new HashMap<>();

    private final Map<Long, Integer> ownerRanks = new HashMap<>();
    private long count;

    /** Takes the API server's prefix, ending in a slash, and a directory for the file. */
    public WriteOrder(KubernetesPrefixes kubernetes, Path scratch) throws IOException {
        this.kubernetes = kubernetes;
        file = Files.createTempFile(scratch, "writes-", "");
        spool = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
    }

    /** Adds a write, in any encoding, that gives a key this value, or deletes it if the value is null. */
    public void add(Bytes key, @Nullable Bytes value, byte[] write) throws IOException {
        KubernetesKey object = kubernetes.parse(key);
        ObjectMeta meta = object == null || value == null ? null : ObjectMeta.read(value);
        List<String> named = meta == null ? List.of() : meta.owners();
        named = named.subList(0, Math.min(named.size(), OWNERS_EACH_MAX));
        spool.writeLong(meta == null || meta.uid().isEmpty() ? 0 : hash(meta.uid()));
        spool.writeByte(value == null ? DELETE : rankByKind(object, meta != null));
        spool.writeByte(named.size());
        for (String owner : named) {
            long uid = hash(owner);
            spool.writeLong(uid);
            owners.put(uid, null);
        }
        if (owners.size() > OWNERS_MAX) {
            throw new IOException("the objects name more than " + OWNERS_MAX + " owners: select fewer");
        }
        spool.writeInt(write.length);
        spool.write(write);
        count++;
    }

    private static int rankByKind(@Nullable KubernetesKey object, boolean readable) {
        if (object == null) return PLAIN;
        boolean custom = object.kind().contains(".");
        return RANKS.getOrDefault(object.kind(), readable || custom ? PLAIN : MAYBE_OWNED);
    }

    private static long hash(String uid) {
        return UUID.nameUUIDFromBytes(uid.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }

    /** Visits the writes in order. Nothing can be added afterwards. */
    public void forEach(Visitor visitor) throws IOException {
        spool.close();
        scan(visitor, (uid, node) -> {
            if (owners.containsKey(uid)) owners.put(uid, node);
            return false;
        });
        BitSet ranks = new BitSet();
        scan(visitor, (uid, node) -> {
            ranks.set(rank(uid, node, 0));
            return false;
        });
        for (int wanted : ranks.stream().toArray()) scan(visitor, (uid, node) -> rank(uid, node, 0) == wanted);
    }

    /** Ranks an object after all its owners. An owner's rank is cached, so every pass agrees even on a cycle. */
    private int rank(long uid, Node node, int depth) {
        boolean owns = node.equals(owners.get(uid));
        Integer known = owns ? ownerRanks.putIfAbsent(uid, node.rank) : null;
        if (known != null) return known;
        int rank = node.rank;
        for (long id : depth < DEPTH_MAX ? node.owners : List.<Long>of()) {
            Node owner = owners.get(id);
            rank = Math.max(rank, owner == null ? MAYBE_OWNED : rank(id, owner, depth + 1) + 1);
        }
        if (owns) ownerRanks.put(uid, rank);
        return rank;
    }

    private void scan(Visitor visitor, Filter filter) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (long left = count; left > 0; left--) {
                long uid = in.readLong();
                int rank = in.readByte();
                Long[] named = new Long[in.readByte()];
                for (int at = 0; at < named.length; at++) named[at] = in.readLong();
                int length = in.readInt();
                if (filter.wants(uid, new Node(rank, List.of(named)))) {
                    visitor.write(in.readNBytes(length));
                } else {
                    in.skipNBytes(length);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (spool) {
            Files.deleteIfExists(file);
        }
    }
}

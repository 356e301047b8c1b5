package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The CRC-32C of an entire store, as the Maintenance service reports it. For each bucket in name order, hashes the name
 * and then each key and value in order, except for data that may differ between consistent members. Runs in bounded
 * steps on a ready checkpoint. Not thread-safe.
 */
public final class StoreHash {

    private final Checkpoint source;
    private final List<Bytes> names;
    private final CRC32C sum = new CRC32C();
    private int bucket;
    private boolean bucketBegun;
    private Bytes next = Bytes.EMPTY;

    public StoreHash(Checkpoint source) {
        this.source = source;
        this.names = source.bucketNames();
    }

    /**
     * Hashes at most the given number of pairs.
     *
     * @return whether there is more to do
     */
    public boolean step(int pairsMax) {
        Check.that(pairsMax > 0, "pairsMax must be positive");
        int[] left = {pairsMax};
        while (bucket < names.size() && left[0] > 0) {
            Bytes name = names.get(bucket);
            if (!bucketBegun) take(name);
            bucketBegun = true;
            boolean isMeta = name.equals(Bucket.META.bucketName());
            source.pass(name, next, (key, value) -> {
                if (!(isMeta && isOwn(key))) {
                    take(key);
                    take(value);
                }
                if (--left[0] == 0) next = key.append((byte) 0); // the smallest key above this one
                return left[0] > 0;
            });
            if (left[0] > 0) {
                bucket++;
                bucketBegun = false;
                next = Bytes.EMPTY;
            }
        }
        return bucket < names.size();
    }

    /** The hash, once {@link #step} has nothing more to do. */
    public int value() {
        Check.that(bucket == names.size(), "the hash is not complete");
        return (int) sum.getValue();
    }

    private static boolean isOwn(Bytes metaKey) {
        return metaKey.equals(MetaKeys.CONSISTENT_INDEX)
                || metaKey.equals(MetaKeys.TERM)
                || metaKey.equals(MetaKeys.STORAGE_VERSION);
    }

    private void take(Bytes bytes) {
        sum.update(bytes.array(), bytes.offset(), bytes.length());
    }
}

package io.binnacle.etcdutl;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The version whose form a database has, as far as etcd changed that form: {@code X.Y}.
 *
 * @param major always 3 so far
 * @param minor what counts
 */
record StorageVersion(long major, long minor) implements Comparable<StorageVersion> {
    /** Key of bucket {@code meta}. */
    static final Bytes KEY = MetaKeys.STORAGE_VERSION;
    /** The last version that stored none. */
    static final StorageVersion UNSTORED = new StorageVersion(3, 5);
    /** The newest that is known. */
    static final StorageVersion NEWEST = new StorageVersion(3, 7);

    /** What a database says of itself; null if it does not even have a term. */
    static @Nullable StorageVersion of(BoltSnapshot snapshot) {
        BoltBucket meta = snapshot.bucket(Bucket.META.bucketName());
        if (meta == null) return null;
        Bytes stored = meta.get(KEY);
        if (stored != null) {
            String[] parts = stored.toUtf8().split("\\.", -1);
            if (parts.length >= 2 && parts[0].matches("[0-9]{1,4}") && parts[1].matches("[0-9]{1,4}")) {
                return new StorageVersion(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            }
        }
        return MetaKeys.number(meta.get(MetaKeys.TERM)) == 0 ? null : UNSTORED;
    }

    /** {@code X.Y}. */
    String shown() {
        return major + "." + minor;
    }

    /** {@code X.Y.0}, as it is stored. */
    String stored() {
        return shown() + ".0";
    }

    @Override
    public int compareTo(StorageVersion other) {
        return major != other.major ? Long.compare(major, other.major) : Long.compare(minor, other.minor);
    }
}

package io.binnacle.etcdutl;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * A database's format version, {@code X.Y}, to the extent that etcd has changed the format.
 *
 * @param major always 3 so far
 * @param minor the significant part
 */
record StorageVersion(long major, long minor) implements Comparable<StorageVersion> {

    /** The last version that did not store a storage version. */
    static final StorageVersion UNSTORED = new StorageVersion(3, 5);

    static final StorageVersion NEWEST = new StorageVersion(3, 7);

    /** Reads a database's version; null if the database does not even have a term. */
    static @Nullable StorageVersion of(BoltSnapshot snapshot) {
        BoltBucket meta = snapshot.bucket(Bucket.META.bucketName());
        if (meta == null) return null;
        Bytes stored = meta.get(MetaKeys.STORAGE_VERSION);
        StorageVersion version = stored == null ? null : parse(stored.toUtf8());
        if (version != null) return version;
        return MetaKeys.number(meta.get(MetaKeys.TERM)) == 0 ? null : UNSTORED;
    }

    /** Null unless the text begins with {@code X.Y}. */
    static @Nullable StorageVersion parse(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length < 2 || !parts[0].matches("[0-9]{1,4}") || !parts[1].matches("[0-9]{1,4}")) return null;
        return new StorageVersion(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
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

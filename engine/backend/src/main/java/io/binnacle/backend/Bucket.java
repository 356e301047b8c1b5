package io.binnacle.backend;

import io.binnacle.base.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The buckets of etcd's file. All are top level, and all but {@link #TEST} exist in every file. */
public enum Bucket {
    /** Revision key to encoded {@code mvccpb.KeyValue}. */
    KEY("key"),
    /** Consistent index, term, cluster configuration, compaction progress and storage version. */
    META("meta"),
    /** Lease id to encoded lease. */
    LEASE("lease"),
    /** Encoded alarms as keys, with empty values. */
    ALARM("alarm"),
    /** Cluster version and any downgrade in progress. */
    CLUSTER("cluster"),
    /** Member id to its JSON. */
    MEMBERS("members"),
    /** Ids of removed members. */
    MEMBERS_REMOVED("members_removed"),
    /** Whether authentication is on, and its revision. */
    AUTH("auth"),
    /** User name to encoded user. */
    AUTH_USERS("authUsers"),
    /** Role name to encoded role. */
    AUTH_ROLES("authRoles"),
    /** For tests; created in the file on first write. */
    TEST("test");

    static final int COUNT = values().length;

    private static final List<Bucket> BY_NAME =
            Stream.of(values()).sorted(Comparator.comparing(Bucket::bucketName)).toList();

    @SuppressWarnings("ImmutableEnumChecker") // Bytes is immutable, but module base has no annotation for that
    private final Bytes bucketName;

    Bucket(String bucketName) {
        this.bucketName = Bytes.utf8(bucketName);
    }

    /** The name in the file. */
    public Bytes bucketName() {
        return bucketName;
    }

    /** This bucket's index in per-bucket arrays; less than {@link #COUNT}. */
    @SuppressWarnings("EnumOrdinal") // the arrays are in-memory only, so ordinals are never persisted
    int slot() {
        return ordinal();
    }

    /** All buckets sorted by their name in the file, which is the order used for hashing. */
    public static List<Bucket> byName() {
        return BY_NAME;
    }
}

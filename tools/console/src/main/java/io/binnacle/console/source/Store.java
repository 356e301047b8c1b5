package io.binnacle.console.source;

import io.binnacle.api.authpb.Permission;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Keys with their history since the last compaction. Thread-safe. */
public sealed interface Store extends Closeable permits ClusterStore, FileStore {
    /** The times of a lease. The remaining time is null in a file, where no time passes. */
    record Lease(long grantedSeconds, @Nullable Long remainingSeconds) {}

    /** Whether authentication is on, the roles of each user and the permissions of each role, but no passwords. */
    record Access(boolean enabled, Map<String, List<String>> users, Map<String, List<Permission>> roles) {
        /** The most users, and the most roles, that are read. */
        static final int NAMES_MAX = 2_000;
    }

    /** The size of a database file, and the part of it that is not known to be free. */
    record FileSize(long bytes, long inUseBytes) {}

    /** Null if the user may not ask. */
    @Nullable
    FileSize size() throws IOException;

    /** The oldest revision that can be read. */
    long oldest() throws IOException;

    long newest() throws IOException;

    /** The revisions that it holds. */
    default Span span() throws IOException {
        return new Span(oldest(), newest(), origin());
    }

    default Origin origin() {
        return this instanceof ClusterStore ? Origin.CLUSTER : Origin.SNAPSHOT;
    }

    /** The key at a revision, or null. Its mod revision, if that is not 0, spares a search. */
    @Nullable
    KeyValue get(Bytes key, long revision, long modRevision) throws IOException;

    /** The matching keys of a range at a revision, in order. */
    OrderedPairs pairs(long revision, KeyRange range, Predicate<Bytes> keys) throws IOException;

    /** Shows a survey enough pairs to learn the prefixes of a revision. */
    void survey(PrefixSurvey survey, long revision) throws IOException;

    /** The leases at the newest revision. */
    List<Long> leaseIds() throws IOException;

    /** Null if the store does not know the lease. */
    @Nullable
    Lease lease(long id) throws IOException;

    Set<Long> memberIds() throws IOException;

    Access access() throws IOException;
}

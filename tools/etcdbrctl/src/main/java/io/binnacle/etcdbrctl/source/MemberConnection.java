package io.binnacle.etcdbrctl.source;

import io.binnacle.archive.journal.LiveHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one process of one member. A restarted member may have another history, so {@link #head} fails once
 * the original connection has ended. Its success thus proves that all earlier responses came from the same process.
 * Thread-safe.
 */
public interface MemberConnection extends AutoCloseable {
    /** Who responded, and the revision that a quorum confirmed. The member has applied everything up to it. */
    record Head(long clusterId, long memberId, long revision) {}

    /** A member that has a vote, with the client URLs that it advertises. */
    record Voter(long id, List<String> urls) {}

    /** Receives a snapshot. */
    @FunctionalInterface
    interface Sink {
        /** Takes the next part. The state in the snapshot existed before the first call. */
        void write(ByteBuffer part, long remainingBytes) throws IOException;
    }

    String url();

    /** Reads linearizably. */
    Head head() throws IOException, InterruptedException;

    List<Voter> voters() throws IOException;

    /** Watches all keys from a revision on. */
    WatchFeed watch(long revision) throws IOException, InterruptedException;

    /** The compact revision, or 0. */
    long compactRevision() throws IOException, InterruptedException;

    /** A number that changes with users and roles, and when logins are turned on, which no revision reflects. */
    long authState() throws IOException;

    /** The ids of all leases, sorted. */
    long[] leases() throws IOException;

    /** The time to live that a lease was granted; 0 if it has ended. */
    long grantedSeconds(long lease) throws IOException;

    /** HashKV at a revision; null once a compaction has reached it, as the member may then repeat an older answer. */
    @Nullable
    LiveHash hash(long revision) throws IOException, InterruptedException;

    /** Copies a snapshot, which ends with its SHA-256. */
    void snapshot(Sink sink) throws IOException, InterruptedException;

    /** Also ends the calls of other threads. */
    @Override
    void close();
}

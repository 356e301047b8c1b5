package io.binnacle.wal;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when a log cannot be read or opened as requested. The message includes the file, the offset and etcd's error
 * text.
 */
public final class WalException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. */
    public enum Kind {
        CRC_MISMATCH,
        /** A segment ends mid-frame, or its last record is torn. Repairable in the last segment. */
        UNEXPECTED_END,
        /** The log ends before an entry it is known to have contained. No files were changed. */
        ENTRIES_MISSING,
        /** A frame does not contain a valid record, or a record is inconsistent with its type. */
        MALFORMED,
        UNKNOWN_RECORD,
        /** Entries are missing between two records. */
        GAP,
        /** Segments disagree about the log's owner. */
        METADATA_CONFLICT,
        /** The log has a snapshot at the requested index, but with a different term. */
        SNAPSHOT_MISMATCH,
        /** The log has no record of the requested snapshot. */
        SNAPSHOT_NOT_FOUND,
        /** No segment goes back to the requested index, or an intermediate segment is missing. */
        MISSING_SEGMENT,
        /** Another process has locked a segment. */
        LOCKED,
        /** The log to be created already exists. */
        EXISTS,
        /** An earlier write or sync failed, so no more writes are accepted. */
        FAILED
    }

    private final Kind kind;

    WalException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static WalException locked(Path file) {
        return new WalException(Kind.LOCKED, "lock " + file + ": held by another process");
    }

    public Kind kind() {
        return kind;
    }

    /** Whether the fault lies in what the files hold, so that another attempt would fail alike. */
    public boolean isDamage() {
        return kind != Kind.LOCKED && kind != Kind.EXISTS && kind != Kind.FAILED;
    }
}

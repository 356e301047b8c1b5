package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a bolt file cannot be opened, read or written. Unchecked, because no code below the agent that owns the
 * file can recover: the caller either stops or abandons the open.
 */
public final class BoltException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. */
    public enum Kind {
        /**
         * Neither meta page starts with bbolt's magic, or the file is too short to hold them: {@code invalid database}.
         */
        INVALID_DATABASE("invalid database"),
        /** The meta pages have a different format version: {@code version mismatch}. */
        VERSION_MISMATCH("version mismatch"),
        /** The meta pages are damaged: {@code checksum error}. */
        CHECKSUM_ERROR("checksum error"),
        /** A page violates the format or its checksum; the message identifies the page. */
        CORRUPT_PAGE("corrupt page"),
        /** The file is shorter than its meta page says. */
        TRUNCATED("truncated"),
        /** Another process has locked the file. */
        LOCKED("locked"),
        /** The disk failed. After a failed commit, every operation fails with this kind. */
        DISK_FAILED("disk failed"),
        CLOSED("closed");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** The text used in messages; the first three match bbolt's. */
        public String text() {
            return text;
        }
    }

    /** Enough for the name at the start of a record. */
    private static final int REMAINS_BYTES_MAX = 1024;

    private final Kind kind;
    private final transient List<Map.Entry<Bytes, Bytes>> remains = new ArrayList<>();

    BoltException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    static BoltException of(Kind kind) {
        return new BoltException(kind, kind.text(), null);
    }

    static BoltException corrupt(long page, String what) {
        return new BoltException(Kind.CORRUPT_PAGE, "page " + page + ": " + what, null);
    }

    static BoltException mismatch(Page page) {
        BoltException damage = corrupt(page.id, "does not match its checksum");
        int count = Math.min(page.count, page.memory.capacity() / Page.ELEMENT_BYTES - 1);
        for (int index = 0; page.leaf && index < count; index++) {
            try {
                damage.remains.add(Map.entry(
                        page.copy(page.keyAt(index), Math.min(page.keyLength(index), REMAINS_BYTES_MAX)),
                        page.copy(page.valueAt(index), Math.min(page.valueLength(index), REMAINS_BYTES_MAX))));
            } catch (BoltException illegible) {
                break; // what follows is probably no element either
            }
        }
        return damage;
    }

    static BoltException disk(String doing, Throwable cause) {
        return new BoltException(Kind.DISK_FAILED, doing + ": " + cause.getMessage(), cause);
    }

    public Kind kind() {
        return kind;
    }

    /**
     * The keys of a leaf that does not match its checksum, each with the start of its value. Any of these bytes may be
     * wrong, so they are only for telling an operator what was hit.
     */
    public List<Map.Entry<Bytes, Bytes>> remains() {
        return List.copyOf(remains);
    }
}

package io.binnacle.archive.history;

import io.binnacle.base.Bytes;

/**
 * The changes of one kind that one revision made. A revision is one request, or the end of one lease.
 *
 * @param origin for a graceful deletion, its first mark; otherwise {@code at}
 * @param group the namespace or kind that has all the keys, or else all keys
 * @param prefix what all the keys begin with
 */
public record ChangeBatch(
        ChangeLogEntry.Kind kind, RevisionTime origin, RevisionTime at, Burst.Group group, Bytes prefix, long count) {
    /** The deletion of some keys, whose names are no longer known. */
    public static ChangeBatch deletion(RevisionTime at, Bytes prefix, long count) {
        return new ChangeBatch(ChangeLogEntry.Kind.DELETED, at, at, Burst.Group.ALL, prefix, count);
    }

    /** With further changes of the same revision and kind. */
    ChangeBatch and(ChangeBatch more) {
        return new ChangeBatch(
                kind,
                more.origin.revision() < origin.revision() ? more.origin : origin,
                at,
                group.equals(more.group) ? group : Burst.Group.ALL,
                common(prefix, more.prefix),
                count + more.count);
    }

    /** What two keys begin with. It does not end within a character of UTF-8. */
    public static Bytes common(Bytes one, Bytes other) {
        int end = one.asByteBuffer().mismatch(other.asByteBuffer());
        if (end < 0 || end == one.length()) return one;
        while (end > 0 && (one.at(end) & 0xc0) == 0x80) end--;
        return one.slice(0, end);
    }
}

package io.binnacle.console.source;

import io.binnacle.base.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * What remains of a run of deletions once a journal has dropped them.
 *
 * @param folder the deepest that holds all the keys; empty if none does
 * @param sample the first of them
 * @param partial whether it may have begun before the journal did
 */
public record Deletion(long first, long last, Bytes folder, long count, List<Edit> sample, boolean partial) {
    /** Other clients' writes may come between the revisions of a run. */
    public static final int GAP_REVISIONS_MAX = 10;

    private static final int SAMPLE_MAX = 20;

    static Deletion of(Edit first, boolean partial) {
        return new Deletion(first.revision(), first.revision(), first.key(), 0, List.of(), partial).and(first);
    }

    Deletion and(Edit next) {
        List<Edit> kept = isLarge()
                ? sample
                : Stream.concat(sample.stream(), Stream.of(next)).toList();
        return new Deletion(first, last, folder, count, kept, partial).and(next.key(), next.revision(), 1);
    }

    /** With further keys that have a prefix, up to a revision. */
    public Deletion and(Bytes prefix, long revision, long keys) {
        int end = folder.asByteBuffer().mismatch(prefix.asByteBuffer());
        if (end < 0) end = folder.length();
        while (end > 0 && !Keys.isSeparator(folder, end - 1)) end--;
        return new Deletion(first, revision, folder.slice(0, end), count + keys, sample, partial);
    }

    /** Whether a deletion of a key or folder goes on with this run. */
    public boolean continuesWith(long revision, Bytes key) {
        Bytes top = Keys.child(key, 1);
        boolean related = folder.isEmpty() ? !Keys.isFolder(top, Bytes.EMPTY) : folder.startsWith(top);
        return revision == last || (related && revision - last <= GAP_REVISIONS_MAX);
    }

    boolean isLarge() {
        return count >= SAMPLE_MAX;
    }
}

package io.binnacle.console.source;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest changes of one history, without values: all of those after {@link #start}. Thread-safe. */
final class EditJournal {
    static final int EDITS_MAX = 100_000;

    private static final long HEAP_BYTES_MAX = 32 << 20;
    private static final int EDIT_BYTES = 200;
    private static final int DELETIONS_MAX = 1_000;

    /** A change without a time is shown with that of an earlier one, if that is this near. */
    private static final int UNDATED_MAX = 100;

    private final List<Edit> edits = new ArrayList<>();
    private final List<Deletion> deletions = new ArrayList<>();
    private long heapBytes;

    private long start;
    private long last;

    /** Forgets everything, and goes on after a revision. */
    synchronized void restart(long revision) {
        edits.clear();
        deletions.clear();
        heapBytes = 0;

        start = revision;
        last = revision;
    }

    synchronized void add(Edit edit) {
        if (edit.revision() <= start) {
            summarize(edit);
            return;
        }
        edits.add(edit);
        heapBytes += heapBytes(edit);
        if (edits.size() <= EDITS_MAX && heapBytes <= HEAP_BYTES_MAX) return;
        start = edits.get(edits.size() / 8).revision();
        List<Edit> dropped = edits.subList(0, indexAfter(start));
        for (Edit old : dropped) heapBytes -= heapBytes(old);
        dropped.forEach(this::summarize);
        dropped.clear();
    }

    private void summarize(Edit dropped) {
        if (dropped.after().exists()) return;
        if (!deletions.isEmpty() && deletions.getLast().revision() == dropped.revision()) {
            deletions.add(deletions.removeLast().and(dropped));
            return;
        }
        if (!deletions.isEmpty() && !deletions.getLast().isLarge()) deletions.removeLast();
        if (deletions.size() > DELETIONS_MAX) {
            deletions.remove(Collections.min(deletions, Comparator.comparingLong(Deletion::count)));
        }
        deletions.add(Deletion.of(dropped));
    }

    /** The largest deletions up to {@link #start}. */
    synchronized List<Deletion> deletions() {
        return deletions.stream().filter(Deletion::isLarge).toList();
    }

    private static long heapBytes(Edit edit) {
        return EDIT_BYTES + 2L * edit.key().length();
    }

    /** Notes that all changes up to a revision have been added. */
    synchronized void reached(long revision) {
        last = Math.max(last, revision);
    }

    synchronized long start() {
        return start;
    }

    /** The first revision whose changes it has; the largest number until it has begun. */
    synchronized long first() {
        return last == 0 ? Long.MAX_VALUE : start + 1;
    }

    synchronized long last() {
        return last;
    }

    /** The changes of these revisions, in order, even of one that is being added. */
    synchronized List<Edit> between(long first, long end) {
        return first > end ? List.of() : List.copyOf(edits.subList(indexAfter(first - 1), indexAfter(end)));
    }

    /** About when a revision was made, or null. Unless {@code nearby}, an earlier revision does not tell. */
    synchronized @Nullable Instant time(long revision, boolean nearby) {
        if (revision > last) return null;
        int end = indexAfter(revision);
        for (int at = end - 1; at >= Math.max(0, end - UNDATED_MAX); at--) {
            if (!nearby && edits.get(at).revision() < revision) break;
            Instant time = edits.get(at).time();
            if (time != null) return time;
        }
        return null;
    }

    private int indexAfter(long revision) {
        int low = 0;
        for (int high = edits.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (edits.get(middle).revision() <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}

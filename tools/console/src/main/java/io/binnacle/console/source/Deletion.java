package io.binnacle.console.source;

import io.binnacle.base.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * What remains of one revision's deletions once a journal has dropped them.
 *
 * @param folder the deepest that holds all the keys; empty if none does
 * @param sample the first of them
 */
public record Deletion(long revision, Bytes folder, long count, List<Edit> sample) {
    private static final int SAMPLE_MAX = 20;

    static Deletion of(Edit first) {
        return new Deletion(first.revision(), first.key(), 0, List.of()).and(first);
    }

    Deletion and(Edit next) {
        int end = folder.asByteBuffer().mismatch(next.key().asByteBuffer());
        if (end < 0) end = folder.length();
        while (end > 0 && folder.at(end - 1) != '/') end--;
        List<Edit> kept = isLarge()
                ? sample
                : Stream.concat(sample.stream(), Stream.of(next)).toList();
        return new Deletion(revision, folder.slice(0, end), count + 1, kept);
    }

    boolean isLarge() {
        return count >= SAMPLE_MAX;
    }
}

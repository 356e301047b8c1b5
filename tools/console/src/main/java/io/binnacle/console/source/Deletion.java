package io.binnacle.console.source;

import io.binnacle.archive.history.ChangeBatch;
import io.binnacle.base.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * What remains of a request that deleted keys once a journal has dropped them.
 *
 * @param prefix what all the keys begin with
 * @param sample the first of them
 */
public record Deletion(long revision, Bytes prefix, long count, List<Edit> sample) {
    private static final int SAMPLE_MAX = 20;

    public static Deletion of(Edit first) {
        return new Deletion(first.revision(), first.key(), 1, List.of(first));
    }

    public Deletion and(Edit next) {
        List<Edit> kept = isLarge()
                ? sample
                : Stream.concat(sample.stream(), Stream.of(next)).toList();
        return new Deletion(revision, ChangeBatch.common(prefix, next.key()), count + 1, kept);
    }

    boolean isLarge() {
        return count >= SAMPLE_MAX;
    }
}

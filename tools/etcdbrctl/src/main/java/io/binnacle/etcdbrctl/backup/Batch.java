package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.journal.Observation;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One step of the journal.
 *
 * @param delta whole revisions; null if the cluster was idle
 * @param revision the last revision that the backup has with this step
 * @param seen what is recorded beside the changes
 * @param mark null if the period has not ended
 */
record Batch(
        @Nullable DeltaWriter delta,
        long revision,
        Observation seen,
        @Nullable Mark mark) implements Closeable {
    long rawBytes() {
        return delta == null ? 0 : delta.rawBytes();
    }

    @Override
    public void close() throws IOException {
        if (delta != null) delta.close();
    }
}

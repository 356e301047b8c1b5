package io.binnacle.etcdbrctl.source;

import io.binnacle.archive.format.Change;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A watch on all keys. One thread reads; any may close it. */
public interface WatchFeed extends AutoCloseable {
    /** Changes, not yet dated. The last revision of a fragment may go on in the next response. */
    record Response(List<Change> changes, boolean fragment) {}

    /** The member no longer has the revisions that the watch needs. */
    final class Compacted extends IOException {
        private final long revision;

        public Compacted(long revision) {
            super("the cluster was compacted at revision " + revision + " before the backup had read that far");
            this.revision = revision;
        }

        /** The member's compact revision. */
        public long revision() {
            return revision;
        }
    }

    /** The next response; null on timeout. */
    @Nullable
    Response next(long nanos) throws IOException, InterruptedException;

    @Override
    void close();
}

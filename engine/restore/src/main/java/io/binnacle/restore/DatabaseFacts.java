package io.binnacle.restore;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.mvcc.StoredKeys;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a database says about itself.
 *
 * @param revision the revision a member would start at
 * @param compactRevision the last requested compaction, or -1 if there was none
 * @param authRevision grows with every change to users and roles
 * @param sizeBytes the size that counts against the quota
 */
public record DatabaseFacts(long revision, long compactRevision, long authRevision, long sizeBytes) {
    private static final Bytes AUTH_REVISION = Bytes.utf8("authRevision");

    /** Reads a database or snapshot file. A snapshot's checksum is not verified. */
    public static DatabaseFacts read(Path file) throws IOException {
        try (Database database = Database.open(file)) {
            return database.facts();
        }
    }

    /**
     * How far a file that cannot be opened may reach: its revision if the pages that say so are sound, and any revision
     * if they are damaged. 0 if it is no database, or is cut short.
     */
    public static long revisionMax(Path path) throws IOException {
        try (BoltFile file = BoltFile.openToLoad(
                        BoltAccess.DISK, path, BoltOptions.defaults().withReadOnly(true));
                BoltSnapshot state = file.snapshot()) {
            return of(state).revision();
        } catch (BoltException e) {
            return e.kind() == BoltException.Kind.CORRUPT_PAGE ? Long.MAX_VALUE : 0;
        } catch (MalformedDatabase e) {
            return 0;
        }
    }

    static DatabaseFacts of(BoltSnapshot state) throws IOException {
        BoltCursor records = BoltAccess.bucket(state, Bucket.KEY).cursor();
        BoltBucket meta = BoltAccess.bucket(state, Bucket.META);
        long compacted = Math.max(revision(meta.get(StoredKeys.SCHEDULED)), revision(meta.get(StoredKeys.FINISHED)));
        long last = records.last() ? revision(records.key()) : 1;
        BoltBucket auth = state.bucket(Bucket.AUTH.bucketName());
        long authRevision = auth == null ? 0 : BoltAccess.number(auth, AUTH_REVISION);
        return new DatabaseFacts(Math.max(last, compacted), compacted, authRevision, state.lengthBytes());
    }

    private static long revision(@Nullable Bytes key) throws IOException {
        return key == null ? -1 : BoltAccess.revision(key);
    }
}

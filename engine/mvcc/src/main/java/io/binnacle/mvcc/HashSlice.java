package io.binnacle.mvcc;

import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The hash of about 8 MiB of records, from one revision on. It covers what the last compaction keeps. So members with
 * the same keys and compact revision end a slice at the same place and get the same hash, whatever their files look
 * like. {@link #BYTES} and {@link #RECORD_BYTES} are therefore part of the peer protocol.
 *
 * @param hash its hash and revision are 0 if the revision that was asked for is compacted or in the future
 * @param next the revision at which the next slice begins
 */
public record HashSlice(HashAnswer.Hash hash, long next) {
    private static final long BYTES = 8 << 20;

    /** Looking a record up in the index takes about as long as hashing this much. */
    private static final long RECORD_BYTES = 512;

    /**
     * Hashes a slice of the records up to {@code at}, 0 meaning the latest. The caller must hold the view.
     *
     * @param pause is run after every sixteenth of a turn, which is 256 KiB
     * @return null if a running compaction has yet to delete more than a slice of records in the way
     */
    static @Nullable HashSlice of(MvccView view, long at, long from, boolean compacting, Runnable pause) {
        long revision = at == 0 ? view.revision() : at;
        if (revision < view.compactRevision() || revision > view.revision()) {
            return new HashSlice(new HashAnswer.Hash(0, 0, view.compactRevision(), view.revision()), from);
        }
        Records records = new Records(view, revision + 1, compacting ? BYTES : Long.MAX_VALUE, pause);
        view.backend().pass(Bucket.KEY, RevisionKey.put(from, 0), KvHash.end(revision), records);
        if (records.deadBytesLeft < 0) return null;
        records.add(RevisionKey.put(records.next, 0));
        int hash = (int) records.crc.getValue();
        return new HashSlice(
                new HashAnswer.Hash(hash, revision, view.compactRevision(), view.revision()), records.next);
    }

    private static final class Records implements BackendView.ScanVisitor {
        private final MvccView view;
        private final CRC32C crc = new CRC32C();
        private final KeyRevision cell = new KeyRevision();
        private final Runnable pause;
        private long stepBytes;
        private long bytes;
        private long deadBytesLeft;
        private long last;
        private long next;

        Records(MvccView view, long end, long deadBytesMax, Runnable pause) {
            this.pause = pause;
            this.view = view;
            this.next = end;
            this.deadBytesLeft = deadBytesMax;
        }

        @Override
        public boolean accept(Bytes key, Bytes record) {
            stepBytes += RECORD_BYTES + record.length();
            if (stepBytes >= view.limits().turnBytes() / 16) {
                stepBytes = 0;
                pause.run();
            }
            long main = RevisionKey.main(key);
            long compacted = view.compactRevision();
            if (main <= compacted && !KvHash.survives(view.index(), compacted, key, record, false, cell)) {
                deadBytesLeft -= RECORD_BYTES + record.length();
                return deadBytesLeft >= 0;
            }
            if (bytes >= BYTES && main > last) {
                next = main;
                return false;
            }
            last = main;
            bytes += RECORD_BYTES + record.length();
            add(key);
            add(record);
            return true;
        }

        void add(Bytes more) {
            crc.update(more.array(), more.offset(), more.length());
        }
    }
}

package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint of the real backend. It is queued on the buffer it terminates, then pins the file state produced by that
 * buffer's commit.
 */
final class BoltCheckpoint extends HoldingCheckpoint<FilePin> {
    private final AtomicInteger open;

    /** The checkpoint is counted in {@code open} until it is closed. */
    BoltCheckpoint(long index, long term, AtomicInteger open) {
        super(index, term);
        this.open = open;
    }

    @Override
    void hold(FilePin committed) {
        Check.that(
                committed.index() == index(),
                "checkpoint of entry %d got a file of entry %d",
                index(),
                committed.index());
        Check.that(committed.acquire(), "the latest file snapshot is already released");
    }

    @Override
    void closed(@Nullable FilePin pin) {
        open.getAndDecrement();
        if (pin != null) pin.release();
    }

    @Override
    public long lengthBytes() {
        return held().snapshot().lengthBytes();
    }

    @Override
    public int copyTo(long offset, ByteBuffer target) {
        int before = target.position();
        held().snapshot().copyTo(offset, target);
        return target.position() - before;
    }

    @Override
    public List<Bytes> bucketNames() {
        return held().snapshot().bucketNames();
    }

    @Override
    public void scan(Bytes bucketName, Bytes from, @Nullable Bytes to, BackendView.ScanVisitor visitor) {
        BoltBucket bucket = held().snapshot().bucket(bucketName);
        if (bucket == null) return;
        new MergedScan(List.of(new PairSource.OfFile(bucket.scan(), from))).run(to, visitor);
    }
}

package io.binnacle.backend;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A checkpoint of the model: a copy of its durable state. There is no image, since the model has no file. */
final class ModelCheckpoint extends HoldingCheckpoint<ModelContents> {

    ModelCheckpoint(long index, long term) {
        super(index, term);
    }

    @Override
    void hold(ModelContents durable) {
        // a copy does not need to be pinned
    }

    @Override
    void closed(@Nullable ModelContents durable) {
        // nothing to release
    }

    @Override
    public long lengthBytes() {
        return 0;
    }

    @Override
    public int copyTo(long offset, ByteBuffer target) {
        return 0;
    }

    @Override
    public List<Bytes> bucketNames() {
        ModelContents pinned = held();
        return Bucket.byName().stream()
                .filter(pinned::exists)
                .map(Bucket::bucketName)
                .toList();
    }

    @Override
    public void scan(Bytes bucketName, Bytes from, @Nullable Bytes to, BackendView.ScanVisitor visitor) {
        for (Bucket bucket : Bucket.values()) {
            if (bucket.bucketName().equals(bucketName)) held().scan(bucket, from, to, visitor);
        }
    }
}

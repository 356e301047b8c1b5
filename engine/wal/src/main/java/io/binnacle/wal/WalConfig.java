package io.binnacle.wal;

import io.binnacle.io.Waker;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Settings for writing a log.
 *
 * @param segmentBytes the size at which a segment is closed, and to which the next one is preallocated
 * @param bufferBytes the amount of buffered data that triggers a write without waiting for a flush
 * @param pipelineWaker wakes the {@link SegmentPipeline} when its segment has been taken
 * @param onPipelineError called on the pipeline's thread when a segment cannot be prepared. This alone loses no data:
 *     the log continues in its current segment and retries when it needs the next one
 */
public record WalConfig(
        long segmentBytes, int bufferBytes, Waker pipelineWaker, Consumer<IOException> onPipelineError) {

    /** Uses etcd's segment size: 64 million bytes, not 64 MiB. */
    public static final WalConfig DEFAULT = new WalConfig(64_000_000, 1 << 20);

    public WalConfig {
        if (segmentBytes < 4096) throw new IllegalArgumentException("segmentBytes " + segmentBytes);
        if (bufferBytes < 1) throw new IllegalArgumentException("bufferBytes " + bufferBytes);
    }

    /** For a log whose pipeline has no thread of its own. */
    public WalConfig(long segmentBytes, int bufferBytes) {
        this(segmentBytes, bufferBytes, () -> {}, unused -> {});
    }

    /** The same sizes, for a log whose pipeline has a thread. */
    public WalConfig withPipeline(Waker waker, Consumer<IOException> onError) {
        return new WalConfig(segmentBytes, bufferBytes, waker, onError);
    }
}

package io.binnacle.cloud;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Cuts an object of unknown length into parts of equal size, and sends one while the next is written. Closing discards
 * an object that was not completed. Owned by the writing thread, which lends the upload to one sender at a time.
 */
final class PartWriter implements AutoCloseable {
    private static final int MIB = 1 << 20;
    private static final int BUFFERS_MIB_MAX = 24;
    /** S3's limit, which allows 125 GB with the smallest parts. */
    private static final int PARTS_MAX = 10_000;

    private final Bucket bucket;
    private final String key;
    private final int partBytes;
    private final boolean overlap;
    private final Consumer<String> warnings;
    private final ExecutorService sender = Executors.newVirtualThreadPerTaskExecutor();

    /** Once a part has failed, every wait for it throws. */
    private Future<?> sending = CompletableFuture.completedFuture(true);

    private Bucket.@Nullable Upload upload;
    private byte[] buffer = new byte[0];
    private byte[] spare = new byte[0];
    private int filled;
    private int partsSent;
    private boolean created;

    PartWriter(Bucket bucket, String key, CloudSettings settings) {
        int partMib = Math.clamp(Math.ceilDiv(settings.partBytesMin(), MIB), BUFFERS_MIB_MAX / 2, BUFFERS_MIB_MAX);
        this.bucket = bucket;
        this.key = key;
        this.partBytes = partMib * MIB;
        this.overlap = settings.overlap() && 2 * partMib <= BUFFERS_MIB_MAX;
        this.warnings = settings.environment().warnings();
    }

    /** Takes as many bytes as fit in a part. A full part waits for the next byte, so that the last is never empty. */
    int append(byte[] bytes, int offset, int length) throws IOException {
        if (filled == partBytes) send();
        int count = Math.min(length, partBytes - filled);
        int needed = filled + count;
        if (needed > buffer.length) {
            buffer = Arrays.copyOf(buffer, needed > MIB || partsSent > 0 ? partBytes : 2 * needed);
        }
        System.arraycopy(bytes, offset, buffer, filled, count);
        filled = needed;
        return count;
    }

    private void send() throws IOException {
        if (partsSent + 1 == PARTS_MAX) {
            throw new IOException("the object exceeds " + HumanBytes.format((long) PARTS_MAX * partBytes)
                    + "; the chunk size can be raised to " + BUFFERS_MIB_MAX + " MiB");
        }
        OrderedTasks.await(sending);
        if (upload == null) upload = bucket.begin(key);
        Bucket.Upload target = upload;
        byte[] full = buffer;
        sending = sender.submit(() -> {
            target.add(Bytes.of(full));
            return true;
        });
        if (overlap) {
            buffer = spare;
            spare = full;
        } else {
            OrderedTasks.await(sending);
        }
        partsSent++;
        filled = 0;
    }

    /** Creates the object. False if the key is taken. */
    boolean complete() throws IOException {
        OrderedTasks.await(sending);
        Bytes last = Bytes.of(buffer, 0, filled);
        created = upload == null ? bucket.put(key, last) : upload.complete(last);
        return created;
    }

    @Override
    public void close() {
        sender.shutdownNow();
        sender.close();
        if (created || upload == null) return;
        boolean interrupted = Thread.interrupted(); // a program that is stopping still cleans up
        try {
            upload.abort();
        } catch (IOException e) {
            warnings.accept("the parts of the unfinished object " + key + " remain in the store: " + e.getMessage());
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}

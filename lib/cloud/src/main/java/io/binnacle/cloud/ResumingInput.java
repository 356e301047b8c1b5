package io.binnacle.cloud;

import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.BulkInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An object's bytes, which are requested again from where a transfer broke. Owned by the reading thread. */
final class ResumingInput extends BulkInput {
    interface Source {
        Optional<Bucket.Download> get(@Nullable String range) throws IOException;
    }

    private final Source source;
    private final Retries retries;
    private final StoreCall operation;
    private Bucket.Download download;
    private long position;
    private boolean closed;

    ResumingInput(Source source, long offset, Retries retries, StoreCall operation) throws IOException {
        this.source = source;
        this.retries = retries;
        this.operation = operation;
        this.position = offset;
        this.download = operation.run(this::request);
    }

    private Bucket.Download request() throws IOException {
        try {
            return source.get(position == 0 ? null : "bytes=" + position + "-")
                    .orElseThrow(() -> new NoSuchFileException(null, null, "no such object"));
        } catch (HttpError e) {
            if (!e.is(416)) throw e;
            return new Bucket.Download(InputStream.nullInputStream(), ""); // the offset is at the end
        }
    }

    /** Only attempts that bring no byte count against the limit. */
    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        return operation.run(() -> {
            if (closed) throw new IOException("the response is closed");
            for (int attempt = 1; ; attempt++) {
                try {
                    int count = retries.once(() -> download.bytes().read(into, offset, length));
                    if (count > 0) position += count;
                    return count;
                } catch (BrokenTransfer e) {
                    retries.backOff(attempt, e);
                    resume();
                }
            }
        });
    }

    private void resume() throws IOException {
        download.bytes().close();
        Bucket.Download rest = request();
        if (!Objects.equals(rest.version(), download.version())) {
            rest.bytes().close();
            throw new IOException("the object was replaced while it was being read");
        }
        download = rest;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        download.bytes().close();
    }
}

package io.binnacle.cloud.gcs;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one upload session. The client's own uploader pulls from a stream, and takes any end of it for the end
 * of the object. Used by one thread at a time.
 */
final class ResumableUpload implements Bucket.Upload {
    private static final int INCOMPLETE = 308;

    private final Transport transport;
    private final Retries retries;
    private final @Nullable String session;
    private final Retries.Call<Boolean> exists;
    private final CRC32C checksum = new CRC32C();
    private long sentBytes;

    /** The session's URL is its own authorization. There is none if the key was taken at the start. */
    ResumableUpload(Transport transport, Retries retries, @Nullable String session, Retries.Call<Boolean> exists) {
        this.transport = transport;
        this.retries = retries;
        this.session = session;
        this.exists = exists;
    }

    /** A part can be repeated whole, because the store skips the bytes that it already has. */
    @Override
    public void add(Bytes part) throws IOException {
        if (session == null) return;
        checksum.update(part.array(), part.offset(), part.length());
        long end = sentBytes + part.length();
        sentBytes = retries.run(() -> {
            Response response =
                    transport.send("PUT", session, Map.of("Content-Range", range(end) + "*"), Body.of(part));
            (response.status() == INCOMPLETE ? response : response.accepted()).document();
            if (!response.header("Range").endsWith("-" + (end - 1))) throw partlyStored();
            return end;
        });
    }

    @Override
    public boolean complete(Bytes last) throws IOException {
        if (session == null) return false;
        checksum.update(last.array(), last.offset(), last.length());
        long end = sentBytes + last.length();
        byte[] crc = ByteBuffer.allocate(Integer.BYTES)
                .putInt((int) checksum.getValue())
                .array();
        Map<String, String> headers = Map.of(
                "Content-Range",
                range(end) + end,
                "X-Goog-Hash",
                "crc32c=" + Base64.getEncoder().encodeToString(crc));
        try {
            retries.run(() -> {
                Response response = transport.send("PUT", session, headers, Body.of(last));
                if (response.status() != INCOMPLETE) return response.finished();
                response.document();
                throw partlyStored();
            });
            return true;
        } catch (HttpError e) {
            // A session may end with an attempt that succeeded, but whose response was lost.
            if (e.is(412) || (e.is(404) && exists.run())) return false;
            throw e;
        }
    }

    private String range(long end) {
        return "bytes " + sentBytes + "-" + (end - 1) + "/";
    }

    private static BrokenTransfer partlyStored() {
        return new BrokenTransfer("the store kept only some of a part");
    }

    @Override
    public void abort() {
        // An unfinished session is invisible, and the store drops it after a week.
    }
}

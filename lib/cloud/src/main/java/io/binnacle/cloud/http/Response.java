package io.binnacle.cloud.http;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;

/**
 * A response whose body is still to be read or closed.
 *
 * @param status the HTTP status
 * @param headers its headers
 * @param body throws {@link BrokenTransfer} if it stalls or is cut
 */
public record Response(int status, HttpHeaders headers, InputStream body) {
    private static final int DOCUMENT_BYTES_MAX = 16 << 20;

    /** A header's value, or an empty string. */
    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    /** Returns this response, or throws a {@link HttpError} if it is not a success. */
    public Response accepted() throws IOException {
        if (status >= 200 && status < 300) return this;
        throw new HttpError(status, null, document().toUtf8().replaceAll("<[^<>]*>", " "));
    }

    /** This response with its body in memory, so that a body that breaks off fails the attempt and not its reader. */
    public Response buffered() throws IOException {
        return new Response(status, headers, Body.stream(document()));
    }

    /** Reads and closes a body that is not an object's content. */
    public Bytes document() throws IOException {
        try (InputStream in = body) {
            byte[] bytes = in.readNBytes(DOCUMENT_BYTES_MAX);
            if (in.read() >= 0) throw new IOException("the response is longer than " + DOCUMENT_BYTES_MAX + " bytes");
            return Bytes.of(bytes);
        }
    }
}

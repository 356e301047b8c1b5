package io.binnacle.cloud.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Base64;
import java.util.function.Supplier;

/**
 * The body of a request.
 *
 * @param length in bytes
 * @param source opens it from the start
 */
public record Body(long length, Supplier<InputStream> source) {
    public static final Body NONE = of(Bytes.EMPTY);

    /** A body that reads the bytes without copying them. */
    public static Body of(Bytes bytes) {
        return new Body(bytes.length(), () -> stream(bytes));
    }

    public static InputStream stream(Bytes bytes) {
        return new ByteArrayInputStream(bytes.array(), bytes.offset(), bytes.length());
    }

    /** The checksum that all providers accept, with which they reject a body that was damaged on its way. */
    public static byte[] md5(Bytes bytes) {
        var digest = Digests.md5();
        digest.update(bytes.asByteBuffer());
        return digest.digest();
    }

    /** The same checksum in base64. */
    public static String md5Text(Bytes bytes) {
        return Base64.getEncoder().encodeToString(md5(bytes));
    }
}

package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.pem.CertifiedKey;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A TLS context whose certificate and key are read again for each connection, so that new ones need no restart. It is
 * made anew only when they changed, since that takes some milliseconds. Who replaces one file after the other leaves,
 * for a moment, two that do not belong together: the pair before is used then, but not for long. Safe for all threads.
 */
final class ReloadedContext {

    private static final long MISMATCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** Makes the context for a certificate. */
    @FunctionalInterface
    interface Maker {
        /** A context that shows this certificate. */
        SslContext make(CertifiedKey own) throws GeneralSecurityException, IOException;
    }

    /** The files that a context was made from, byte for byte. */
    private record Loaded(Bytes certificate, Bytes key, SslContext context) {}

    private final Path certificate;
    private final Path key;
    private final Maker maker;
    private volatile @Nullable Loaded loaded;
    private volatile @Nullable Long mismatchNanos; // when the files were first seen not to belong together

    ReloadedContext(Path certificate, Path key, Maker maker) {
        this.certificate = certificate;
        this.key = key;
        this.maker = maker;
    }

    /**
     * The context for the files as they are now.
     *
     * @throws GeneralSecurityException if they cannot be used; the message says why, in the words of Go's TLS
     * @throws IOException if one can't be read; likewise
     */
    SslContext now() throws GeneralSecurityException, IOException {
        Bytes certificateNow = CertifiedKey.read(certificate);
        Bytes keyNow = CertifiedKey.read(key);
        Loaded known = loaded;
        if (known == null || !known.certificate.equals(certificateNow) || !known.key.equals(keyNow)) {
            try {
                known = new Loaded(certificateNow, keyNow, maker.make(CertifiedKey.of(certificateNow, keyNow)));
                loaded = known;
            } catch (CertifiedKey.Mismatch between) {
                Long since = mismatchNanos;
                if (since == null) mismatchNanos = System.nanoTime();
                if (known == null || (since != null && System.nanoTime() - since > MISMATCH_NANOS_MAX)) throw between;
                return known.context;
            }
        }
        mismatchNanos = null;
        return known.context;
    }
}

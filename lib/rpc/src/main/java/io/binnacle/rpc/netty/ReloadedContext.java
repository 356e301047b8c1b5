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
 * A TLS context whose certificate and key are reread for each connection, so they can be rotated without a restart. The
 * context is rebuilt only when they change, since that takes a few milliseconds. Replacing the files one at a time
 * briefly leaves a mismatched pair; the previous pair is then used for a limited time. Thread-safe.
 */
final class ReloadedContext {

    private static final long MISMATCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** Creates the context for a certificate. */
    @FunctionalInterface
    interface Maker {
        /** Creates a context that presents this certificate. */
        SslContext make(CertifiedKey own) throws GeneralSecurityException, IOException;
    }

    /** A context and the exact file contents it was built from. */
    private record Loaded(Bytes certificate, Bytes key, SslContext context) {}

    private final Path certificate;
    private final Path key;
    private final Maker maker;
    private volatile @Nullable Loaded loaded;
    private volatile @Nullable Long mismatchNanos; // when the mismatch was first seen

    ReloadedContext(Path certificate, Path key, Maker maker) {
        this.certificate = certificate;
        this.key = key;
        this.maker = maker;
    }

    /**
     * Returns the context for the files' current contents.
     *
     * @throws GeneralSecurityException if the files are unusable; the message gives the reason, worded as in Go's TLS
     * @throws IOException if a file cannot be read; the message is worded likewise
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

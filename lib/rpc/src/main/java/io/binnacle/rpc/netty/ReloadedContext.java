package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertifiedKey;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A TLS context that follows its certificate, key and CAs, so they can be rotated without a restart. The certificate
 * and key are reread for each connection. The context is rebuilt only when something has changed, since that takes a
 * few milliseconds; its sessions end with it, so none is resumed under a CA that has been removed. Replacing the files
 * one at a time briefly leaves a mismatched pair; the previous pair is then used for a limited time. Thread-safe.
 */
final class ReloadedContext {

    private static final long MISMATCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** Creates a context. */
    @FunctionalInterface
    interface Maker {
        /** Creates a context of this library that presents this certificate, if any, and trusts the current CAs. */
        SslContext make(@Nullable CertifiedKey own, SslProvider library) throws GeneralSecurityException, IOException;
    }

    /** A pair and the exact file contents it was parsed from. */
    private record Loaded(Bytes certificate, Bytes key, CertifiedKey pair) {}

    /** The contexts built so far for a pair and CAs. */
    private record Built(
            @Nullable CertifiedKey own, List<X509Certificate> named, Map<SslProvider, SslContext> contexts) {}

    private final @Nullable Path certificate;
    private final @Nullable Path key;
    private final Authorities authorities;
    private final Maker maker;
    private volatile @Nullable Loaded loaded;
    private volatile @Nullable Built built;
    private volatile @Nullable Long mismatchNanos; // when the mismatch was first seen

    /** Without a certificate and key, the contexts present none. */
    ReloadedContext(@Nullable Path certificate, @Nullable Path key, Authorities authorities, Maker maker) {
        this.certificate = certificate;
        this.key = key;
        this.authorities = authorities;
        this.maker = maker;
    }

    /**
     * Returns the context for the files' current contents.
     *
     * @param preferred the library to use, unless the certificates call for the JDK
     * @throws GeneralSecurityException if the files are unusable; the message gives the reason, worded as in Go's TLS
     * @throws IOException if a file cannot be read; the message is worded likewise
     */
    @SuppressWarnings("ReferenceEquality") // both keep their identity until their files change
    SslContext now(SslProvider preferred) throws GeneralSecurityException, IOException {
        CertifiedKey own = certificate == null || key == null ? null : pair(certificate, key);
        List<X509Certificate> named = authorities.named();
        Built known = built;
        if (known == null || known.own != own || known.named != named) {
            known = new Built(own, named, new ConcurrentHashMap<>());
            built = known;
        }
        SslProvider library =
                TlsLibraries.suitBoringSsl(own == null ? List.of() : own.chain(), named) ? preferred : SslProvider.JDK;
        SslContext context = known.contexts.get(library);
        if (context == null) {
            context = maker.make(own, library);
            known.contexts.put(library, context);
        }
        return context;
    }

    private CertifiedKey pair(Path certificateFile, Path keyFile) throws GeneralSecurityException, IOException {
        Bytes certificateNow = CertifiedKey.read(certificateFile);
        Bytes keyNow = CertifiedKey.read(keyFile);
        Loaded known = loaded;
        if (known == null || !known.certificate.equals(certificateNow) || !known.key.equals(keyNow)) {
            try {
                CertifiedKey pair = CertifiedKey.of(certificateNow, keyNow, certificateFile, keyFile);
                known = new Loaded(certificateNow, keyNow, pair);
                loaded = known;
            } catch (CertifiedKey.Mismatch between) {
                Long since = mismatchNanos;
                if (since == null) mismatchNanos = System.nanoTime();
                if (known == null || (since != null && System.nanoTime() - since > MISMATCH_NANOS_MAX)) throw between;
                return known.pair;
            }
        }
        mismatchNanos = null;
        return known.pair;
    }
}

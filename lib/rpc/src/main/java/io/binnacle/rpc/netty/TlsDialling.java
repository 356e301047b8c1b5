package io.binnacle.rpc.netty;

import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.TlsDialSettings;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.ChainCheck;
import io.binnacle.tls.OwnKey;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS for outgoing connections, with the library that {@link TlsLibraries} chooses. The client certificate and the CAs
 * can be rotated without a restart. Only HTTP/1.1 is used, so no ALPN protocols are offered. Thread-safe.
 */
public final class TlsDialling {

    private final TlsDialSettings settings;
    private final AllowedNames names;
    private final TlsLibraries libraries = new TlsLibraries();
    private final ReloadedContext context;

    /**
     * Creates the dialler, loading the certificate, if any, once to validate it.
     *
     * @throws GeneralSecurityException if the certificate is unusable; the message gives the reason
     * @throws IOException if it cannot be read
     */
    public TlsDialling(TlsDialSettings settings) throws GeneralSecurityException, IOException {
        this.settings = settings;
        this.names = new AllowedNames(settings.allowedHostnames(), settings.allowedCommonNames());
        this.context = new ReloadedContext(settings.certificate(), settings.key(), settings.authorities(), this::make);
        if (settings.certificate() != null) context.now(library("")); // plaintext members never need a context
    }

    /** Without a CA file, nothing hints at the servers' keys; etcd's own self-signed ones are on P-521. */
    private SslProvider library(String server) {
        return settings.authorities().named().isEmpty() ? SslProvider.JDK : libraries.choose(server);
    }

    /** Creates a handler that verifies the identity of the target server. Throws as the constructor does. */
    SslHandler handler(ByteBufAllocator allocator, HttpTarget target) throws GeneralSecurityException, IOException {
        String host = target.socketFile() ? "localhost" : target.host();
        return libraries.observed(
                target.toString(), context.now(library(target.toString())).newHandler(allocator, host, target.port()));
    }

    /** Learns that a handshake has failed, and returns whether the next handler might complete it. */
    boolean worthRetrying(HttpTarget target, SslHandler handler, Throwable failure) {
        return libraries.failed(target.toString(), handler, failure);
    }

    private SslContext make(@Nullable CertifiedKey own, SslProvider library)
            throws GeneralSecurityException, IOException {
        ChainCheck chains = settings.insecureSkipVerify()
                ? null
                : new ChainCheck(settings.authorities().current(), ChainCheck.SERVER_USAGE);
        SslContextBuilder builder = SslContextBuilder.forClient()
                .endpointIdentificationAlgorithm(null) // ChainCheck verifies host names
                .trustManager(
                        new PeerTrustManager((certificates, host) -> verify(chains, certificates, host), List.of()));
        if (own != null) builder.keyManager(new OwnKey(() -> own));
        return TlsEncryption.build(builder, library, settings.versions(), settings.suites());
    }

    /** Accepts any certificate if there is no chain check. */
    private ChainCheck.@Nullable Flaw verify(
            @Nullable ChainCheck chains, List<X509Certificate> certificates, @Nullable String host) {
        if (chains == null) return null;
        ChainCheck.Flaw flaw = chains.flaw(certificates, host);
        if (flaw != null) { // Go's only alert here
            return new ChainCheck.Flaw("tls: failed to verify certificate: " + flaw.text(), ChainCheck.Kind.REJECTED);
        }

        return names.flaw(certificates.getFirst());
    }
}

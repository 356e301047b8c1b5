package io.binnacle.rpc.netty;

import io.binnacle.base.pem.CertifiedKey;
import io.binnacle.base.pem.OwnKey;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.TlsDialSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS for outgoing connections. Uses BoringSSL if its library loads and supports the servers' key types, and the JDK
 * otherwise. The client certificate is reread for each connection. Only HTTP/1.1 is used, so no ALPN protocols are
 * offered. Thread-safe.
 */
public final class TlsDialling implements NettyHttpClient.Encryption {

    private final TlsDialSettings settings;
    private final AllowedNames names;
    private final @Nullable ReloadedContext shown;
    // guarded by this; lazy, since plaintext members never need it
    private @Nullable SslContext anonymous;

    /**
     * Creates the dialler, loading the certificate, if any, once to validate it.
     *
     * @throws GeneralSecurityException if the certificate is unusable; the message gives the reason
     * @throws IOException if it cannot be read
     */
    public TlsDialling(TlsDialSettings settings) throws GeneralSecurityException, IOException {
        this.settings = settings;
        this.names = new AllowedNames(settings.serverHosts(), settings.serverNames());
        Path certificate = settings.certificate();
        Path key = settings.key();
        this.shown = certificate == null || key == null ? null : new ReloadedContext(certificate, key, this::make);
        if (shown != null) shown.now();
    }

    @Override
    public SslHandler handler(ByteBufAllocator allocator, HttpTarget target)
            throws GeneralSecurityException, IOException {
        SslContext context = shown != null ? shown.now() : anonymous();
        String name = target.socketFile() ? "localhost" : target.host();
        String host = settings.serverName().isEmpty() ? name : settings.serverName();
        return context.newHandler(allocator, host, target.port());
    }

    private synchronized SslContext anonymous() throws GeneralSecurityException, IOException {
        SslContext made = anonymous;
        if (made == null) made = make(null);
        anonymous = made;
        return made;
    }

    private SslContext make(@Nullable CertifiedKey own) throws GeneralSecurityException, IOException {
        ChainCheck chains =
                settings.unchecked() ? null : new ChainCheck(settings.authorities(), ChainCheck.SERVER_USAGE);
        SslContextBuilder builder = SslContextBuilder.forClient()
                .endpointIdentificationAlgorithm(null) // host names are verified by the judge
                .trustManager(
                        new ShownCertificates((certificates, host) -> judge(chains, certificates, host), List.of()));
        if (own != null) builder.keyManager(new OwnKey(() -> own));
        boolean common = !settings.authorities().isEmpty() && TlsEncryption.allCommon(own, settings.authorities());
        return TlsEncryption.build(builder, common, settings.versions(), settings.suites());
    }

    /** Accepts any certificate if there is no chain check. */
    private ChainCheck.@Nullable Flaw judge(
            @Nullable ChainCheck chains, List<X509Certificate> certificates, @Nullable String host) {
        if (chains == null) return null;
        ChainCheck.Flaw flaw = chains.flaw(certificates, host);
        if (flaw == null) return names.flaw(certificates.getFirst());
        // Go's only alert here
        return new ChainCheck.Flaw("tls: failed to verify certificate: " + flaw.text(), ChainCheck.Kind.REJECTED);
    }
}

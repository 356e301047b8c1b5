package io.binnacle.rpc.netty;

import io.binnacle.base.pem.CertifiedKey;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.TlsSettings;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS for a server's connections. Uses BoringSSL if its library loads, and the JDK otherwise. The certificate and key
 * are reread for each connection, so they can be rotated without a restart; while they are unusable, clients are
 * rejected with an alert. Thread-safe.
 */
public final class TlsEncryption implements RpcServer.Encryption {

    /**
     * Netty passes the key through an in-memory key store. The default store type runs ten thousand rounds of
     * password-based key derivation for that, which would account for a third of startup time.
     */
    private static final String PLAIN_STORE = "JKS";

    private static final long HANDSHAKE_MILLIS_MAX = 10_000;
    private static final int COMMON_CURVE_BITS_MAX = 384;
    /** The TLS 1.3 cipher suites, which are always offered; a configured list applies only to TLS 1.2. */
    private static final List<String> SUITES_13 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** A listener for rejected connections, called on each connection's loop. */
    @FunctionalInterface
    public interface Refusals {
        /**
         * Called when a connection is rejected.
         *
         * @param remote the client's address
         * @param serverName the server name the client requested; empty if not sent
         * @param shown the client's certificates, leaf first; empty if it presented none
         * @param why the reason, worded as in Go's TLS
         */
        void refused(String remote, String serverName, List<X509Certificate> shown, String why);
    }

    private final TlsSettings settings;
    private final AddressCheck addresses;
    private final Refusals refusals;
    private final AllowedNames names;
    private final @Nullable ChainCheck chains; // set if client certificates are required
    private final ReloadedContext context;

    /**
     * Sets up encryption, loading the files once to validate them.
     *
     * @param lookups finds the names of a client's address
     * @throws GeneralSecurityException if the files are unusable, or a cipher suite or version is unknown; the message
     *     gives the reason
     * @throws IOException if a file cannot be read
     */
    public TlsEncryption(TlsSettings settings, Lookups<InetAddress, String> lookups, Refusals refusals)
            throws GeneralSecurityException, IOException {
        this.settings = settings;
        this.addresses = new AddressCheck(Lookups.ADDRESSES, lookups);
        this.refusals = refusals;
        this.names = new AllowedNames(settings.clientHosts(), settings.clientNames());
        this.chains = settings.clientsShown() ? new ChainCheck(settings.authorities(), ChainCheck.CLIENT_USAGE) : null;
        this.context = new ReloadedContext(settings.certificate(), settings.key(), this::make);
        context.now();
    }

    /** Whether BoringSSL is in use. */
    public static boolean isNative() {
        return OpenSsl.isAvailable();
    }

    @Override
    public void encrypt(ChannelPipeline pipeline) {
        if (settings.plainToo()) {
            pipeline.addLast(new SchemeSniffer(this::begin));
        } else {
            begin(pipeline);
        }
    }

    /** Puts TLS at the head of a pipeline. */
    private void begin(ChannelPipeline pipeline) {
        TlsGuard guard = new TlsGuard(settings, addresses, refusals);
        pipeline.addFirst(guard);
        ChannelHandlerContext its = pipeline.context(guard);
        try {
            SslHandler handler = context.now().newHandler(pipeline.channel().alloc());
            handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS_MAX);
            pipeline.addFirst(handler);
        } catch (GeneralSecurityException | IOException unusable) {
            pipeline.addFirst(
                    new InternalErrorAlert(String.valueOf(unusable.getMessage()), why -> guard.unusable(its, why)));
        }
        pipeline.addFirst(new HelloReader((ctx, hello) -> guard.welcome(ctx, hello)));
    }

    private ChainCheck.@Nullable Flaw judge(List<X509Certificate> shown, @Nullable String host) {
        ChainCheck.Flaw flaw = chains == null ? null : chains.flaw(shown, host);
        return flaw != null ? flaw : names.flaw(shown.getFirst());
    }

    /**
     * Predicts whether the peer's key is of a common type. Unlike etcd, BoringSSL does not verify P-521 or Ed25519
     * signatures. Deployments with such keys use them for their CAs and all members, so this checks the CAs and our own
     * certificate.
     */
    static boolean allCommon(@Nullable CertifiedKey own, List<X509Certificate> authorities) {
        return (own == null || isCommon(own.chain().getFirst()))
                && authorities.stream().allMatch(TlsEncryption::isCommon);
    }

    private static boolean isCommon(X509Certificate certificate) {
        return switch (certificate.getPublicKey()) {
            case ECPublicKey curve -> curve.getParams().getOrder().bitLength() <= COMMON_CURVE_BITS_MAX;
            case RSAPublicKey _ -> true;
            default -> false;
        };
    }

    private SslContext make(CertifiedKey own) throws GeneralSecurityException, IOException {
        SslContextBuilder builder = SslContextBuilder.forServer(own.key(), own.chain())
                .keyStoreType(PLAIN_STORE)
                .clientAuth(settings.clientsShown() ? ClientAuth.REQUIRE : ClientAuth.NONE);
        if (!settings.protocols().isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    Protocol.ALPN,
                    SelectorFailureBehavior.NO_ADVERTISE,
                    SelectedListenerFailureBehavior.ACCEPT,
                    settings.protocols()));
        }
        // Also if no certificate is asked for: without a trust manager, Netty loads all of the JDK's root CAs.
        builder.trustManager(new ShownCertificates(this::judge, settings.authorities()));
        boolean common = !settings.clientsShown() || allCommon(own, settings.authorities());
        return build(builder, common, settings.versions(), settings.suites());
    }

    /**
     * Builds a context with these versions and cipher suites, using BoringSSL if it is available.
     *
     * @param common whether BoringSSL supports the peer's key type
     */
    static SslContext build(SslContextBuilder builder, boolean common, List<String> versions, List<String> suites)
            throws GeneralSecurityException, IOException {
        builder.sslProvider(common && isNative() ? SslProvider.OPENSSL : SslProvider.JDK)
                .protocols(versions);
        if (!suites.isEmpty()) {
            List<String> all = new ArrayList<>(SUITES_13);
            all.addAll(suites);
            builder.ciphers(all, SupportedCipherSuiteFilter.INSTANCE);
        }
        return builder.build();
    }
}

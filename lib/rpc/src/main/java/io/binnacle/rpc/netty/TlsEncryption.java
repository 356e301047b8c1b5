package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.TlsSettings;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.ChainCheck;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * TLS for a server's connections, with the library that {@link TlsLibraries} chooses. The certificate, key and CAs can
 * be rotated without a restart; while the certificate or key is unusable, clients are rejected with an alert.
 * Thread-safe.
 */
public final class TlsEncryption implements RpcServer.Encryption {

    /**
     * Netty passes the key through an in-memory key store. The default store type runs ten thousand rounds of
     * password-based key derivation for that, which would account for a third of startup time.
     */
    private static final String PLAIN_STORE = "JKS";

    private static final long HANDSHAKE_MILLIS_MAX = 10_000;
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
         * @param presented the client's certificates, leaf first; empty if it presented none
         * @param why the reason, worded as in Go's TLS
         */
        void refused(String remote, String serverName, List<X509Certificate> presented, String why);
    }

    private final TlsSettings settings;
    private final AddressCheck addresses;
    private final Refusals refusals;
    private final AllowedNames names;
    private final TlsLibraries libraries = new TlsLibraries();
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

        this.names = new AllowedNames(settings.allowedHostnames(), settings.allowedCommonNames());
        this.context = new ReloadedContext(settings.certificate(), settings.key(), settings.authorities(), this::make);
        context.now(libraries.choose(""));
    }

    @Override
    public void encrypt(ChannelPipeline pipeline) {
        if (settings.allowPlaintext()) {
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
        String host = pipeline.channel().remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "";
        BooleanSupplier keepsPartialRecords = () -> true;
        try {
            SslHandler handler = libraries.observed(
                    host,
                    context.now(libraries.choose(host))
                            .newHandler(pipeline.channel().alloc()));
            handler.handshakeFuture().addListener(handshake -> {
                if (settings.requireClientCertificate() && !handshake.isSuccess()) {
                    libraries.failed(host, handler, handshake.cause());
                }
            });
            handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS_MAX);
            pipeline.addFirst(handler);
            if (handler.engine() instanceof ReferenceCountedOpenSslEngine) { // which later takes them in pieces
                keepsPartialRecords = () -> !handler.handshakeFuture().isDone();
            }
        } catch (GeneralSecurityException | IOException unusable) {
            pipeline.addFirst(
                    new InternalErrorAlert(String.valueOf(unusable.getMessage()), why -> guard.unusable(its, why)));
        }
        pipeline.addFirst(new HelloReader((ctx, hello) -> guard.acceptsHello(ctx, hello)));
        pipeline.addFirst(new WholeRecords(keepsPartialRecords));
    }

    private ChainCheck.@Nullable Flaw verify(ChainCheck chains, List<X509Certificate> presented) {
        ChainCheck.Flaw flaw = chains.flaw(presented, null);
        return flaw == null ? names.flaw(presented.getFirst()) : flaw;
    }

    private SslContext make(@Nullable CertifiedKey pair, SslProvider library)
            throws GeneralSecurityException, IOException {
        CertifiedKey own = Check.present(pair);
        Authorities trusted = settings.authorities();
        ChainCheck chains = new ChainCheck(
                settings.requireClientCertificate() ? trusted.current() : List.of(), ChainCheck.CLIENT_USAGE);
        SslContextBuilder builder = SslContextBuilder.forServer(own.key(), own.chain())
                .keyStoreType(PLAIN_STORE)
                .clientAuth(settings.requireClientCertificate() ? ClientAuth.REQUIRE : ClientAuth.NONE);
        if (!settings.protocols().isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    Protocol.ALPN,
                    SelectorFailureBehavior.NO_ADVERTISE,
                    SelectedListenerFailureBehavior.ACCEPT,
                    settings.protocols()));
        }
        // Also if no certificate is asked for: without a trust manager, Netty loads all of the JDK's root CAs.
        builder.trustManager(new PeerTrustManager((presented, unused) -> verify(chains, presented), trusted.named()));
        return build(builder, library, settings.versions(), settings.suites());
    }

    /** Builds a context with these versions and cipher suites. */
    static SslContext build(SslContextBuilder builder, SslProvider library, List<String> versions, List<String> suites)
            throws GeneralSecurityException, IOException {
        builder.sslProvider(library).protocols(versions);
        if (!suites.isEmpty()) {
            List<String> all = new ArrayList<>(SUITES_13);
            all.addAll(suites);
            builder.ciphers(all, SupportedCipherSuiteFilter.INSTANCE);
        }
        return builder.build();
    }
}

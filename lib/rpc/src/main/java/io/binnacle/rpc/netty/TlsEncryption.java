package io.binnacle.rpc.netty;

import io.binnacle.base.pem.CertifiedKey;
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
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * TLS in front of a server's connections, by BoringSSL where its library loads, else by the JDK. Certificate and key
 * are read for each connection, so that a new one needs no restart; while they cannot be used, clients are refused with
 * an alert. Safe for all threads.
 */
public final class TlsEncryption implements RpcServer.Encryption {

    /**
     * Netty puts the key into a store in memory and takes it out again. The default kind of store derives a key from a
     * password for that, in ten thousand rounds, which took a third of a start.
     */
    private static final String PLAIN_STORE = "JKS";

    private static final long HANDSHAKE_MILLIS_MAX = 10_000;
    private static final int COMMON_CURVE_BITS_MAX = 384;
    /** A list of suites is meant for TLS 1.2; these are those of TLS 1.3, always offered. */
    private static final List<String> SUITES_13 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** Hears of connections that were refused, on their loops. */
    @FunctionalInterface
    public interface Refusals {
        /**
         * A connection was refused.
         *
         * @param remote the client's address
         * @param serverName the name that the client asked for; empty if it did not say
         * @param shown the client's certificates, its own first; empty if it showed none
         * @param why what was wrong, in the words of Go's TLS
         */
        void refused(String remote, String serverName, List<X509Certificate> shown, String why);
    }

    private final TlsSettings settings;
    private final Consumer<Runnable> lookups;
    private final Refusals refusals;
    private final AllowedNames names;
    private final @Nullable ChainCheck chains; // of clients that must show theirs
    private final ReloadedContext context;

    /**
     * Makes the encryption; the files are read once, to see whether they can be used.
     *
     * @param lookups runs a name look-up, which may block, on some other thread
     * @throws GeneralSecurityException if they cannot, or a cipher suite or version is unknown; the message says what
     *     is wrong
     * @throws IOException if one can't be read
     */
    public TlsEncryption(TlsSettings settings, Consumer<Runnable> lookups, Refusals refusals)
            throws GeneralSecurityException, IOException {
        this.settings = settings;
        this.lookups = lookups;
        this.refusals = refusals;
        this.names = new AllowedNames(settings.clientHosts(), settings.clientNames());
        this.chains = settings.clientsShown() ? new ChainCheck(settings.authorities(), ChainCheck.CLIENT_USAGE) : null;
        this.context = new ReloadedContext(settings.certificate(), settings.key(), this::make);
        context.now();
    }

    /** Whether BoringSSL does the work. */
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
        TlsGuard guard = new TlsGuard(settings, lookups, refusals);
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
     * Whether the other end's key will be of a common kind. BoringSSL verifies nothing made with curve P-521 or
     * Ed25519, which etcd does; who uses such keys uses them for authorities and for all members, so those are looked
     * at.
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
        if (settings.clientsShown()) builder.trustManager(new ShownCertificates(this::judge, settings.authorities()));
        boolean common = !settings.clientsShown() || allCommon(own, settings.authorities());
        return build(builder, common, settings.versions(), settings.suites());
    }

    /**
     * A context of these versions and suites, by BoringSSL where it loads.
     *
     * @param common whether the keys of the other end are of a kind that BoringSSL knows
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

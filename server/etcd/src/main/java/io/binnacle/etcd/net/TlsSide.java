package io.binnacle.etcd.net;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.url.Lookups;
import io.binnacle.client.dns.ReverseResolver;
import io.binnacle.etcd.config.TlsFlags;
import io.binnacle.io.FileModes;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.rpc.TlsDialSettings;
import io.binnacle.rpc.TlsSettings;
import io.binnacle.rpc.netty.Revocations;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.rpc.netty.TlsDialling;
import io.binnacle.rpc.netty.TlsEncryption;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.HostNames;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * TLS for a member's client side or peer side, built from flags and files. Errors use etcd's messages. Files are
 * validated when they are first used. Confined to the startup thread.
 */
public final class TlsSide {

    private static final Logger LOG = LoggerFactory.getLogger(TlsSide.class);
    private static final Lookups<InetAddress, String> NAMES = new Lookups<>(ReverseResolver::namesOf);
    private static final Duration YEAR = Duration.ofDays(365);
    /** etcd uses P-521, which costs the JDK most of a second at each start. */
    private static final String CURVE = "secp256r1";
    /** ALPN protocols. Clients that offer HTTP/1.1 or nothing get HTTP/1.1 without negotiation. */
    private static final List<String> PROTOCOLS = List.of("h2");

    private static final List<String> HTTP2_SUITES =
            List.of("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");

    private final String name;
    private final TlsFlags flags;
    private final CertificateWatch watch;
    private final boolean selfSigned;
    /** The contexts built so far, by whether their port also serves plaintext. Event loops read them. */
    private final Map<Boolean, TlsEncryption> encryptions = new ConcurrentHashMap<>();

    private boolean pairsChecked;

    private TlsSide(String name, TlsFlags flags, CertificateWatch watch, boolean selfSigned) {
        this.name = name;
        this.flags = flags;
        this.watch = watch;
        this.selfSigned = selfSigned;
    }

    /**
     * Prepares one side, generating a certificate if requested.
     *
     * @param name {@code client} or {@code peer}
     * @param urls the listen URLs
     * @param watch is given the files as they come into use
     * @throws StartError if a cipher suite is unknown or the certificate cannot be generated
     */
    public static TlsSide of(
            String name, TlsFlags flags, List<String> urls, Path dataDir, SecureRandom random, CertificateWatch watch)
            throws StartError {
        if (!flags.unknownSuite().isEmpty()) {
            throw new StartError("unexpected TLS cipher suite \"" + flags.unknownSuite() + "\"");
        }
        if (!flags.auto()) return new TlsSide(name, flags, watch, false);
        if (flags.filesGiven()) {
            LOG.warn("ignoring {} auto TLS since certs given", name);
            return new TlsSide(name, flags, watch, false);
        }
        if (flags.autoYears() == 0) {
            String why = "selfSignedCertValidity is invalid,it should be greater than 0";
            LOG.atWarn().addKeyValue("error", why).log("cannot generate cert");
            throw new StartError(why);
        }
        Path folder = dataDir.resolve("fixtures").resolve(name);
        Path certificate = folder.resolve("cert.pem");
        Path key = folder.resolve("key.pem");
        try {
            if (!Files.exists(certificate) || !Files.exists(key)) {
                make(urls, flags.autoYears(), folder, certificate, key, random);
            }
        } catch (GeneralSecurityException | IOException failed) {
            throw new StartError(String.valueOf(failed.getMessage()), failed);
        }
        return new TlsSide(name, flags.selfSigned(certificate.toString(), key.toString()), watch, true);
    }

    private static void make(
            List<String> urls, long years, Path folder, Path certificate, Path key, SecureRandom random)
            throws IOException, GeneralSecurityException, StartError {
        List<String> hosts = new ArrayList<>();
        for (String url : urls) {
            String host = Addresses.hostOf(url);
            if (!host.isEmpty()) hosts.add(host); // a socket file has no host name
        }
        Instant now = Instant.now();
        Instant end = now.plus(YEAR.multipliedBy(years));
        LOG.atWarn()
                .addKeyValue("certificate-validity-bound-not-after", end.toString())
                .log("automatically generate certificates");
        Made made = CertificateMaker.make(
                new Subject("etcd", "", hosts, true, List.of(Subject.SERVER)), CURVE, now, end, null, random);
        Files.createDirectories(folder, FileModes.privateDirectory(folder));
        Files.writeString(certificate, made.certificatePem());
        LOG.atInfo().addKeyValue("path", certificate.toString()).log("created cert file");
        Files.deleteIfExists(key);
        Files.createFile(key, FileModes.privateFile(key));
        Files.writeString(key, made.keyPem());
        LOG.atInfo().addKeyValue("path", key.toString()).log("created key file");
    }

    /** Whether there is a certificate, configured or generated. */
    public boolean hasCertificate() {
        return flags.filesGiven();
    }

    /** Logs the TLS configuration, if any. */
    public void announce() {
        if (!hasCertificate()) return;
        LOG.atInfo()
                .addKeyValue(
                        "tls-info",
                        "cert = " + flags.certificate() + ", key = " + flags.key() + ", client-cert="
                                + flags.clientCertificate() + ", client-key=" + flags.clientKey() + ", trusted-ca = "
                                + flags.authorities()
                                + ", client-cert-auth = " + flags.clientCertAuth() + ", crl-file = "
                                + flags.revocations())
                .addKeyValue("cipher-suites", flags.suites())
                .log("starting with " + name + " TLS");
    }

    /**
     * Warns about plaintext URLs when TLS files are configured.
     *
     * @param plain the plaintext scheme names to show in the warning
     * @param authFlag the flag that requires client certificates
     */
    public void warnOfPlain(List<String> urls, String plain, String authFlag) {
        for (String url : urls) {
            if (Addresses.isSecure(url) || (name.equals("peer") && !url.startsWith("http:"))) continue;
            if (hasCertificate()) {
                LOG.atWarn()
                        .addKeyValue(name + "-url", url)
                        .log("scheme is " + plain
                                + " while key and cert files are present; ignoring key and cert files");
            }
            if (flags.clientCertAuth()) {
                LOG.atWarn()
                        .addKeyValue(name + "-url", url)
                        .log("scheme is " + plain + " while --" + authFlag
                                + " is enabled; ignoring client cert auth for this URL");
            }
        }
    }

    /** Fails if the list lacks a cipher suite that HTTP/2 requires. A TLS 1.3-only configuration cannot have a list. */
    void checkSuites() throws StartError {
        List<String> suites = flags.fullSuites();
        if (suites.isEmpty() || suites.stream().anyMatch(HTTP2_SUITES::contains)) return;
        throw new StartError(
                "http2: TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher (need at least"
                        + " one of "
                        + String.join(" or ", HTTP2_SUITES) + ")");
    }

    /**
     * Encrypts inbound connections once {@link #load} has run. That waits until the member accepts clients, so that
     * bad files are detected at the same stage as in etcd.
     */
    RpcServer.Encryption later(boolean allowPlaintext) {
        return pipeline -> Check.present(encryptions.get(allowPlaintext)).encrypt(pipeline);
    }

    /** Creates the TLS setup for an address, which may serve plaintext too, unless that has been done. */
    public void load(boolean allowPlaintext) throws StartError {
        if (!encryptions.containsKey(allowPlaintext)) encryptions.put(allowPlaintext, encryption(allowPlaintext));
    }

    private TlsEncryption encryption(boolean allowPlaintext) throws StartError {
        try {
            checkPairs();
            checkRevocations();
            boolean required = flags.clientCertAuth() || !flags.authorities().isEmpty();
            return new TlsEncryption(
                    new TlsSettings(
                            Path.of(flags.certificate()),
                            Path.of(flags.key()),
                            required,
                            watch.authorities(flags.authorities()),
                            path(flags.revocations()),
                            flags.clientHosts(),
                            flags.allowedNames(),
                            name.equals("peer") && !flags.skipSanCheck(),
                            flags.fullSuites(),
                            flags.versions(),
                            PROTOCOLS,
                            allowPlaintext),
                    NAMES,
                    this::refused);
        } catch (GeneralSecurityException | IOException unusable) {
            throw new StartError(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    /** Creates the TLS setup for outbound connections. No certificate is presented if this side has none. */
    public TlsDialling dialling() throws StartError {
        try {
            if (hasCertificate()) checkPairs();
            boolean own = !flags.clientCertificate().isEmpty();
            return new TlsDialling(new TlsDialSettings(
                    path(own ? flags.clientCertificate() : flags.certificate()),
                    path(own ? flags.clientKey() : flags.key()),
                    watch.authorities(flags.authorities()),
                    selfSigned,
                    hasCertificate() ? flags.clientHosts() : List.of(),
                    hasCertificate() ? flags.allowedNames() : List.of(),
                    flags.fullSuites(),
                    flags.versions()));
        } catch (GeneralSecurityException | IOException unusable) {
            throw new StartError(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    private static @Nullable Path path(String text) {
        return text.isEmpty() ? null : Path.of(text);
    }

    private void checkPairs() throws StartError, IOException, GeneralSecurityException {
        if (pairsChecked) return;
        if (flags.certificate().isEmpty() || flags.key().isEmpty()) {
            throw new StartError("KeyFile and CertFile must both be present[key: " + flags.key() + ", cert: "
                    + flags.certificate() + "]");
        }
        CertifiedKey.in(Path.of(flags.certificate()), Path.of(flags.key()));
        if (flags.clientKey().isEmpty() != flags.clientCertificate().isEmpty()) {
            throw new StartError("ClientKeyFile and ClientCertFile must both be present or both absent: key: "
                    + flags.clientKey() + ", cert: " + flags.clientCertificate() + "]");
        }
        if (!flags.clientKey().isEmpty()) {
            CertifiedKey.in(Path.of(flags.clientCertificate()), Path.of(flags.clientKey()));
        }
        if (!flags.allowedNames().isEmpty() && !flags.clientHosts().isEmpty()) {
            throw new StartError("AllowedCNs and AllowedHostnames are mutually exclusive (cns="
                    + GoQuote.list(flags.allowedNames()) + ", hostnames=" + GoQuote.list(flags.clientHosts()) + ")");
        }
        watch.presented(flags.certificate());
        watch.presented(flags.clientCertificate());
        pairsChecked = true;
    }

    /** As in etcd, an unusable list does not prevent the start, since it can be mended without another. */
    private void checkRevocations() {
        String flaw = flags.revocations().isEmpty() ? "" : Revocations.flaw(Path.of(flags.revocations()));
        if (flaw.isEmpty()) return;
        LOG.atWarn()
                .addKeyValue("file", flags.revocations())
                .addKeyValue("error", flaw)
                .log("the revocation list must be a DER or PEM file; until it is, all certificates are refused");
    }

    private void refused(String remote, String serverName, List<X509Certificate> presented, String why) {
        if (selfSigned) return; // etcd does not log these with auto TLS
        LoggingEventBuilder line =
                LOG.atWarn().addKeyValue("remote-addr", remote).addKeyValue("server-name", serverName);
        if (!presented.isEmpty()) {
            line = line.addKeyValue("ip-addresses", HostNames.addresses(presented.getFirst()))
                    .addKeyValue("dns-names", HostNames.dnsNames(presented.getFirst()));
        }
        line.addKeyValue("error", why).log("rejected connection on " + name + " endpoint");
    }
}

package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import java.util.List;
import java.util.Set;

/**
 * The validated TLS flags for a member's client side or peer side.
 *
 * @param certificate certificate file; empty for none
 * @param key key file; empty for none
 * @param clientCertificate certificate file for outbound connections; empty to use the one above
 * @param clientKey key file for outbound connections; empty to use the one above
 * @param clientCertAuth whether clients must present a certificate, whose name identifies the user
 * @param authorities file of trusted CAs; empty for the system CAs
 * @param revocations CRL file; empty for none
 * @param clientHosts the remote certificate must be valid for one of these hosts; empty for any
 * @param allowedNames common names allowed in the remote certificate; empty for any
 * @param skipSanCheck whether a peer may present its certificate from any address
 * @param suites TLS 1.2 cipher suites; empty for the defaults
 * @param versions allowed TLS versions, lowest first
 * @param auto whether to generate a certificate if none is given
 * @param autoYears validity period of a generated certificate
 */
public record TlsFlags(
        String certificate,
        String key,
        String clientCertificate,
        String clientKey,
        boolean clientCertAuth,
        String authorities,
        String revocations,
        List<String> clientHosts,
        List<String> allowedNames,
        boolean skipSanCheck,
        List<String> suites,
        List<String> versions,
        boolean auto,
        long autoYears) {

    private static final String TLS12 = "TLS1.2";
    private static final String TLS13 = "TLS1.3";

    /**
     * The cipher suite names Go recognizes, two of which also have short forms. Some are no longer offered by any other
     * library.
     */
    private static final Set<String> SUITES = Set.of(
            "TLS_RSA_WITH_RC4_128_SHA",
            "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256");

    private static final Set<String> SHORT_FORMS =
            Set.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305");

    static TlsFlags client(Flags flags) throws ConfigError {
        return of(flags, "", "client-crl-file", "client-cert-allowed-hostname");
    }

    static TlsFlags peer(Flags flags) throws ConfigError {
        return of(flags, "peer-", "peer-crl-file", "peer-cert-allowed-hostname");
    }

    private static TlsFlags of(Flags flags, String prefix, String revocations, String hosts) throws ConfigError {
        List<String> suites = names(flags, "cipher-suites");
        List<String> versions = versions(flags.text("tls-min-version", TLS12), flags.text("tls-max-version", ""));
        if (!suites.isEmpty() && !versions.contains("TLSv1.2")) {
            throw new ConfigError("cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        boolean peer = !prefix.isEmpty();
        return new TlsFlags(
                flags.text(prefix + "cert-file", ""),
                flags.text(prefix + "key-file", ""),
                flags.text(prefix + "client-cert-file", ""),
                flags.text(prefix + "client-key-file", ""),
                flags.bool(prefix + "client-cert-auth", false),
                flags.text(prefix + "trusted-ca-file", ""),
                flags.text(revocations, ""),
                names(flags, hosts),
                names(flags, (peer ? "peer" : "client") + "-cert-allowed-cn"),
                peer && flags.bool("peer-skip-client-san-verification", false),
                suites,
                versions,
                flags.bool(prefix + "auto-tls", false),
                flags.number("self-signed-cert-validity", 1));
    }

    private static List<String> names(Flags flags, String name) {
        return flags.list(name, List.of()).stream()
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /** The settings for a self-signed certificate. As in etcd, only the versions and cipher suites are kept. */
    public TlsFlags selfSigned(String itsCertificate, String itsKey) {
        return new TlsFlags(
                itsCertificate,
                itsKey,
                itsCertificate,
                itsKey,
                false,
                "",
                "",
                List.of(),
                List.of(),
                false,
                suites,
                versions,
                auto,
                autoYears);
    }

    /** The TLS versions in a range given as flag values. An empty bound means the default. */
    public static List<String> versions(String min, String max) throws ConfigError {
        String least = version(min);
        String most = version(max);
        String from = least.isEmpty() ? TLS12 : least;
        String to = most.isEmpty() ? TLS13 : most;
        if (from.compareTo(to) > 0) {
            throw new ConfigError("min version (" + from + ") is greater than max version (" + to + ")");
        }
        return from.equals(to) ? List.of(name(from)) : List.of(name(from), name(to));
    }

    /** Validates a TLS version string and returns it unchanged. */
    public static String version(String word) throws ConfigError {
        if (word.isEmpty() || word.equals(TLS12) || word.equals(TLS13)) return word;
        throw new ConfigError("unexpected TLS version \"" + word + "\" (must be one of: TLS1.2, TLS1.3)");
    }

    private static String name(String version) {
        return version.replace("TLS", "TLSv");
    }

    /** Whether a certificate file or a key file is configured. */
    public boolean filesGiven() {
        return !certificate.isEmpty() || !key.isEmpty();
    }

    /** The first unknown cipher suite; empty if all are known. */
    public String unknownSuite() {
        for (String suite : suites) {
            if (!SUITES.contains(suite) && !SHORT_FORMS.contains(suite)) return suite;
        }
        return "";
    }

    /** The cipher suites, with short names expanded. */
    public List<String> fullSuites() {
        return suites.stream()
                .map(name -> SHORT_FORMS.contains(name) ? name + "_SHA256" : name)
                .toList();
    }
}

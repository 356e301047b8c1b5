package io.binnacle.etcd;

import java.util.List;
import java.util.Set;

/**
 * The flags about TLS on one side of a member, towards clients or towards other members, as given and checked.
 *
 * @param certificate file; empty for none
 * @param key file; empty for none
 * @param clientCertificate file of what is shown to others; empty for the same as above
 * @param clientKey file; empty for the same as above
 * @param clientCertAuth whether clients must show a certificate, whose name is that of a user
 * @param authorities file of the authorities of others' certificates; empty for those of the system
 * @param revocations file; empty for none
 * @param clientHosts of which another's certificate must cover one; empty for any
 * @param allowedNames of which another's certificate must have one as its common name; empty for any
 * @param skipSanCheck whether a member's certificate may be shown from any address
 * @param suites for TLS 1.2; empty for the usual ones
 * @param versions allowed, the lower first
 * @param auto whether to make a certificate where none is given
 * @param autoYears how long such a one is valid
 */
record TlsFlags(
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

    /** Names that Go knows, with the short forms of two; some of them no other library offers any more. */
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

    private static final String SHORT_FORM = "CHACHA20_POLY1305";

    /** Those towards clients. */
    static TlsFlags client(Flags flags) throws ConfigError {
        return of(flags, "", "client-crl-file", "client-cert-allowed-hostname");
    }

    /** Those towards other members. */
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

    /** What holds with a certificate of one's own making: nothing but versions and suites is kept, as by etcd. */
    TlsFlags selfMade(String itsCertificate, String itsKey) {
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

    /** The versions between two as flags name them; empty for the usual bound. */
    static List<String> versions(String min, String max) throws ConfigError {
        String least = version(min);
        String most = version(max);
        String from = least.isEmpty() ? TLS12 : least;
        String to = most.isEmpty() ? TLS13 : most;
        if (from.compareTo(to) > 0) {
            throw new ConfigError("min version (" + from + ") is greater than max version (" + to + ")");
        }
        return from.equals(to) ? List.of(name(from)) : List.of(name(from), name(to));
    }

    /** The word itself, if it is a version. */
    static String version(String word) throws ConfigError {
        if (word.isEmpty() || word.equals(TLS12) || word.equals(TLS13)) return word;
        throw new ConfigError("unexpected TLS version \"" + word + "\" (must be one of: TLS1.2, TLS1.3)");
    }

    private static String name(String version) {
        return version.replace("TLS", "TLSv");
    }

    /** Whether files of a certificate are named, be it only one of the two. */
    boolean filesGiven() {
        return !certificate.isEmpty() || !key.isEmpty();
    }

    /** The first cipher suite that nobody knows; empty if all are known. */
    String unknownSuite() {
        for (String suite : suites) {
            if (!SUITES.contains(suite) && !SUITES.contains(suite + "_SHA256")) return suite;
        }
        return "";
    }

    /** The suites by their full names. */
    List<String> fullSuites() {
        return suites.stream()
                .map(name -> name.endsWith(SHORT_FORM) ? name + "_SHA256" : name)
                .toList();
    }
}

package io.binnacle.base.pem;

import io.binnacle.base.Bytes;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a certificate chain as etcd does, checking in this order: validity period, host name, CA signature and
 * intended usage. Errors use the wording of Go's x509 package, which people search logs for. Thread-safe.
 *
 * <p>The JDK's path builder will not do. It stops at the first trusted CA, even an expired one, and checks nothing
 * about that CA, while it refuses key identifiers, key usages and common names that etcd ignores.
 */
public final class ChainCheck {

    /** The extended key usage for server certificates. */
    public static final String SERVER_USAGE = "1.3.6.1.5.5.7.3.1";
    /** The extended key usage for client certificates. */
    public static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";

    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String POLICY_CONSTRAINTS = "2.5.29.36";
    /** The extensions that may be critical. */
    private static final Set<String> UNDERSTOOD = Set.of(
            "2.5.29.15", // key usage
            HostNames.ALTERNATIVES,
            "2.5.29.19", // basic constraints
            NameConstraints.EXTENSION,
            "2.5.29.31", // CRL distribution points
            "2.5.29.32", // policies
            "2.5.29.33", // policy mappings
            POLICY_CONSTRAINTS,
            "2.5.29.37", // extended key usage
            "2.5.29.54"); // inhibit any policy

    private static final int CERT_SIGN = 5;
    private static final int RSA_BITS_MIN = 1024;
    private static final int SIGNATURES_MAX = 100;

    private final List<X509Certificate> authorities;
    private final String usage;

    /** Failure categories, each of which maps to a different TLS alert. */
    public enum Kind {
        /** Expired or not yet valid. */
        UNTIMELY,
        /** Signed by an unknown CA. */
        UNKNOWN_ISSUER,
        /** Valid, but its name is not allowed. */
        NOT_ALLOWED,
        /** Any other failure. */
        REJECTED
    }

    /** A verification failure. */
    public record Flaw(String text, Kind kind) {}

    /**
     * Creates a check that trusts the given CAs and no others.
     *
     * @param usage the usage that certificates must allow
     */
    public ChainCheck(List<X509Certificate> authorities, String usage) {
        this.authorities = List.copyOf(authorities);
        this.usage = usage;
    }

    /**
     * Verifies the first certificate; the others may lead to a CA, in any order. Returns the failure, or null if the
     * certificate is valid.
     *
     * @param host the host it must be valid for; null for any
     */
    public @Nullable Flaw flaw(List<X509Certificate> shown, @Nullable String host) {
        X509Certificate leaf = shown.getFirst();
        Search search = new Search(shown);
        Flaw own = unusable(leaf, search.now);
        if (own != null) return own;
        String mismatch = host == null ? "" : HostNames.mismatch(leaf, host);
        if (!mismatch.isEmpty()) return rejected(mismatch);
        List<X509Certificate> path = List.of(leaf);
        return (authorities.contains(leaf) ? search.accepts(path) : search.extend(path)) ? null : search.flaw();
    }

    /** A depth-first search for one good path, which remembers the best reason to give if there is none. */
    private final class Search {
        final Instant now = Instant.now();
        private final List<X509Certificate> issuers = new ArrayList<>(authorities);
        private int signatures;
        private @Nullable Flaw ofPath; // a path that reached a CA
        private @Nullable Flaw ofIssuer; // a true issuer that may not be used
        private String hint = ""; // a certificate with the issuer's name

        Search(List<X509Certificate> shown) {
            shown.stream().skip(1).filter(each -> !authorities.contains(each)).forEach(issuers::add);
        }

        /** Whether this path, leaf first, continues to a CA. */
        boolean extend(List<X509Certificate> path) {
            X509Certificate last = path.getLast();
            for (X509Certificate issuer : issuers) {
                if (!issuer.getSubjectX500Principal().equals(last.getIssuerX500Principal())) continue;
                if (path.contains(issuer)) continue;
                if (++signatures > SIGNATURES_MAX) return false;
                boolean trusted = authorities.contains(issuer);
                if (!issued(issuer, trusted, path)) continue;
                List<X509Certificate> longer = new ArrayList<>(path);
                longer.add(issuer);
                if (trusted ? accepts(longer) : extend(longer)) return true;
            }
            return false;
        }

        private boolean issued(X509Certificate issuer, boolean trusted, List<X509Certificate> path) {
            String refused = refusedSignature(path.getLast(), issuer, trusted);
            if (!refused.isEmpty()) {
                if (hint.isEmpty()) {
                    hint = " (possibly because of \"" + refused
                            + "\" while trying to verify candidate authority certificate \""
                            + HostNames.commonName(issuer) + "\")";
                }
                return false;
            }
            Flaw flaw = unusable(issuer, now);
            int belowMax = issuer.getBasicConstraints();
            if (flaw == null && belowMax >= 0 && path.size() - 1 > belowMax) {
                flaw = rejected("x509: too many intermediates for path length constraint");
            }
            if (ofIssuer == null) ofIssuer = flaw;
            return flaw == null;
        }

        /** Whether a path that ends in a CA meets the constraints of all its certificates. */
        boolean accepts(List<X509Certificate> path) {
            String barred = path.stream().allMatch(ChainCheck.this::allowsUsage)
                    ? NameConstraints.violation(path)
                    : "x509: certificate specifies an incompatible key usage";
            if (barred.isEmpty()) barred = policyViolation(path, now);
            if (!barred.isEmpty() && ofPath == null) ofPath = rejected(barred);
            return barred.isEmpty();
        }

        Flaw flaw() {
            if (ofPath != null) return ofPath;
            if (ofIssuer != null) return ofIssuer;
            return new Flaw("x509: certificate signed by unknown authority" + hint, Kind.UNKNOWN_ISSUER);
        }
    }

    private static Flaw rejected(String text) {
        return new Flaw(text, Kind.REJECTED);
    }

    /** What rules out a certificate wherever it stands in a path. */
    private static @Nullable Flaw unusable(X509Certificate certificate, Instant now) {
        Set<String> critical = certificate.getCriticalExtensionOIDs();
        if (critical != null && !UNDERSTOOD.containsAll(critical)) {
            return rejected("x509: unhandled critical extension");
        }
        if (certificate.getPublicKey() instanceof RSAPublicKey rsa
                && rsa.getModulus().bitLength() < RSA_BITS_MIN) {
            return rejected("x509: " + rsa.getModulus().bitLength() + "-bit RSA keys are insecure");
        }
        boolean early = now.isBefore(certificate.getNotBefore().toInstant());
        if (!early && !now.isAfter(certificate.getNotAfter().toInstant())) return null;
        Date bound = early ? certificate.getNotBefore() : certificate.getNotAfter();
        return new Flaw(
                "x509: certificate has expired or is not yet valid: current time " + text(now, ZoneId.systemDefault())
                        + (early ? " is before " : " is after ") + text(bound.toInstant(), ZoneOffset.UTC),
                Kind.UNTIMELY);
    }

    private static String text(Instant at, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                OffsetDateTime.ofInstant(at.truncatedTo(ChronoUnit.SECONDS), zone));
    }

    /** Explains why a certificate with the matching name is not the issuer; returns an empty string if it is. */
    private static String refusedSignature(X509Certificate certificate, X509Certificate issuer, boolean trusted) {
        // Before version 3, a certificate could not say that it is a CA.
        boolean authority = issuer.getBasicConstraints() >= 0 || (trusted && issuer.getVersion() < 3);
        boolean[] usages = issuer.getKeyUsage();
        if (!authority || (usages != null && !usages[CERT_SIGN])) {
            return "x509: invalid signature: parent certificate cannot sign this kind of certificate";
        }
        String broken = brokenAlgorithm(certificate);
        if (!broken.isEmpty()) return "x509: cannot verify signature: insecure algorithm " + broken;
        PublicKey key = issuer.getPublicKey();
        try {
            certificate.verify(key);
            return "";
        } catch (GeneralSecurityException wrong) {
            return switch (key.getAlgorithm()) {
                case "RSA" -> "crypto/rsa: verification error";
                case "EC" -> "x509: ECDSA verification failure";
                default -> "x509: Ed25519 verification failure";
            };
        }
    }

    /** The name of the signature's algorithm if its digest can be forged; otherwise an empty string. */
    private static String brokenAlgorithm(X509Certificate certificate) {
        String name = certificate.getSigAlgName();
        if (name.equals("RSASSA-PSS")) return namesDigest(certificate.getSigAlgParams()) ? "" : "SHA1-RSAPSS";
        if (name.equals("SHA1withECDSA")) return "ECDSA-SHA1";
        return name.startsWith("MD") || name.startsWith("SHA1with") ? name.replace("with", "-") : "";
    }

    /** RSA-PSS parameters begin with the digest, unless that is the default, SHA-1 (RFC 4055 §3.1). */
    private static boolean namesDigest(byte @Nullable [] parameters) {
        if (parameters == null) return false;
        try {
            return Der.read(Bytes.of(parameters)).parts().stream().anyMatch(part -> part.tag() == Der.FIELD);
        } catch (CertificateParsingException malformed) {
            return false;
        }
    }

    private boolean allowsUsage(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.isEmpty() || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException malformed) {
            return false;
        }
    }

    /** Policies matter only where an intermediate demands them. That is rare, and left to the JDK. */
    private static String policyViolation(List<X509Certificate> path, Instant now) {
        List<X509Certificate> below = path.subList(0, path.size() - 1);
        if (below.stream().allMatch(link -> link.getExtensionValue(POLICY_CONSTRAINTS) == null)) return "";
        try {
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(path.getLast(), null)));
            parameters.setRevocationEnabled(false);
            parameters.setPolicyQualifiersRejected(false);
            parameters.setDate(Date.from(now));
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(below), parameters);
            return "";
        } catch (GeneralSecurityException invalid) {
            return "x509: no valid chains built: " + invalid.getMessage();
        }
    }
}

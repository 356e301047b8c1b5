package io.binnacle.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a certificate chain as etcd does. Errors use the wording of Go's x509 package, which people search logs for.
 * Thread-safe.
 *
 * <ol>
 *   <li>Check the leaf's extensions, key and validity period, then the host name.
 *   <li>Search for a path to a trusted CA. Each issuer must be a valid CA that signed the certificate below it.
 *   <li>Check extended key usages, policies and name constraints along that path.
 *   <li>Have {@link JdkValidation} confirm the path. If this step or the previous one fails, the search continues.
 * </ol>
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
    private static final String KEY_ID = "2.5.29.14";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";
    private static final String EXTENDED_USAGE = "2.5.29.37";
    /** The extensions that may be critical. */
    private static final Set<String> UNDERSTOOD = Set.of(
            KEY_USAGE,
            EXTENDED_USAGE,
            HostNames.ALTERNATIVES,
            "2.5.29.19", // basic constraints
            JdkValidation.DISTRIBUTION_POINTS,
            NameConstraints.EXTENSION,
            Policies.EXTENSION,
            Policies.MAPPINGS,
            Policies.CONSTRAINTS,
            Policies.INHIBIT_ANY);

    private static final int CERT_SIGN = 5;
    private static final int KEY_ID_FIELD = 0x80;
    private static final int SIGNATURES_MAX = 100;

    private final List<X509Certificate> authorities;
    private final String usage;

    /** Failure categories, each of which maps to a different TLS alert. */
    public enum Kind {
        /** Expired or not yet valid. */
        EXPIRED,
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
    public @Nullable Flaw flaw(List<X509Certificate> presented, @Nullable String host) {
        X509Certificate leaf = presented.getFirst();
        Search search = new Search(presented);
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
        private @Nullable Flaw pathFlaw; // why the first path that reached a CA was rejected
        private @Nullable Flaw issuerFlaw; // why an issuer was rejected although its signature is valid
        private String hint = ""; // why a certificate with the issuer's name is not the issuer

        Search(List<X509Certificate> presented) {
            presented.stream()
                    .skip(1)
                    .filter(each -> !authorities.contains(each))
                    .forEach(issuers::add);
        }

        /** Whether this path, leaf first, continues to a CA. */
        boolean extend(List<X509Certificate> path) {
            X509Certificate last = path.getLast();
            List<X509Certificate> candidates = issuers.stream()
                    .filter(issuer -> issuer.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .sorted(Comparator.comparing(issuer -> !namesKey(last, issuer)))
                    .toList();
            for (X509Certificate issuer : candidates) {
                boolean trusted = authorities.contains(issuer);
                if (!trusted && path.stream().anyMatch(link -> sameHolder(link, issuer))) continue;
                if (++signatures > SIGNATURES_MAX) return false;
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
            if (issuerFlaw == null) issuerFlaw = flaw;
            return flaw == null;
        }

        /** Whether a path that ends in a CA meets the constraints of all its certificates. */
        boolean accepts(List<X509Certificate> path) {
            String barred = violation(path);
            if (barred.isEmpty()) barred = JdkValidation.flaw(path, now);
            if (!barred.isEmpty() && pathFlaw == null) pathFlaw = rejected(barred);
            return barred.isEmpty();
        }

        Flaw flaw() {
            if (pathFlaw != null) return pathFlaw;
            if (signatures > SIGNATURES_MAX) {
                return rejected("x509: signature check attempts limit reached while verifying certificate chain");
            }
            if (issuerFlaw != null) return issuerFlaw;
            return new Flaw("x509: certificate signed by unknown authority" + hint, Kind.UNKNOWN_ISSUER);
        }
    }

    /** Whether a certificate names this issuer's key. Among many CAs of one name, that one is tried first. */
    private static boolean namesKey(X509Certificate certificate, X509Certificate issuer) {
        try {
            Der.Element id = Der.extensionValue(issuer, KEY_ID);
            return id != null
                    && Der.extension(certificate, AUTHORITY_KEY_ID)
                            .contains(new Der.Element(KEY_ID_FIELD, id.content()));
        } catch (CertificateParsingException malformed) {
            return false;
        }
    }

    /**
     * Whether two certificates have the same subject, key and names, as renewals do. These may verify each other in any
     * order, so the search takes only one of them into a path.
     */
    private static boolean sameHolder(X509Certificate one, X509Certificate other) {
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && one.getPublicKey().equals(other.getPublicKey())
                && Arrays.equals(
                        one.getExtensionValue(HostNames.ALTERNATIVES), other.getExtensionValue(HostNames.ALTERNATIVES));
    }

    private static Flaw rejected(String text) {
        return new Flaw(text, Kind.REJECTED);
    }

    /** The checks that apply at every position in a path: extensions, key and dates. Returns null if they pass. */
    private static @Nullable Flaw unusable(X509Certificate certificate, Instant now) {
        String flaw = extensionFlaw(certificate);
        if (flaw.isEmpty()) flaw = CertificateSignatures.keyFlaw(certificate.getPublicKey());
        if (!flaw.isEmpty()) return rejected(flaw);
        boolean early = now.isBefore(certificate.getNotBefore().toInstant());
        if (!early && !now.isAfter(certificate.getNotAfter().toInstant())) return null;
        Date bound = early ? certificate.getNotBefore() : certificate.getNotAfter();
        return new Flaw(
                "x509: certificate has expired or is not yet valid: current time " + text(now, ZoneId.systemDefault())
                        + (early ? " is before " : " is after ") + text(bound.toInstant(), ZoneOffset.UTC),
                Kind.EXPIRED);
    }

    /** The JDK takes a malformed extension that is not critical for an absent one, which would allow everything. */
    private static String extensionFlaw(X509Certificate certificate) {
        Set<String> critical = Objects.requireNonNullElse(certificate.getCriticalExtensionOIDs(), Set.of());
        try {
            boolean unknownNames =
                    !HostNames.checkAlternatives(certificate) && critical.contains(HostNames.ALTERNATIVES);
            if (unknownNames || !UNDERSTOOD.containsAll(critical)) return "x509: unhandled critical extension";
            if (certificate.getKeyUsage() == null && certificate.getExtensionValue(KEY_USAGE) != null) {
                return "x509: invalid key usage";
            }
            if (certificate.getExtendedKeyUsage() == null && certificate.getExtensionValue(EXTENDED_USAGE) != null) {
                return "x509: invalid extended key usages";
            }
            return "";
        } catch (CertificateParsingException malformed) {
            return "x509: " + malformed.getMessage();
        }
    }

    private static String text(Instant at, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                OffsetDateTime.ofInstant(at.truncatedTo(ChronoUnit.SECONDS), zone));
    }

    /** Explains why a certificate with the matching name is not the issuer; returns an empty string if it is. */
    private static String refusedSignature(X509Certificate certificate, X509Certificate issuer, boolean trusted) {
        // Before version 3, a certificate could not say that it is a CA.
        boolean authority = issuer.getBasicConstraints() >= 0 || (trusted && issuer.getVersion() < 3);
        return authority && maySign(issuer.getKeyUsage())
                ? CertificateSignatures.flaw(certificate, issuer.getPublicKey())
                : "x509: invalid signature: parent certificate cannot sign this kind of certificate";
    }

    /** A key usage that lists nothing restricts nothing. */
    private static boolean maySign(boolean @Nullable [] usages) {
        return usages == null || usages[CERT_SIGN] || Arrays.equals(usages, new boolean[usages.length]);
    }

    /** The constraint that a path breaks, or an empty string. */
    private String violation(List<X509Certificate> path) {
        try {
            for (X509Certificate link : path) {
                List<String> usages = link.getExtendedKeyUsage();
                if (usages != null && !usages.isEmpty() && !usages.contains(usage) && !usages.contains(ANY_USAGE)) {
                    return "x509: certificate specifies an incompatible key usage";
                }
            }
            if (!Policies.allow(path)) return "x509: no valid chains built: 1 candidate chains with invalid policies";
            return NameConstraints.allow(path)
                    ? ""
                    : "x509: a root or intermediate certificate is not authorized to sign for this name";
        } catch (CertificateParsingException malformed) {
            return "x509: " + malformed.getMessage();
        }
    }
}

package io.binnacle.rpc.netty;

import io.binnacle.base.pem.HostNames;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the peer's certificate chain, checking in this order: validity period, host name, CA signature and intended
 * usage. Errors use the wording of Go's x509 package, which people search logs for. Thread-safe.
 */
final class ChainCheck {

    static final String SERVER_USAGE = "1.3.6.1.5.5.7.3.1";
    static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final int LONG_LENGTH = 0x80; // DER long form: the byte gives the size of the length
    private static final int CHAIN_MAX = 10;

    private final Set<X509Certificate> authorities;
    private final Set<TrustAnchor> anchors = new HashSet<>();
    private final String usage;

    /** Failure categories, each of which maps to a different TLS alert. */
    enum Kind {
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
    record Flaw(String text, Kind kind) {}

    /**
     * Creates a check that trusts the given CAs.
     *
     * @param authorities the trusted CAs; empty for the system's
     * @param usage the usage that certificates must allow
     */
    ChainCheck(List<X509Certificate> authorities, String usage) throws GeneralSecurityException {
        this.authorities = Set.copyOf(authorities.isEmpty() ? ofSystem() : authorities);
        for (X509Certificate authority : this.authorities) anchors.add(new TrustAnchor(authority, null));
        this.usage = usage;
    }

    private static List<X509Certificate> ofSystem() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }

    /**
     * Verifies a chain, given leaf first. Returns the failure, or null if the chain is valid.
     *
     * @param host the host it must be valid for; null for any
     */
    @Nullable
    Flaw flaw(List<X509Certificate> shown, @Nullable String host) {
        X509Certificate own = shown.getFirst();
        Instant now = Instant.now();
        String untimely = untimely(own, now);
        if (!untimely.isEmpty()) return new Flaw(untimely, Kind.UNTIMELY);
        if (host != null) {
            String mismatch = HostNames.mismatch(own, host);
            if (!mismatch.isEmpty()) return new Flaw(mismatch, Kind.REJECTED);
        }
        if (authorities.contains(own)) return judged(List.of(own), now);
        Set<TrustAnchor> left = new HashSet<>(anchors);
        String barred = "";
        while (true) { // terminates: each iteration removes a CA
            List<X509Certificate> chain;
            try {
                chain = chain(shown, now, left);
            } catch (GeneralSecurityException noPath) {
                return barred.isEmpty() ? withoutPath(shown, now) : new Flaw(barred, Kind.REJECTED);
            }
            String constraint = barred(chain);
            if (constraint.isEmpty()) return judged(chain, now);
            if (barred.isEmpty()) barred = constraint;
            left.removeIf(anchor -> chain.getLast().equals(anchor.getTrustedCert()));
        }
    }

    private @Nullable Flaw judged(List<X509Certificate> chain, Instant now) {
        for (X509Certificate link : chain) {
            String untimely = untimely(link, now);
            if (!untimely.isEmpty()) return new Flaw(untimely, Kind.UNTIMELY);
        }
        return chain.stream().allMatch(this::allowsUsage)
                ? null
                : new Flaw("x509: certificate specifies an incompatible key usage", Kind.REJECTED);
    }

    /**
     * Checks the constraints of the chain's root CA, since the JDK checks only those of intermediates. Returns the
     * violation, or an empty string.
     */
    private static String barred(List<X509Certificate> chain) {
        X509Certificate authority = chain.getLast();
        if (authority.getBasicConstraints() >= 0 && chain.size() - 2 > authority.getBasicConstraints()) {
            return "x509: too many intermediates for path length constraint";
        }
        byte[] names = authority.getExtensionValue(NAME_CONSTRAINTS);
        if (names == null) return "";
        X509CertSelector permitted = new X509CertSelector();
        try {
            permitted.setNameConstraints(content(names));
        } catch (IOException malformed) {
            return "x509: invalid NameConstraints extension";
        }
        return chain.subList(0, chain.size() - 1).stream().allMatch(permitted::match)
                ? ""
                : "x509: a root or intermediate certificate is not authorized to sign for this name";
    }

    /** The contents of a DER octet string. */
    private static byte[] content(byte[] octets) {
        int first = octets[1] & 0xff;
        return Arrays.copyOfRange(octets, first < LONG_LENGTH ? 2 : 2 + first - LONG_LENGTH, octets.length);
    }

    /** Builds the path from the leaf certificate to one of the given CAs, including both. */
    private List<X509Certificate> chain(List<X509Certificate> shown, Instant now, Set<TrustAnchor> to)
            throws GeneralSecurityException {
        if (to.isEmpty()) throw new CertPathBuilderException("no trusted CA");
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(shown.getFirst());
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(to, target);
        parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(shown)));
        parameters.setRevocationEnabled(false); // the configured CRL is checked elsewhere
        parameters.setDate(Date.from(now));
        parameters.setMaxPathLength(CHAIN_MAX);
        var built =
                (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
        List<X509Certificate> chain = new ArrayList<>();
        for (Certificate link : built.getCertPath().getCertificates()) chain.add((X509Certificate) link);
        chain.add(built.getTrustAnchor().getTrustedCert());
        return chain;
    }

    private boolean allowsUsage(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException malformed) {
            return false;
        }
    }

    /** Explains why there is no path from the certificate to a CA. */
    private Flaw withoutPath(List<X509Certificate> shown, Instant now) {
        List<X509Certificate> known = new ArrayList<>(shown);
        known.addAll(authorities);
        X509Certificate link = shown.getFirst();
        for (int depth = 0; depth < CHAIN_MAX; depth++) {
            X509Certificate issuer = issuer(link, known);
            if (issuer == null || issuer.equals(link)) break;
            String refused = refusedSignature(link, issuer);
            if (!refused.isEmpty()) {
                return unknown(" (possibly because of \"" + refused
                        + "\" while trying to verify candidate authority certificate \"" + HostNames.commonName(issuer)
                        + "\")");
            }
            String untimely = untimely(issuer, now);
            if (!untimely.isEmpty()) return new Flaw(untimely, Kind.UNTIMELY);
            link = issuer;
        }
        return unknown("");
    }

    private static Flaw unknown(String hint) {
        return new Flaw("x509: certificate signed by unknown authority" + hint, Kind.UNKNOWN_ISSUER);
    }

    private static @Nullable X509Certificate issuer(X509Certificate of, List<X509Certificate> known) {
        for (X509Certificate each : known) {
            if (each.getSubjectX500Principal().equals(of.getIssuerX500Principal())) return each;
        }
        return null;
    }

    /** Explains why a certificate with the matching name is not the issuer; returns an empty string if it is. */
    private static String refusedSignature(X509Certificate certificate, X509Certificate issuer) {
        boolean[] usages = issuer.getKeyUsage();
        boolean maySign = issuer.getBasicConstraints() >= 0 && (usages == null || usages[5]); // keyCertSign
        if (!maySign) return "x509: invalid signature: parent certificate cannot sign this kind of certificate";
        try {
            certificate.verify(issuer.getPublicKey());
            return "";
        } catch (GeneralSecurityException wrong) {
            return switch (issuer.getPublicKey().getAlgorithm()) {
                case "RSA" -> "crypto/rsa: verification error";
                case "EC" -> "x509: ECDSA verification failure";
                default -> "x509: Ed25519 verification failure";
            };
        }
    }

    private static String untimely(X509Certificate certificate, Instant now) {
        boolean early = now.isBefore(certificate.getNotBefore().toInstant());
        if (!early && !now.isAfter(certificate.getNotAfter().toInstant())) return "";
        Date bound = early ? certificate.getNotBefore() : certificate.getNotAfter();
        return "x509: certificate has expired or is not yet valid: current time " + text(now, ZoneId.systemDefault())
                + (early ? " is before " : " is after ") + text(bound.toInstant(), ZoneOffset.UTC);
    }

    private static String text(Instant at, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                OffsetDateTime.ofInstant(at.truncatedTo(ChronoUnit.SECONDS), zone));
    }
}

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
 * Judges the certificates that the other end shows: valid now, valid for its host, signed by an authority, meant for
 * this use; in this order and in the words of Go's x509, which people look for in logs. Safe for all threads.
 */
final class ChainCheck {

    static final String SERVER_USAGE = "1.3.6.1.5.5.7.3.1";
    static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final int LONG_LENGTH = 0x80; // from here on a length says how many bytes hold it
    private static final int CHAIN_MAX = 10;

    private final Set<X509Certificate> authorities;
    private final Set<TrustAnchor> anchors = new HashSet<>();
    private final String usage;

    /** Kinds of flaws that are answered by different alerts. */
    enum Kind {
        /** Outside its time. */
        UNTIMELY,
        /** Of nobody who is known. */
        UNKNOWN_ISSUER,
        /** Genuine, but not of an allowed name. */
        NOT_ALLOWED,
        /** All else. */
        REJECTED
    }

    /** What is wrong. */
    record Flaw(String text, Kind kind) {}

    /**
     * A check against these authorities.
     *
     * @param authorities empty for those of the system
     * @param usage that certificates must allow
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
     * What is wrong with a chain, the other end's own certificate first; null if nothing is.
     *
     * @param host that it must be valid for; null for any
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
        while (true) { // ends, as each round takes an authority away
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
     * What the constraints of a chain's authority forbid, which the JDK looks at in intermediate certificates only;
     * empty if nothing.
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

    /** What an octet string of DER holds. */
    private static byte[] content(byte[] octets) {
        int first = octets[1] & 0xff;
        return Arrays.copyOfRange(octets, first < LONG_LENGTH ? 2 : 2 + first - LONG_LENGTH, octets.length);
    }

    /** The certificates from the first shown to one of these authorities, both included. */
    private List<X509Certificate> chain(List<X509Certificate> shown, Instant now, Set<TrustAnchor> to)
            throws GeneralSecurityException {
        if (to.isEmpty()) throw new CertPathBuilderException("no authority");
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(shown.getFirst());
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(to, target);
        parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(shown)));
        parameters.setRevocationEnabled(false); // a list of one's own is looked at elsewhere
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

    /** Why there is no way from a certificate to an authority. */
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

    /** Why a certificate of the right name is not the issuer of another; empty if it is. */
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

package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Has the JDK's validator confirm a path that {@link ChainCheck} has accepted, so that a fault in one of the two admits
 * nobody. It checks the signatures, dates, CA flags, path lengths and policies of all certificates below the trusted
 * one. Name constraints are left to {@link NameConstraints}, because the JDK applies them by other rules than Go. Pure
 * functions.
 */
final class JdkValidation {
    static final String DISTRIBUTION_POINTS = "2.5.29.31";

    private JdkValidation() {}

    /** Why the JDK refuses this path, from the leaf to the trusted CA; empty if it does not. */
    static String flaw(List<X509Certificate> path, Instant now) {
        X509Certificate trusted = path.getLast();
        // By name and key, since etcd ignores a key identifier that does not match.
        var anchor = new TrustAnchor(named(trusted.getSubjectX500Principal()), trusted.getPublicKey(), null);
        try {
            List<X509Certificate> below = new ArrayList<>();
            for (X509Certificate each : path.subList(0, path.size() - 1)) {
                below.add(isReadAlike(each) ? each : new AsGoReads(each));
            }
            validate(below, anchor, now);
            return "";
        } catch (GeneralSecurityException refused) {
            return "x509: Java's validator refuses the chain: " + refused.getMessage();
        }
    }

    private static void validate(List<X509Certificate> path, TrustAnchor anchor, Instant now)
            throws GeneralSecurityException {
        PKIXParameters rules = new PKIXParameters(Set.of(anchor));
        rules.setDate(Date.from(now));
        rules.setRevocationEnabled(false);
        rules.setPolicyQualifiersRejected(false);
        rules.addCertPathChecker(new IgnoredDistributionPoints());
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), rules);
    }

    private static boolean isReadAlike(X509Certificate certificate) {
        return !(certificate instanceof LenientCertificate)
                && !certificate.getSubjectX500Principal().getName().isEmpty()
                && !listsNothing(certificate.getKeyUsage())
                && certificate.getExtensionValue(NameConstraints.EXTENSION) == null;
    }

    private static boolean listsNothing(boolean @Nullable [] usages) {
        return usages != null && Arrays.equals(usages, new boolean[usages.length]);
    }

    private static X500Principal named(X500Principal name) {
        return name.getName().isEmpty() ? LenientCertificate.PLACEHOLDER : name;
    }

    /**
     * Hides what the JDK reads otherwise than Go: an empty name, a key usage that lists nothing, and name constraints.
     * The signature is still that of the real bytes.
     */
    private static final class AsGoReads extends LenientCertificate {
        private static final long serialVersionUID = 1L;

        AsGoReads(X509Certificate real) throws CertificateException {
            super(Bytes.of(real.getEncoded()), Der.oid(NameConstraints.EXTENSION));
        }

        @Override
        public byte[] getEncoded() throws CertificateEncodingException {
            return copy.getEncoded();
        }

        @Override
        public X500Principal getIssuerX500Principal() {
            return named(super.getIssuerX500Principal());
        }

        @Override
        public X500Principal getSubjectX500Principal() {
            return named(super.getSubjectX500Principal());
        }

        @Override
        public boolean @Nullable [] getKeyUsage() {
            boolean[] usages = super.getKeyUsage();
            return listsNothing(usages) ? null : usages;
        }
    }

    /** etcd takes revocation lists only from its flags, even if a certificate insists on its own. */
    private static final class IgnoredDistributionPoints extends PKIXCertPathChecker {
        @Override
        public void init(boolean forward) {}

        @Override
        public boolean isForwardCheckingSupported() {
            return true;
        }

        @Override
        public Set<String> getSupportedExtensions() {
            return Set.of(DISTRIBUTION_POINTS);
        }

        @Override
        public void check(Certificate certificate, Collection<String> unresolved) {
            unresolved.remove(DISTRIBUTION_POINTS);
        }
    }
}

package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks certificate policies (RFC 5280 §6.1), which matter only if a certificate below the trusted CA requires an
 * explicit policy. Since we accept any policy, only the deepest level of the RFC's policy tree is kept. One object
 * checks one path.
 */
final class Policies {

    static final String EXTENSION = "2.5.29.32";
    static final String MAPPINGS = "2.5.29.33";
    static final String CONSTRAINTS = "2.5.29.36";
    static final String INHIBIT_ANY = "2.5.29.54";

    private static final Bytes ANY = Bytes.of(new byte[] {0x55, 0x1d, 0x20, 0}); // 2.5.29.32.0
    private static final int REQUIRE_EXPLICIT = 0x80;
    private static final int INHIBIT_MAPPING = 0x81;

    /** The policies that the next certificate may continue. */
    private Set<Bytes> expected = Set.of(ANY);
    // How many more certificates may follow before a policy is required, mapping ends, and anyPolicy no longer counts.
    private int untilRequired = Integer.MAX_VALUE;
    private int untilUnmapped = Integer.MAX_VALUE;
    private int untilSpecific = Integer.MAX_VALUE;

    private Policies() {}

    /** Whether a path, from the leaf to the trusted CA, has a policy throughout or needs none. */
    static boolean allow(List<X509Certificate> path) throws CertificateParsingException {
        if (path.size() == 1) return true;
        Policies policies = new Policies();
        for (int at = path.size() - 2; at > 0; at--) policies.descend(path.get(at));
        policies.narrow(path.getFirst(), false);
        policies.untilRequired--;
        policies.constrain(path.getFirst());
        return policies.untilRequired > 0 || !policies.expected.isEmpty();
    }

    private void descend(X509Certificate intermediate) throws CertificateParsingException {
        boolean selfIssued = intermediate.getSubjectX500Principal().equals(intermediate.getIssuerX500Principal());
        narrow(intermediate, selfIssued);
        map(intermediate);
        if (!selfIssued) {
            untilRequired--;
            untilUnmapped--;
            untilSpecific--;
        }
        constrain(intermediate);
    }

    private void narrow(X509Certificate certificate, boolean selfIssued) throws CertificateParsingException {
        Set<Bytes> valid = new HashSet<>();
        boolean any = false;
        for (Der.Element entry : Der.extension(certificate, EXTENSION)) {
            Bytes policy = entry.part(0).content();
            any |= policy.equals(ANY);
            if (!policy.equals(ANY) && (expected.contains(policy) || expected.contains(ANY))) valid.add(policy);
        }
        if (any && (untilSpecific > 0 || selfIssued)) valid.addAll(expected);
        expected = valid;
    }

    private void map(X509Certificate certificate) throws CertificateParsingException {
        Set<Bytes> kept = new HashSet<>(expected);
        Set<Bytes> mapped = new HashSet<>();
        for (Der.Element mapping : Der.extension(certificate, MAPPINGS)) {
            Bytes from = mapping.part(0).content();
            Bytes to = mapping.part(1).content();
            if (from.equals(ANY) || to.equals(ANY)) throw new CertificateParsingException("anyPolicy is mapped");
            kept.remove(from);
            if (untilUnmapped > 0 && expected.contains(from)) mapped.add(to);
        }
        kept.addAll(mapped);
        expected = kept;
    }

    private void constrain(X509Certificate certificate) throws CertificateParsingException {
        for (Der.Element limit : Der.extension(certificate, CONSTRAINTS)) {
            if (limit.tag() == REQUIRE_EXPLICIT) untilRequired = lowered(untilRequired, limit);
            if (limit.tag() == INHIBIT_MAPPING) untilUnmapped = lowered(untilUnmapped, limit);
        }
        Der.Element limit = Der.extensionValue(certificate, INHIBIT_ANY);
        if (limit != null) untilSpecific = lowered(untilSpecific, limit);
    }

    private static int lowered(int count, Der.Element limit) {
        return new BigInteger(1, limit.content().toByteArray())
                .min(BigInteger.valueOf(count))
                .intValue();
    }
}

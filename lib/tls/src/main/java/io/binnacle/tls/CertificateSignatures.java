package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.util.regex.Pattern;

/** Rejects weak keys and signature algorithms, and verifies signatures. Errors use Go's wording. Pure functions. */
final class CertificateSignatures {

    static final String PSS = "RSASSA-PSS";

    private static final int RSA_BITS_MIN = 1024;
    /**
     * A longer RSA exponent makes verifying as slow as signing, and an unauthenticated client can cause a hundred
     * verifications with one chain.
     */
    private static final int EXPONENT_BITS_MAX = 31;

    private static final Pattern STRONG = Pattern.compile("SHA(224|256|384|512|3-)[0-9/]*with(RSA|ECDSA)|Ed[0-9]+");
    /** The arc of SHA-2 and SHA-3: 2.16.840.1.101.3.4.2. */
    private static final Bytes STRONG_DIGESTS = Bytes.of(new byte[] {0x60, (byte) 0x86, 0x48, 1, 0x65, 3, 4, 2});

    private CertificateSignatures() {}

    /** Why a key may not be used; an empty string if it may. */
    static String keyFlaw(PublicKey key) {
        if (!(key instanceof RSAPublicKey rsa)) return "";
        int bits = rsa.getModulus().bitLength();
        if (bits < RSA_BITS_MIN) return "x509: " + bits + "-bit RSA keys are insecure";
        return rsa.getPublicExponent().bitLength() > EXPONENT_BITS_MAX ? "x509: invalid RSA public exponent" : "";
    }

    /** Why a certificate does not count as signed with a key; an empty string if it does. */
    static String flaw(X509Certificate certificate, PublicKey key) {
        String refused = keyFlaw(key);
        if (refused.isEmpty()) refused = algorithmFlaw(certificate);
        if (!refused.isEmpty()) return refused;
        try {
            certificate.verify(key);
            return "";
        } catch (GeneralSecurityException wrong) {
            return switch (key.getAlgorithm()) {
                case "RSA", PSS -> "crypto/rsa: verification error";
                case "EC" -> "x509: ECDSA verification failure";
                default -> "x509: Ed25519 verification failure";
            };
        }
    }

    private static String algorithmFlaw(X509Certificate certificate) {
        String name = certificate.getSigAlgName();
        if (name.equals(PSS)
                ? hasStrongDigest(certificate)
                : STRONG.matcher(name).matches()) {
            return "";
        }
        return "x509: cannot verify signature: "
                + switch (name) {
                    case "MD5withRSA", "SHA1withRSA" -> "insecure algorithm " + name.replace("with", "-");
                    case "SHA1withECDSA" -> "insecure algorithm ECDSA-SHA1";
                    default -> "algorithm unimplemented";
                };
    }

    /** RSA-PSS parameters begin with the digest, unless that is the default, SHA-1 (RFC 4055 §3.1). */
    private static boolean hasStrongDigest(X509Certificate certificate) {
        byte[] parameters = certificate.getSigAlgParams();
        if (parameters == null) return false;
        try {
            Der.Element first = Der.read(Bytes.of(parameters)).part(0);
            return first.tag() == Der.FIELD && first.part(0).part(0).content().startsWith(STRONG_DIGESTS);
        } catch (CertificateParsingException absent) {
            return false;
        }
    }
}

package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses keys and certificates from PEM (RFC 7468) in the formats OpenSSL and Go write: PKCS #8, PKCS #1 and SEC 1 for
 * private keys, X.509 for public keys and certificates. Pure functions.
 */
public final class PemFile {

    private static final String BEGIN = "-----BEGIN ";
    /**
     * A block starts a line or follows another, perhaps after a byte order mark or indentation; one that is commented
     * out does not count. Header lines may precede its data.
     */
    private static final Pattern BLOCK = Pattern.compile("(?md)(?:^|(?<=-----))(?:\\xef\\xbb\\xbf)?[ \\t]*+" + BEGIN
            + "([A-Z0-9 ]+)-----[ \\t\\r]*\\n(?:[^:\\n]*+:.*\\n)*+([^-]*)-----END \\1-----");
    /** INTEGER 0, the version of a PKCS #8 structure. */
    private static final byte[] VERSION = Der.integer(BigInteger.ZERO);
    /** The RSA algorithm identifier, with NULL parameters. */
    private static final byte[] RSA = Der.of(Der.SEQUENCE, Der.oid("1.2.840.113549.1.1.1"), new byte[] {5, 0});
    /** The OID for elliptic-curve keys. */
    private static final byte[] EC = Der.oid("1.2.840.10045.2.1");

    private static final Set<Integer> CURVE_BITS = Set.of(256, 384, 521);
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "Ed25519");

    private PemFile() {}

    private record Block(String label, Bytes der) {
        /** OpenSSL also writes {@code X509 CERTIFICATE} and {@code TRUSTED CERTIFICATE}. */
        boolean isCertificate() {
            return label.endsWith("CERTIFICATE");
        }
    }

    /** The labels of the PEM blocks, in order; empty if there are no blocks. */
    public static List<String> labels(Bytes text) {
        return blocks(text).stream().map(Block::label).toList();
    }

    /** The revocation lists in the input, in DER; empty if it has none, or is still being written. */
    public static List<Bytes> revocationLists(Bytes text) {
        if (endsInsideBlock(text)) return List.of();
        return blocks(text).stream()
                .filter(block -> block.label().equals("X509 CRL"))
                .map(Block::der)
                .toList();
    }

    /** Whether the last block has no end, as in a file that is still being written. */
    static boolean endsInsideBlock(Bytes text) {
        String latin = latin(text);
        int end = latin.lastIndexOf("-----END ");
        return latin.lastIndexOf(BEGIN) > end || (end >= 0 && latin.indexOf("-----", end + "-----END ".length()) < 0);
    }

    /**
     * All certificates in the input, in order; may be empty.
     *
     * @throws CertificateException with Go's message, and a cause that says what the JDK could not read
     */
    public static List<X509Certificate> certificates(Bytes text) throws CertificateException {
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks(text)) {
            if (block.isCertificate()) all.add(certificate(block));
        }
        return all;
    }

    /** The certificates in the input, without those that cannot be read. */
    static List<X509Certificate> readableCertificates(Bytes text) {
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks(text)) {
            try {
                if (block.isCertificate()) all.add(certificate(block));
            } catch (CertificateException malformed) {
                // The others still count.
            }
        }
        return all;
    }

    /** Parses one certificate in DER, also one with empty names, which the JDK alone would refuse. */
    public static X509Certificate certificate(Bytes der) throws CertificateException {
        return LenientCertificate.parse(der);
    }

    private static X509Certificate certificate(Block block) throws CertificateException {
        try {
            X509Certificate certificate = LenientCertificate.parse(block.der);
            if (certificate.getEncoded().length != block.der.length()) {
                throw new CertificateException("data follows it, such as OpenSSL's trust settings");
            }
            // The JDK parses keys on other curves, but then fails every signature.
            if (certificate.getPublicKey() instanceof ECPublicKey key
                    && !CURVE_BITS.contains(key.getParams().getOrder().bitLength())) {
                throw new CertificateException("its key is not on P-256, P-384 or P-521");
            }
            return certificate;
        } catch (CertificateException malformed) {
            throw new CertificateException("x509: malformed certificate", malformed);
        }
    }

    /**
     * The first private key in the input. As in Go, its structure tells its format, not its label.
     *
     * @throws InvalidKeyException if there is no key in a supported format
     */
    public static PrivateKey privateKey(Bytes text) throws InvalidKeyException {
        for (Block block : blocks(text)) {
            if (!block.label.endsWith("PRIVATE KEY")) continue; // curve parameters or certificates may come first
            byte[] der = block.der.toByteArray();
            try {
                Der.Element key = Der.read(block.der);
                return switch (key.part(1).tag()) {
                    case Der.INTEGER -> pkcs8(wrapped(RSA, der));
                    case Der.OCTETS ->
                        pkcs8(wrapped(
                                Der.of(Der.SEQUENCE, EC, key.part(2).content().toByteArray()), der));
                    default -> pkcs8(der);
                };
            } catch (CertificateParsingException malformed) {
                throw new InvalidKeyException("private key is encrypted or malformed", malformed);
            }
        }
        throw new InvalidKeyException("failed to find a private key in the PEM input");
    }

    /**
     * The first public key in the input, or the key of the first certificate.
     *
     * @throws InvalidKeyException if there is no key in a supported format
     */
    public static PublicKey publicKey(Bytes text) throws InvalidKeyException {
        for (Block block : blocks(text)) {
            byte[] der = block.der.toByteArray();
            if (block.label.equals("PUBLIC KEY")) return x509(der);
            if (block.label.equals("RSA PUBLIC KEY")) return x509(Der.of(Der.SEQUENCE, RSA, Der.bits(der)));
            try {
                if (block.label.equals("CERTIFICATE"))
                    return certificates(text).getFirst().getPublicKey();
            } catch (CertificateException malformed) {
                throw new InvalidKeyException(malformed.getMessage(), malformed);
            }
        }
        throw new InvalidKeyException("failed to find a public key in the PEM input");
    }

    private static String latin(Bytes text) {
        return new String(text.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    private static List<Block> blocks(Bytes text) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(latin(text));
        while (matcher.find()) {
            try {
                blocks.add(new Block(
                        matcher.group(1), Bytes.of(Base64.getMimeDecoder().decode(matcher.group(2)))));
            } catch (IllegalArgumentException notBase64) {
                // Skip the invalid block, as Go's decoder does.
            }
        }
        return blocks;
    }

    private static PrivateKey pkcs8(byte[] der) throws InvalidKeyException {
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
            } catch (GeneralSecurityException another) {
                // Try the next algorithm.
            }
        }
        throw new InvalidKeyException("private key is encrypted, or neither two-prime RSA nor on a supported curve");
    }

    private static PublicKey x509(byte[] der) throws InvalidKeyException {
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(der));
            } catch (GeneralSecurityException another) {
                // Try the next algorithm.
            }
        }
        throw new InvalidKeyException("public key is neither RSA nor on a supported curve");
    }

    private static byte[] wrapped(byte[] algorithm, byte[] key) {
        return Der.of(Der.SEQUENCE, VERSION, algorithm, Der.of(Der.OCTETS, key));
    }
}

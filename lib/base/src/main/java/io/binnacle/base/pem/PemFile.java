package io.binnacle.base.pem;

import io.binnacle.base.Bytes;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses keys and certificates from PEM (RFC 7468) in the formats OpenSSL and Go write: PKCS #8, PKCS #1 and SEC 1 for
 * private keys, X.509 for public keys and certificates. Pure functions.
 */
public final class PemFile {

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----\\r?\\n([^-]*)-----END \\1-----");
    /** INTEGER 0, the version of a PKCS #8 structure. */
    private static final byte[] VERSION = Der.integer(BigInteger.ZERO);
    /** The RSA algorithm identifier, with NULL parameters. */
    private static final byte[] RSA = Der.of(Der.SEQUENCE, Der.oid("1.2.840.113549.1.1.1"), new byte[] {5, 0});
    /** The OID for elliptic-curve keys. */
    private static final byte[] EC = Der.oid("1.2.840.10045.2.1");
    /** P-256, P-384 and P-521. */
    private static final List<byte[]> CURVES =
            List.of(Der.oid("1.2.840.10045.3.1.7"), Der.oid("1.3.132.0.34"), Der.oid("1.3.132.0.35"));

    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "Ed25519");

    private PemFile() {}

    private record Block(String label, Bytes der) {}

    /** The labels of the PEM blocks, in order; empty if there are no blocks. */
    public static List<String> labels(Bytes text) {
        return blocks(text).stream().map(Block::label).toList();
    }

    /** All certificates in the input, in order; may be empty. */
    public static List<X509Certificate> certificates(Bytes text) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks(text)) {
            if (!block.label.equals("CERTIFICATE")) continue;
            all.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.der.toByteArray())));
        }
        return all;
    }

    /**
     * The first private key in the input.
     *
     * @throws InvalidKeyException if there is no key in a supported format
     */
    public static PrivateKey privateKey(Bytes text) throws InvalidKeyException {
        for (Block block : blocks(text)) {
            switch (block.label) {
                case "PRIVATE KEY" -> {
                    return pkcs8(block.der.toByteArray());
                }
                case "RSA PRIVATE KEY" -> {
                    return pkcs8(wrapped(RSA, block.der.toByteArray()));
                }
                case "EC PRIVATE KEY" -> {
                    return pkcs8(wrapped(
                            Der.of(Der.SEQUENCE, EC, curveOf(block.der.toByteArray())), block.der.toByteArray()));
                }
                default -> {} // curve parameters or certificates may precede the key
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
            switch (block.label) {
                case "PUBLIC KEY" -> {
                    return x509(block.der.toByteArray());
                }
                case "RSA PUBLIC KEY" -> {
                    return x509(Der.of(Der.SEQUENCE, RSA, Der.bits(block.der.toByteArray())));
                }
                case "CERTIFICATE" -> {
                    try {
                        return certificates(text).getFirst().getPublicKey();
                    } catch (CertificateException malformed) {
                        throw new InvalidKeyException(malformed.getMessage(), malformed);
                    }
                }
                default -> {} // skipped, as above
            }
        }
        throw new InvalidKeyException("failed to find a public key in the PEM input");
    }

    private static List<Block> blocks(Bytes text) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(new String(text.toByteArray(), StandardCharsets.ISO_8859_1));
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
        throw new InvalidKeyException("private key is neither RSA nor on a supported curve");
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

    /** The named curve in field [0] of an SEC 1 key. */
    private static byte[] curveOf(byte[] sec1) throws InvalidKeyException {
        for (byte[] curve : CURVES) {
            for (int at = 0; at + curve.length <= sec1.length; at++) {
                if (Arrays.equals(sec1, at, at + curve.length, curve, 0, curve.length)) return curve;
            }
        }
        throw new InvalidKeyException("key uses an unknown curve");
    }
}

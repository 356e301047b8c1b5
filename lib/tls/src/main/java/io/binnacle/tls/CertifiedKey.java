package io.binnacle.tls;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.FileFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;

/**
 * A private key with its certificate chain. Invalid files are reported with Go's TLS error messages.
 *
 * @param chain the certificate chain, leaf first
 */
public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY_SUFFIX = "PRIVATE KEY";

    public CertifiedKey {
        chain = List.copyOf(chain);
    }

    /** Thrown when a certificate and a key are both valid but do not match. */
    public static final class Mismatch extends InvalidKeyException {
        private static final long serialVersionUID = 1L;

        private Mismatch(String why) {
            super(why);
        }
    }

    /** Reads a certificate and key from their files; fails as {@link #of} does. */
    public static CertifiedKey in(Path certificate, Path key) throws IOException, GeneralSecurityException {
        return of(read(certificate), read(key), certificate, key);
    }

    /**
     * Parses a certificate and key from PEM. Go can read a few more kinds, so those errors name the file.
     *
     * @throws Mismatch if they do not match
     * @throws GeneralSecurityException if either is unusable
     */
    public static CertifiedKey of(Bytes certificate, Bytes key, Path certificateFile, Path keyFile)
            throws GeneralSecurityException {
        List<String> labels = PemFile.labels(certificate);
        if (labels.isEmpty()) throw new CertificateException("tls: failed to find any PEM data in certificate input");
        if (!labels.contains(CERTIFICATE)) {
            boolean switched = labels.size() == 1 && labels.getFirst().endsWith(KEY_SUFFIX);
            throw new CertificateException(
                    switched
                            ? "tls: failed to find certificate PEM data in certificate input, but did find a private"
                                    + " key; PEM inputs may have been switched"
                            : "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM"
                                    + " blocks of the following types: " + String.join(" ", labels));
        }
        CertifiedKey pair = new CertifiedKey(certificates(certificate, certificateFile), keyOf(key, keyFile));
        PublicKey shown = pair.chain.getFirst().getPublicKey();
        if (!pair.key.getAlgorithm().equals(shown.getAlgorithm())) {
            throw new Mismatch("tls: private key type does not match public key type");
        }
        if (!belongTogether(pair.key, shown)) throw new Mismatch("tls: private key does not match public key");
        return pair;
    }

    /**
     * Whether the keys form a pair. Compares the moduli of RSA keys; otherwise signs with one key and verifies with the
     * other.
     */
    private static boolean belongTogether(PrivateKey key, PublicKey shown) throws GeneralSecurityException {
        if (key instanceof RSAKey one && shown instanceof RSAKey other) {
            return one.getModulus().equals(other.getModulus());
        }
        String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm();
        byte[] text = {1};
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(key);
        signing.update(text);
        Signature checking = Signature.getInstance(algorithm);
        checking.initVerify(shown);
        checking.update(text);
        return checking.verify(signing.sign());
    }

    /** As {@link PemFile#certificates}, but a failure also names the file and the JDK's reason. */
    static List<X509Certificate> certificates(Bytes text, Path file) throws CertificateException {
        try {
            return PemFile.certificates(text);
        } catch (CertificateException malformed) {
            String reason = Check.present(malformed.getCause()).getMessage();
            throw new CertificateException(malformed.getMessage() + " (" + file + ": " + reason + ")", malformed);
        }
    }

    private static PrivateKey keyOf(Bytes text, Path file) throws InvalidKeyException {
        List<String> labels = PemFile.labels(text);
        if (labels.isEmpty()) throw new InvalidKeyException("tls: failed to find any PEM data in key input");
        if (labels.stream().noneMatch(label -> label.endsWith(KEY_SUFFIX))) {
            throw new InvalidKeyException(
                    labels.size() == 1 && labels.getFirst().equals(CERTIFICATE)
                            ? "tls: found a certificate rather than a key in the PEM for the private key"
                            : "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after"
                                    + " skipping PEM blocks of the following types: [" + String.join(" ", labels)
                                    + "]");
        }
        try {
            return PemFile.privateKey(text);
        } catch (InvalidKeyException malformed) {
            throw new InvalidKeyException(
                    "tls: failed to parse private key (" + file + ": " + malformed.getMessage() + ")", malformed);
        }
    }

    /** Reads a small file in full. Error messages match Go's. */
    public static Bytes read(Path file) throws IOException {
        try {
            return Bytes.of(Files.readAllBytes(file));
        } catch (IOException unreadable) {
            throw new IOException("open " + file + ": " + FileFault.reason(unreadable), unreadable);
        }
    }
}

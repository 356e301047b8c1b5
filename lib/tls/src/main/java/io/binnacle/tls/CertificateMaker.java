package io.binnacle.tls;

import io.binnacle.base.url.IpLiterals;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates X.509 certificates (RFC 5280) with elliptic curve or RSA keys, either self-signed or signed by another
 * certificate, for servers that have no certificate configured. The JDK can only read certificates.
 */
public final class CertificateMaker {

    /** Asks for an RSA key in place of a curve's. */
    public static final String RSA = "RSA";

    private static final int RSA_BITS = 2048;
    private static final byte[] TRUE = {(byte) 0xff};
    private static final DateTimeFormatter UTC = DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'");
    private static final DateTimeFormatter GENERALIZED = DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'");
    private static final int UTC_TIME_UNTIL = 2050;

    private CertificateMaker() {}

    /** A certificate with its key. */
    public record Made(X509Certificate certificate, PrivateKey key) {

        public String certificatePem() throws GeneralSecurityException {
            return pem("CERTIFICATE", certificate.getEncoded());
        }

        /** The key as PEM, PKCS #8. */
        public String keyPem() {
            return pem("PRIVATE KEY", key.getEncoded());
        }
    }

    /**
     * The contents of a certificate.
     *
     * @param organization the subject's organization; empty for none
     * @param commonName the subject's common name; empty for none
     * @param hosts the host names and addresses it is valid for
     * @param authority whether it is a CA; a CA without extended key usages may sign other certificates
     * @param usages dotted OIDs of extended key usages, such as {@link #SERVER}
     */
    public record Subject(
            String organization, String commonName, List<String> hosts, boolean authority, List<String> usages) {

        /** The extended key usage for server certificates. */
        public static final String SERVER = "1.3.6.1.5.5.7.3.1";
        /** The extended key usage for client certificates. */
        public static final String CLIENT = "1.3.6.1.5.5.7.3.2";

        public Subject {
            hosts = List.copyOf(hosts);
            usages = List.copyOf(usages);
        }
    }

    /** The signature that other implementations expect for a signing key's kind and size, with its ASN.1 OID. */
    private enum Signing {
        SHA256withECDSA("1.2.840.10045.4.3.2"),
        SHA384withECDSA("1.2.840.10045.4.3.3"),
        SHA512withECDSA("1.2.840.10045.4.3.4"),
        SHA256withRSA("1.2.840.113549.1.1.11");

        private final String oid;

        Signing(String oid) {
            this.oid = oid;
        }

        byte[] algorithm() {
            return Der.of(Der.SEQUENCE, Der.oid(oid));
        }

        static Signing by(PrivateKey key) {
            if (!(key instanceof ECPrivateKey elliptic)) return SHA256withRSA;
            int bits = elliptic.getParams().getOrder().bitLength();
            return bits <= 256 ? SHA256withECDSA : bits <= 384 ? SHA384withECDSA : SHA512withECDSA;
        }
    }

    /**
     * Generates a key and its certificate.
     *
     * @param curve the curve name, such as {@code secp521r1}, or {@link #RSA}
     * @param issuer the signer; null for a self-signed certificate
     */
    public static Made make(
            Subject subject, String curve, Instant from, Instant to, @Nullable Made issuer, SecureRandom random)
            throws GeneralSecurityException {
        boolean rsa = curve.equals(RSA);
        KeyPairGenerator generator = KeyPairGenerator.getInstance(rsa ? RSA : "EC");
        generator.initialize(
                rsa ? new RSAKeyGenParameterSpec(RSA_BITS, RSAKeyGenParameterSpec.F4) : new ECGenParameterSpec(curve),
                random);
        KeyPair pair = generator.generateKeyPair();
        PrivateKey signer = issuer == null ? pair.getPrivate() : issuer.key;
        Signing signing = Signing.by(signer);
        byte[] name = name(subject);
        byte[] body = Der.of(
                Der.SEQUENCE,
                Der.of(0xa0, Der.integer(BigInteger.TWO)), // version 3
                Der.integer(new BigInteger(128, random)),
                signing.algorithm(),
                issuer == null
                        ? name
                        : issuer.certificate.getSubjectX500Principal().getEncoded(),
                Der.of(Der.SEQUENCE, time(from), time(to)),
                name,
                pair.getPublic().getEncoded(),
                Der.of(0xa3, Der.of(Der.SEQUENCE, extensions(subject))));
        Signature signature = Signature.getInstance(signing.name());
        signature.initSign(signer, random);
        signature.update(body);
        byte[] whole = Der.of(Der.SEQUENCE, body, signing.algorithm(), Der.bits(signature.sign()));
        X509Certificate certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
        return new Made(certificate, pair.getPrivate());
    }

    private static byte[] name(Subject subject) {
        List<byte[]> parts = new ArrayList<>();
        if (!subject.organization.isEmpty()) parts.add(attribute("2.5.4.10", subject.organization));
        if (!subject.commonName.isEmpty()) parts.add(attribute("2.5.4.3", subject.commonName));
        return Der.of(Der.SEQUENCE, parts.toArray(byte[][]::new));
    }

    private static byte[] attribute(String oid, String value) {
        return Der.of(Der.SET, Der.of(Der.SEQUENCE, Der.oid(oid), Der.text(Der.UTF8, value)));
    }

    private static byte[] time(Instant at) {
        ZonedDateTime utc = at.atZone(ZoneOffset.UTC);
        return utc.getYear() < UTC_TIME_UNTIL
                ? Der.text(Der.UTC_TIME, UTC.format(utc))
                : Der.text(Der.GENERALIZED_TIME, GENERALIZED.format(utc));
    }

    private static byte[] extensions(Subject subject) {
        List<byte[]> all = new ArrayList<>();
        // digitalSignature, keyEncipherment and, for a CA, cRLSign; keyCertSign if it signs other certificates rather
        // than being used directly
        byte usage = (byte) (!subject.authority ? 0xa0 : subject.usages.isEmpty() ? 0xa6 : 0xa2);
        all.add(extension("2.5.29.15", true, Der.of(Der.BIT_STRING, new byte[] {1, usage})));
        if (!subject.usages.isEmpty()) {
            List<byte[]> usages = new ArrayList<>();
            for (String each : subject.usages) usages.add(Der.oid(each));
            all.add(extension("2.5.29.37", false, Der.of(Der.SEQUENCE, usages.toArray(byte[][]::new))));
        }
        byte[] authority = subject.authority ? Der.of(Der.BOOLEAN, TRUE) : new byte[0];
        all.add(extension("2.5.29.19", true, Der.of(Der.SEQUENCE, authority)));
        if (!subject.hosts.isEmpty()) {
            List<byte[]> names = new ArrayList<>();
            for (String host : subject.hosts) names.add(alternative(host));
            all.add(extension("2.5.29.17", false, Der.of(Der.SEQUENCE, names.toArray(byte[][]::new))));
        }
        return Der.concat(all.toArray(byte[][]::new));
    }

    private static byte[] extension(String oid, boolean critical, byte[] value) {
        byte[] marked = critical ? Der.of(Der.BOOLEAN, TRUE) : new byte[0];
        return Der.of(Der.SEQUENCE, Der.oid(oid), marked, Der.of(Der.OCTETS, value));
    }

    private static byte[] alternative(String host) {
        InetAddress address = IpLiterals.parseOrNull(host);
        return address == null ? Der.text(HostNames.DNS, host) : Der.of(HostNames.IP, address.getAddress());
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}

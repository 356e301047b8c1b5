package io.binnacle.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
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
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates X.509 certificates (RFC 5280) with elliptic curve keys, either self-signed or signed by another
 * certificate, for servers that have no certificate configured. The JDK can only read certificates.
 */
public final class CertificateMaker {

    private static final Pattern IP = Pattern.compile("[0-9.]+|[0-9a-fA-F:]*:[0-9a-fA-F:.]*");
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

    /**
     * The digest that other implementations expect for a signing key's size, and the ASN.1 OID of ECDSA with that
     * digest.
     */
    private enum Signing {
        SHA256("1.2.840.10045.4.3.2"),
        SHA384("1.2.840.10045.4.3.3"),
        SHA512("1.2.840.10045.4.3.4");

        private final String oid;

        Signing(String oid) {
            this.oid = oid;
        }

        byte[] algorithm() {
            return Der.of(Der.SEQUENCE, Der.oid(oid));
        }

        static Signing by(PrivateKey key) {
            int bits = ((ECPrivateKey) key).getParams().getOrder().bitLength();
            return bits <= 256 ? SHA256 : bits <= 384 ? SHA384 : SHA512;
        }
    }

    /**
     * Generates a key and its certificate.
     *
     * @param curve the curve name, such as {@code secp521r1}
     * @param issuer the signer; null for a self-signed certificate
     */
    public static Made make(
            Subject subject, String curve, Instant from, Instant to, @Nullable Made issuer, SecureRandom random)
            throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve), random);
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
        Signature signature = Signature.getInstance(signing + "withECDSA");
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

    private static byte[] extensions(Subject subject) throws GeneralSecurityException {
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

    private static byte[] alternative(String host) throws GeneralSecurityException {
        if (!IP.matcher(host).matches()) return Der.text(0x82, host);
        try {
            return Der.of(0x87, InetAddress.getByName(host).getAddress()); // an IP literal, so no DNS lookup
        } catch (UnknownHostException malformed) {
            throw new GeneralSecurityException("no address: " + host, malformed);
        }
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}

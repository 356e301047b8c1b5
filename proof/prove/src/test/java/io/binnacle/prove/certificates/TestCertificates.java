package io.binnacle.prove.certificates;

import static io.binnacle.prove.process.CertificateFolder.BOTH;
import static io.binnacle.prove.process.CertificateFolder.CLIENT;
import static io.binnacle.prove.process.CertificateFolder.SERVER;

import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.Der;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Valid and invalid certificates for the tests of TLS. */
public final class TestCertificates {
    private TestCertificates() {}

    public static CertificateFolder in(Path temp) throws GeneralSecurityException, IOException {
        CertificateFolder all = new CertificateFolder(temp.resolve("certificates"));
        all.addAuthority("ca", "authority");
        all.addAuthority("other", "stranger");
        all.addAuthority("twin", "authority"); // a different CA with the same name
        all.add("server", "server", List.of("localhost", "127.0.0.1", "::1"), BOTH, "ca");
        all.add("second", "second", List.of("localhost", "127.0.0.1", "::1"), BOTH, "ca");
        all.add("good", "alice", List.of("alice.example"), CLIENT, "ca");
        all.add("bob", "bob", List.of("bob.example"), CLIENT, "ca");
        all.add("wild", "wild", List.of("*.wild.example"), CLIENT, "ca");
        all.add("nameless", "", List.of(), CLIENT, "ca");
        all.add("strange", "alice", List.of(), CLIENT, "other");
        all.add("twinned", "alice", List.of(), CLIENT, "twin");
        all.add("server-only", "alice", List.of(), SERVER, "ca");
        all.add("strange-server-only", "alice", List.of(), SERVER, "other");
        all.add("any-use", "alice", List.of(), List.of(), "ca");
        all.add("revoked", "revoked", List.of(), CLIENT, "ca");
        all.add("elsewhere", "peer", List.of("10.0.0.5", "10.0.0.6"), BOTH, "ca");
        all.add("elsewhere6", "peer", List.of("fd00::5"), BOTH, "ca");
        all.add("nowhere", "peer", List.of("nowhere.invalid"), BOTH, "ca");
        all.add("elsewhere-nowhere", "peer", List.of("10.0.0.5", "nowhere.invalid", "*.invalid"), BOTH, "ca");
        all.add("by-name", "peer", List.of("localhost"), BOTH, "ca");
        all.add("by-both", "peer", List.of("10.0.0.5", "localhost"), BOTH, "ca");
        Subject old = new Subject("", "old", List.of(), false, CLIENT);
        Subject early = new Subject("", "new", List.of(), false, CLIENT);
        all.add("expired", old, "ca", Instant.now().minus(Duration.ofDays(3)));
        all.add("early", early, "ca", Instant.now().plus(Duration.ofDays(2)));
        all.add("strange-expired", old, "other", Instant.now().minus(Duration.ofDays(3)));
        Files.write(
                all.file("revoked.crl"), list(all.get("revoked").certificate().getSerialNumber()));
        Files.writeString(all.file("pem.crl"), "-----BEGIN X509 CRL-----\nMAA=\n-----END X509 CRL-----\n");
        return all;
    }

    /** A revocation list with one serial number. Its signature is never checked. */
    private static byte[] list(BigInteger serial) {
        // ECDSA with SHA-256
        byte[] algorithm = Der.of(Der.SEQUENCE, new byte[] {6, 8, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 4, 3, 2});
        byte[] time = Der.of(Der.UTC_TIME, "260101000000Z".getBytes(StandardCharsets.US_ASCII));
        byte[] until = Der.of(Der.UTC_TIME, "490101000000Z".getBytes(StandardCharsets.US_ASCII));
        byte[] issuer = new X500Principal("CN=authority").getEncoded();
        byte[] entry = Der.of(Der.SEQUENCE, Der.integer(serial), time);
        byte[] body = Der.of(
                Der.SEQUENCE, Der.integer(BigInteger.ONE), algorithm, issuer, time, until, Der.of(Der.SEQUENCE, entry));
        return Der.of(Der.SEQUENCE, body, algorithm, Der.of(Der.BIT_STRING, new byte[] {0, 1}));
    }
}

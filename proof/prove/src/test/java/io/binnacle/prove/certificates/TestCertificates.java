package io.binnacle.prove.certificates;

import static io.binnacle.prove.process.CertificateFolder.BOTH;
import static io.binnacle.prove.process.CertificateFolder.CLIENT;
import static io.binnacle.prove.process.CertificateFolder.SERVER;

import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.rpc.CertificateMaker.Subject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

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
        byte[] algorithm = der(0x30, new byte[] {6, 8, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 4, 3, 2});
        byte[] time = der(23, "260101000000Z".getBytes(StandardCharsets.US_ASCII));
        byte[] until = der(23, "490101000000Z".getBytes(StandardCharsets.US_ASCII));
        byte[] name = der(
                0x31,
                der(0x30, new byte[] {6, 3, 0x55, 4, 3}, der(12, "authority".getBytes(StandardCharsets.US_ASCII))));
        byte[] issuer = der(0x30, name);
        byte[] entry = der(0x30, der(2, serial.toByteArray()), time);
        byte[] body = der(0x30, der(2, new byte[] {1}), algorithm, issuer, time, until, der(0x30, entry));
        return der(0x30, body, algorithm, der(3, new byte[] {0, 1}));
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) content.writeBytes(part);
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.write(tag);
        if (content.size() >= 0x80) whole.write(0x81);
        whole.write(content.size());
        whole.writeBytes(content.toByteArray());
        return whole.toByteArray();
    }
}

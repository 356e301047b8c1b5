package io.binnacle.prove;

import io.binnacle.rpc.CertificateMaker;
import io.binnacle.rpc.CertificateMaker.Made;
import io.binnacle.rpc.CertificateMaker.Subject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Valid and invalid certificates, as PEM files and in memory, generated in-process. Not thread-safe. */
final class TestCertificates {
    private static final List<String> CLIENT = List.of(Subject.CLIENT);
    private static final List<String> BOTH = List.of(Subject.SERVER, Subject.CLIENT);

    private final Path directory;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Made> made = new HashMap<>();

    private TestCertificates(Path directory) {
        this.directory = directory;
    }

    static TestCertificates in(Path temp) throws GeneralSecurityException, IOException {
        TestCertificates all = new TestCertificates(Files.createDirectory(temp.resolve("certificates")));
        all.add("ca", "authority", List.of(), List.of(), null);
        all.add("other", "stranger", List.of(), List.of(), null);
        all.add("twin", "authority", List.of(), List.of(), null); // a different CA with the same name
        all.add("server", "server", List.of("localhost", "127.0.0.1", "::1"), BOTH, "ca");
        all.add("second", "second", List.of("localhost", "127.0.0.1", "::1"), BOTH, "ca");
        all.add("good", "alice", List.of("alice.example"), CLIENT, "ca");
        all.add("bob", "bob", List.of("bob.example"), CLIENT, "ca");
        all.add("wild", "wild", List.of("*.wild.example"), CLIENT, "ca");
        all.add("nameless", "", List.of(), CLIENT, "ca");
        all.add("strange", "alice", List.of(), CLIENT, "other");
        all.add("twinned", "alice", List.of(), CLIENT, "twin");
        all.add("server-only", "alice", List.of(), List.of(Subject.SERVER), "ca");
        all.add("strange-server-only", "alice", List.of(), List.of(Subject.SERVER), "other");
        all.add("any-use", "alice", List.of(), List.of(), "ca");
        all.add("revoked", "revoked", List.of(), CLIENT, "ca");
        all.add("elsewhere", "peer", List.of("10.0.0.5", "10.0.0.6"), BOTH, "ca");
        all.add("elsewhere6", "peer", List.of("fd00::5"), BOTH, "ca");
        all.add("nowhere", "peer", List.of("nowhere.invalid"), BOTH, "ca");
        all.add("elsewhere-nowhere", "peer", List.of("10.0.0.5", "nowhere.invalid", "*.invalid"), BOTH, "ca");
        all.add("by-name", "peer", List.of("localhost"), BOTH, "ca");
        all.add("by-both", "peer", List.of("10.0.0.5", "localhost"), BOTH, "ca");
        Instant now = Instant.now();
        all.add(
                "expired",
                "old",
                List.of(),
                CLIENT,
                "ca",
                now.minus(Duration.ofDays(9)),
                now.minus(Duration.ofDays(2)));
        all.add("early", "new", List.of(), CLIENT, "ca", now.plus(Duration.ofDays(2)), now.plus(Duration.ofDays(9)));
        all.add(
                "strange-expired",
                "old",
                List.of(),
                CLIENT,
                "other",
                now.minus(Duration.ofDays(9)),
                now.minus(Duration.ofDays(2)));
        Files.write(
                all.directory.resolve("revoked.crl"),
                list(all.get("revoked").certificate().getSerialNumber()));
        Files.writeString(all.directory.resolve("pem.crl"), "-----BEGIN X509 CRL-----\nMAA=\n-----END X509 CRL-----\n");
        return all;
    }

    private void add(String file, String name, List<String> hosts, List<String> usages, @Nullable String issuer)
            throws GeneralSecurityException, IOException {
        Instant now = Instant.now();
        add(file, name, hosts, usages, issuer, now.minus(Duration.ofHours(1)), now.plus(Duration.ofDays(1)));
    }

    private void add(
            String file,
            String name,
            List<String> hosts,
            List<String> usages,
            @Nullable String issuer,
            Instant from,
            Instant to)
            throws GeneralSecurityException, IOException {
        Made each = CertificateMaker.make(
                new Subject(name.isEmpty() ? "nobody" : "", name, hosts, issuer == null, usages),
                "secp256r1",
                from,
                to,
                issuer == null ? null : get(issuer),
                random);
        made.put(file, each);
        Files.writeString(file(file + ".crt"), each.certificatePem());
        Files.writeString(file(file + ".key"), each.keyPem());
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

    Made get(String name) {
        Made found = made.get(name);
        if (found == null) throw new IllegalArgumentException("no certificate " + name);
        return found;
    }

    /** Resolves a file in the certificate directory. */
    Path file(String name) {
        return directory.resolve(name);
    }

    /** The flags for a certificate and its key, with a {@code prefix} such as {@code peer-}. */
    List<String> flags(String prefix, String name) {
        return List.of(
                "--" + prefix + "cert-file=" + file(name + ".crt"), "--" + prefix + "key-file=" + file(name + ".key"));
    }
}

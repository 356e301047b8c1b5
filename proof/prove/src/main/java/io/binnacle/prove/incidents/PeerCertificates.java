package io.binnacle.prove.incidents;

import io.binnacle.rpc.CertificateMaker;
import io.binnacle.rpc.CertificateMaker.Made;
import io.binnacle.rpc.CertificateMaker.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One certificate for all peers, and a file of the CAs that have issued it so far. */
final class PeerCertificates {
    private PeerCertificates() {}

    /** Makes the files, and returns the flags that name them. */
    static List<String> begin(Path directory) throws IOException, GeneralSecurityException {
        issue(directory, "first CA");
        return List.of(
                "--peer-cert-file=" + directory.resolve("peer.crt"),
                "--peer-key-file=" + directory.resolve("peer.key"),
                "--peer-trusted-ca-file=" + directory.resolve("ca.crt"),
                "--peer-client-cert-auth");
    }

    /** Adds a new CA to the file, and replaces the certificate with one of that CA. */
    static void issue(Path directory, String name) throws IOException, GeneralSecurityException {
        Made authority = make(new Subject("", name, List.of(), true, List.of()), null);
        Made peer = make(
                new Subject("", "peer", List.of("127.0.0.1"), false, List.of(Subject.SERVER, Subject.CLIENT)),
                authority);
        Files.writeString(
                directory.resolve("ca.crt"),
                authority.certificatePem(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        Files.writeString(directory.resolve("peer.key"), peer.keyPem());
        Files.writeString(directory.resolve("peer.crt"), peer.certificatePem());
    }

    private static Made make(Subject subject, @Nullable Made issuer) throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        return CertificateMaker.make(
                subject,
                "secp256r1",
                now.minus(Duration.ofHours(1)),
                now.plus(Duration.ofDays(1)),
                issuer,
                new SecureRandom());
    }
}

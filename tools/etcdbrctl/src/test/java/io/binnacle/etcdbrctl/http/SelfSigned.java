package io.binnacle.etcdbrctl.http;

import io.binnacle.rpc.CertificateMaker;
import io.binnacle.rpc.CertificateMaker.Subject;
import io.binnacle.tls.RotatingKey;
import io.binnacle.toolkit.web.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;

/** A certificate for 127.0.0.1 that is its own authority, and its key. */
public record SelfSigned(Path certificate, Path key) {
    /** Writes {@code NAME.crt} and {@code NAME.key}. */
    public static SelfSigned in(Path folder, String name) throws IOException, GeneralSecurityException {
        Subject subject = new Subject("", name, List.of("127.0.0.1"), false, List.of(Subject.CLIENT, Subject.SERVER));
        Instant now = Instant.now();
        var made = CertificateMaker.make(
                subject, "secp256r1", now.minusSeconds(60), now.plusSeconds(86_400), null, new SecureRandom());
        return new SelfSigned(
                Files.writeString(folder.resolve(name + ".crt"), made.certificatePem()),
                Files.writeString(folder.resolve(name + ".key"), made.keyPem()));
    }

    /** Presents this certificate and trusts the other. */
    public Tls trusting(SelfSigned other) throws IOException, GeneralSecurityException {
        return new Tls(new RotatingKey(certificate, key, _ -> {}, _ -> {}), Tls.authorities(other.certificate));
    }
}

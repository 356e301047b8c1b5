package io.binnacle.rpc;

import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.OwnKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Certificates and TLS clients for tests. */
public final class TlsFixtures {
    private TlsFixtures() {}

    /** A certificate that is valid for an hour on either side of now; self-signed without an issuer. */
    public static Made certificate(Subject subject, String curve, @Nullable Made issuer)
            throws GeneralSecurityException {
        Instant now = Instant.now();
        return CertificateMaker.make(
                subject, curve, now.minusSeconds(3600), now.plusSeconds(3600), issuer, new SecureRandom());
    }

    /** A certificate for clients and servers that is its own authority. */
    public static Made selfSigned(String name, String... hosts) throws GeneralSecurityException {
        List<String> usages = List.of(Subject.CLIENT, Subject.SERVER);
        String organization = name.isEmpty() ? "nobody" : ""; // a subject must not be empty
        return certificate(new Subject(organization, name, List.of(hosts), false, usages), "secp256r1", null);
    }

    /** Writes {@code NAME.crt} and {@code NAME.key}. */
    public static Made write(Made made, Path folder, String name) throws GeneralSecurityException, IOException {
        Files.writeString(folder.resolve(name + ".crt"), made.certificatePem());
        Files.writeString(folder.resolve(name + ".key"), made.keyPem());
        return made;
    }

    /** Writes a server's pair into a folder. Its settings have both versions of TLS, and restrict nothing else. */
    public static TlsSettings serving(
            Made own, Path folder, boolean wantsCertificate, Authorities authorities, String... protocols)
            throws GeneralSecurityException, IOException {
        write(own, folder, "server");
        return new TlsSettings(
                folder.resolve("server.crt"),
                folder.resolve("server.key"),
                wantsCertificate,
                authorities,
                null,
                List.of(),
                List.of(),
                false,
                List.of(),
                List.of("TLSv1.2", "TLSv1.3"),
                List.of(protocols),
                false);
    }

    /** A client that presents its certificate whatever CAs the server lists, and resumes sessions where it may. */
    public static SSLContext client(@Nullable Made own, TrustManager[] trust) throws GeneralSecurityException {
        KeyManager[] keys = own == null
                ? new KeyManager[0]
                : new KeyManager[] {new OwnKey(() -> new CertifiedKey(List.of(own.certificate()), own.key()))};
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        return context;
    }
}

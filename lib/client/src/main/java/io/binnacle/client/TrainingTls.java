package io.binnacle.client;

import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * A mutual TLS setup for training the class cache: one certificate for both ends plus its CA. They resemble a real
 * cluster's, so that all the verification code runs. Thread-safe.
 *
 * @param context presents the certificate and trusts the CA
 * @param authority the CA certificate, as PEM
 * @param certificate the certificate, as PEM
 * @param key its private key, as PEM
 */
public record TrainingTls(SSLContext context, Path authority, Path certificate, Path key) {
    /** Generates the files in a directory. */
    public static TrainingTls make(Path folder) throws IOException, GeneralSecurityException {
        Made signer = issue(new Subject("", "authority", List.of(), true, List.of()), null);
        List<String> hosts = List.of("localhost", "127.0.0.1");
        Made own = issue(new Subject("", "etcd", hosts, false, List.of(Subject.SERVER, Subject.CLIENT)), signer);

        Files.createDirectories(folder);
        Path authority = Files.writeString(folder.resolve("authority.pem"), signer.certificatePem());
        Path certificate = Files.writeString(folder.resolve("certificate.pem"), own.certificatePem());
        Path key = Files.writeString(folder.resolve("key.pem"), own.keyPem());
        CertifiedKey pair = CertifiedKey.in(certificate, key);
        SSLContext context = Trust.context(() -> pair, Trust.of(Authorities.in(authority, unused -> {})));
        return new TrainingTls(context, authority, certificate, key);
    }

    private static Made issue(Subject subject, @Nullable Made issuer) throws GeneralSecurityException {
        Instant from = Instant.now().minus(Duration.ofDays(1));
        return CertificateMaker.make(
                subject, CertificateMaker.RSA, from, from.plus(Duration.ofDays(90)), issuer, new SecureRandom());
    }

    /** Listens on a loopback port that requires clients to present the certificate too. */
    public ServerSocket listen() throws IOException {
        SSLServerSocket listener = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 16, InetAddress.getLoopbackAddress());
        SSLParameters parameters = listener.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        parameters.setNeedClientAuth(true);
        listener.setSSLParameters(parameters);
        return listener;
    }
}

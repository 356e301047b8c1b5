package io.binnacle.rpc.netty;

import io.binnacle.base.FileFault;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Checks certificates against a revocation list file. Only serial numbers are compared; the list's signature and dates
 * are ignored. Pure functions apart from reading the file.
 */
final class Revocations {

    private static final int SEQUENCE = 0x30;

    private Revocations() {}

    /**
     * Returns the reason to reject a client with these certificates, or an empty string if none is revoked. An
     * unreadable list rejects every client.
     */
    static String find(Path file, List<X509Certificate> shown) {
        try {
            byte[] der = Files.readAllBytes(file);
            // rejects PEM, which the JDK would accept
            if (der.length == 0 || der[0] != SEQUENCE) return "x509: malformed crl";
            X509CRL list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
            for (X509Certificate certificate : shown) {
                if (list.getRevokedCertificate(certificate.getSerialNumber()) == null) continue;
                String serial = certificate.getSerialNumber().toString(16); // printed as whole bytes
                return "transport: certificate serial " + (serial.length() % 2 == 0 ? "" : "0") + serial + " revoked";
            }
            return "";
        } catch (IOException unreadable) {
            return "open " + file + ": " + FileFault.reason(unreadable);
        } catch (CRLException | CertificateException malformed) {
            return "x509: malformed crl";
        }
    }
}

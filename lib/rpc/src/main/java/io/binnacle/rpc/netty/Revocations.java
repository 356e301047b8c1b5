package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.Der;
import io.binnacle.tls.PemFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks certificates against revocation lists in DER or PEM (RFC 5280 §5.1). As in etcd, only serial numbers are
 * compared; the list's issuer, signature, dates and extensions are ignored. Pure functions apart from reading the file.
 */
public final class Revocations {

    private Revocations() {}

    /** Returns the reason why a list rejects every client, or an empty string if it can be read. */
    public static String flaw(Path file) {
        return find(file, List.of());
    }

    /**
     * Returns the reason to reject a client with these certificates, or an empty string if none is revoked. An
     * unreadable list rejects every client.
     */
    static String find(Path file, List<X509Certificate> presented) {
        try {
            Bytes content = CertifiedKey.read(file);
            List<Bytes> lists = PemFile.revocationLists(content);
            Set<BigInteger> revoked = new HashSet<>();
            for (Bytes der : lists.isEmpty() ? List.of(content) : lists) revoked.addAll(serials(der));
            for (X509Certificate certificate : presented) {
                if (!revoked.contains(certificate.getSerialNumber())) continue;
                String serial = certificate.getSerialNumber().toString(16); // printed as whole bytes
                return "transport: certificate serial " + (serial.length() % 2 == 0 ? "" : "0") + serial + " revoked";
            }
            return "";
        } catch (IOException unreadable) {
            return String.valueOf(unreadable.getMessage());
        } catch (CertificateParsingException malformed) {
            return "x509: malformed crl";
        }
    }

    /** The entries are the only SEQUENCE after the time of issue. A certificate has no such time at this depth. */
    private static Set<BigInteger> serials(Bytes der) throws CertificateParsingException {
        Set<BigInteger> serials = new HashSet<>();
        boolean dated = false;
        for (Der.Element field : Der.read(der).part(0).parts()) {
            dated |= field.tag() == Der.UTC_TIME || field.tag() == Der.GENERALIZED_TIME;
            if (!dated || field.tag() != Der.SEQUENCE) continue;
            for (Der.Element entry : field.parts()) {
                Bytes serial = entry.part(0).content();
                if (serial.isEmpty()) throw new CertificateParsingException("empty serial number");
                serials.add(new BigInteger(serial.toByteArray()));
            }
        }
        if (!dated) throw new CertificateParsingException("not a revocation list");
        return serials;
    }
}

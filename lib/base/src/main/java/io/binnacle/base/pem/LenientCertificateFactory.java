package io.binnacle.base.pem;

import io.binnacle.base.Bytes;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JDK's certificate parser, which also reads a {@link LenientCertificate}. Thread-safe. */
public final class LenientCertificateFactory extends CertificateFactorySpi {

    private static final String TYPE = "X.509";
    private static final String PROVIDER = "Binnacle";

    private final CertificateFactory jdk;

    LenientCertificateFactory() throws CertificateException {
        try {
            jdk = CertificateFactory.getInstance(TYPE, "SUN");
        } catch (NoSuchProviderException absent) {
            throw new CertificateException("this Java runtime lacks its certificate parser", absent);
        }
    }

    /**
     * Makes this the parser of the whole JVM, which is the only way to reach the handshakes of the JDK and of Netty.
     * For programs, not libraries. Call before the first handshake; further calls do nothing.
     */
    public static void install() {
        Security.insertProviderAt(new Offer(), 1);
    }

    private static final class Offer extends Provider {
        private static final long serialVersionUID = 1L;

        Offer() {
            super(PROVIDER, "1", "X.509 certificates as Go reads them");
            String name = LenientCertificateFactory.class.getName();
            putService(new Service(this, "CertificateFactory", TYPE, name, List.of(), Map.of()) {
                @Override
                public Object newInstance(@Nullable Object unused) throws NoSuchAlgorithmException {
                    try {
                        return new LenientCertificateFactory();
                    } catch (CertificateException absent) {
                        throw new NoSuchAlgorithmException(absent);
                    }
                }
            });
        }
    }

    /** Handshakes and {@link PemFile} pass one certificate in memory. Other streams cannot be read twice. */
    @Override
    public X509Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
        if (!(in instanceof ByteArrayInputStream memory)) return (X509Certificate) jdk.generateCertificate(in);
        memory.mark(0);
        try {
            return (X509Certificate) jdk.generateCertificate(memory);
        } catch (CertificateException refused) {
            memory.reset();
            try {
                return new LenientCertificate(Bytes.of(memory.readAllBytes()), jdk);
            } catch (CertificateException again) {
                refused.addSuppressed(again);
                throw refused;
            }
        }
    }

    @Override
    public Collection<? extends Certificate> engineGenerateCertificates(InputStream in) throws CertificateException {
        return jdk.generateCertificates(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
        return jdk.generateCertPath(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in, String encoding) throws CertificateException {
        return jdk.generateCertPath(in, encoding);
    }

    @Override
    public CertPath engineGenerateCertPath(List<? extends Certificate> certificates) throws CertificateException {
        return jdk.generateCertPath(certificates);
    }

    @Override
    public Iterator<String> engineGetCertPathEncodings() {
        return jdk.getCertPathEncodings();
    }

    @Override
    public CRL engineGenerateCRL(InputStream in) throws CRLException {
        return jdk.generateCRL(in);
    }

    @Override
    public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
        return jdk.generateCRLs(in);
    }
}

package io.binnacle.sim.world;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/** The user named in a client's certificate. Ignored by clusters without auth. */
public enum User {
    /** Presents no certificate. */
    NOBODY(""),
    /** Has all permissions. */
    ROOT("""
        -----BEGIN CERTIFICATE-----
        MIIBLjCB4aADAgECAhQybJ4MgwS99FuubpBVJ1mRopSAjDAFBgMrZXAwDzENMAsG
        A1UEAwwEcm9vdDAgFw0yNjEyMjExNDU4NTFaGA8yMTI2MTEyNzE0NTg1MVowDzEN
        MAsGA1UEAwwEcm9vdDAqMAUGAytlcAMhAMFl4HwZ6F6u05f//vtxpjMONi4zGRsY
        44DK6Ynl9YPPo00wSzAdBgNVHQ4EFgQUMtmO1tdN6ohBbQqI9q1//U3dHaYwHwYD
        VR0jBBgwFoAUMtmO1tdN6ohBbQqI9q1//U3dHaYwCQYDVR0TBAIwADAFBgMrZXAD
        QQDOJ2Z5AeQoUc5/QgK3bTq1zXMrmLBgq7I5zLcdmOFuyGLZZVhvrIlSX7eTT+oC
        FsL/nWyFGLqxbapRXsZo7T4F
        -----END CERTIFICATE-----
        """),
    /** Has only the permissions granted to it. */
    GUEST("""
        -----BEGIN CERTIFICATE-----
        MIIBMDCB46ADAgECAhRc1Gw0oC8dPXbFqIj/Qxif64qQRjAFBgMrZXAwEDEOMAwG
        A1UEAwwFZ3Vlc3QwIBcNMjYxMjIxMTQ1ODUzWhgPMjEyNjExMjcxNDU4NTNaMBAx
        DjAMBgNVBAMMBWd1ZXN0MCowBQYDK2VwAyEAEt78FFcddG+26UQaIFmYSdraF25m
        YTgSr1LdgZc+T1yjTTBLMB0GA1UdDgQWBBTC6thU48loo/D5ejpNTcVX1pDiozAf
        BgNVHSMEGDAWgBTC6thU48loo/D5ejpNTcVX1pDiozAJBgNVHRMEAjAAMAUGAytl
        cANBAFFYUNGBdd1UtShgAwz6Wi4cyAb6SQcvhohbaZZ6FppU2c3fTUhoR3wPquMi
        rfCQ4I5aAuLE+x4Hdrg0LqygZwQ=
        -----END CERTIFICATE-----
        """);

    @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
    private final List<X509Certificate> chain;

    User(String pem) {
        this.chain = pem.isEmpty() ? List.of() : List.of(read(pem));
    }

    private static X509Certificate read(String pem) {
        try {
            ByteArrayInputStream bytes = new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes);
        } catch (CertificateException unreadable) {
            throw new IllegalStateException("a certificate of our own", unreadable);
        }
    }

    List<X509Certificate> chain() {
        return chain;
    }
}

package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The second opinion refuses by itself what a fault in our own path search would let through. */
final class JdkValidationTest {
    /** A root; another with the same name; a leaf of the first; a certificate that the leaf has signed. */
    private static final String CERTIFICATES = """
        -----BEGIN CERTIFICATE-----
        MIHcMIGPoAMCAQICAQEwBQYDK2VwMA8xDTALBgNVBAMMBHJvb3QwHhcNMjYxMjI4
        MTg1MjUzWhcNMzYxMjI1MTg1MjUzWjAPMQ0wCwYDVQQDDARyb290MCowBQYDK2Vw
        AyEAach9JtmnbejjeK4a982UiGijmFYuPcupnF003QXhnNijEDAOMAwGA1UdEwQF
        MAMBAf8wBQYDK2VwA0EAk9LbtTBQ2dhkJ0/vFVcWeQixobNzScB0fv8Urr2rvURc
        FXOSJXxXJ2FXxSED2twLIh5BiKwHZCVvJfqV98SkDw==
        -----END CERTIFICATE-----
        -----BEGIN CERTIFICATE-----
        MIHcMIGPoAMCAQICAQEwBQYDK2VwMA8xDTALBgNVBAMMBHJvb3QwHhcNMjYxMjI4
        MTg1MjUzWhcNMzYxMjI1MTg1MjUzWjAPMQ0wCwYDVQQDDARyb290MCowBQYDK2Vw
        AyEA0fTBcEm039ibtlsChDzQI93zfUHsTnRmlAtii1ij1DOjEDAOMAwGA1UdEwQF
        MAMBAf8wBQYDK2VwA0EAfwY7GAD1qGs/78b+FSO8p4d3Ncnj2jFjsjjuvT7dCXmD
        uABs6KvvWxBnZ8D+Jr6APuiCLiknven7wz/5j711Ag==
        -----END CERTIFICATE-----
        -----BEGIN CERTIFICATE-----
        MIHZMIGMoAMCAQICAQEwBQYDK2VwMA8xDTALBgNVBAMMBHJvb3QwHhcNMjYxMjI4
        MTg1MjUzWhcNMzYxMjI1MTg1MjUzWjAPMQ0wCwYDVQQDDARsZWFmMCowBQYDK2Vw
        AyEA7jruOPI9UqMMl53Tt1DGhyilNjy9WMoSOUcdcATGKFajDTALMAkGA1UdEwQC
        MAAwBQYDK2VwA0EAUAZBn1C2nxq/DjuPlbZoc75UUyYGFB/3u5F9Ui5YW9d1s1CW
        uPXSPuiTISBV4YtKT6ugIf63znWcADAzTxb1AA==
        -----END CERTIFICATE-----
        -----BEGIN CERTIFICATE-----
        MIHaMIGNoAMCAQICAQEwBQYDK2VwMA8xDTALBgNVBAMMBGxlYWYwHhcNMjYxMjI4
        MTg1MjUzWhcNMzYxMjI1MTg1MjUzWjAQMQ4wDAYDVQQDDAV1bmRlcjAqMAUGAytl
        cAMhAMOgJuI2RBjsOHO9k5cXMlHauTIi/IJSYoxsYiMxg5kZow0wCzAJBgNVHRME
        AjAAMAUGAytlcANBAJz2aLqApmkoVuL6LytZKobnJ4RCShCrWGXdm1G8VguzjPvt
        QG/t2RN0EKClhVo9vpuRPoqbYILfMtVZJT1U1w8=
        -----END CERTIFICATE-----
        """;

    @ParameterizedTest
    @CsvSource({
        "2 0, 2030, ''",
        "2 1, 2030, .*signature check failed",
        "2 0, 2040, .*validity check failed",
        "3 2 0, 2030, .*not a CA certificate"
    })
    void judgesAPath(String links, int year, String flaw) throws Exception {
        List<X509Certificate> all = PemFile.certificates(Bytes.utf8(CERTIFICATES));
        List<X509Certificate> path = Stream.of(links.split(" ", -1))
                .map(at -> all.get(Integer.parseInt(at)))
                .toList();

        assertThat(JdkValidation.flaw(path, Instant.parse(year + "-01-01T00:00:00Z")))
                .matches(flaw);
    }
}

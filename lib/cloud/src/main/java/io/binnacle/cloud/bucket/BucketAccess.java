package io.binnacle.cloud.bucket;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.PemFile;
import io.binnacle.tls.Trust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * What a bucket is built from.
 *
 * @param settings where it is
 * @param credentials as last read
 * @param transport sends all its requests
 * @param firstPause the wait after a first failed attempt
 * @param clock tells the age of an upload, and whether a lock has ended
 */
public record BucketAccess(
        CloudSettings settings,
        Credentials credentials,
        Transport transport,
        Duration firstPause,
        InstantSource clock) {

    /** Opens a transport that trusts what the credentials name. The JDK ends it once it is unreachable. */
    public static BucketAccess open(
            CloudSettings settings, Credentials credentials, Duration firstPause, InstantSource clock)
            throws IOException {
        Environment environment = settings.environment();
        var transport = new Transport(tls(credentials, environment), environment.variables(), settings.timeout());
        return new BucketAccess(settings, credentials, transport, firstPause, clock);
    }

    private static SSLContext tls(Credentials credentials, Environment environment) throws IOException {
        String pem = credentials.get("authorities", "") + "\n" + credentials.get("trustedCaCert", "");
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            if (credentials.isOn("insecureSkipVerify")) {
                environment.warnings().accept("the store's certificate is not checked, as the " + credentials + " ask");
                context.init(null, Trust.everybody(), null);
            } else if (pem.isBlank()) {
                context.init(null, null, null);
            } else {
                List<X509Certificate> authorities = new ArrayList<>(PemFile.certificates(Bytes.utf8(pem)));
                authorities.addAll(Authorities.system().current()); // the login service may have a public certificate
                context.init(null, Trust.only(authorities), null);
            }
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use the store's CA certificates: " + e.getMessage(), e);
        }
    }

    /** The endpoint that the operator chose, or else this one. */
    public String endpoint(String usual) throws IOException {
        return Urls.endpoint("the store's endpoint", settings.endpointOr(usual));
    }

    /** The current token of a workload identity, for a library that takes no checked exception. */
    public String identityToken(String file) {
        try {
            return settings.environment().text(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The transport for logins. Metadata services speak plain HTTP, and their addresses mean nothing to a proxy. */
    public Transport loginTransport() throws IOException {
        return settings.machineLogin() ? transport.withoutPlainProxy() : transport;
    }
}

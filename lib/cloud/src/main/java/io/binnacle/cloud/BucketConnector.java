package io.binnacle.cloud;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.Transport;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.PemFile;
import io.binnacle.tls.Trust;
import java.io.Closeable;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Keeps a bucket's client in step with its credentials, which are read again for every operation. Thread-safe. */
final class BucketConnector implements Closeable {
    private record Connection(BucketAccess access, Bucket bucket) {}

    private final Provider provider;
    private final CloudSettings settings;
    private final Duration firstPause;
    private final InstantSource clock;
    private @Nullable Connection connection;
    private boolean closed;

    BucketConnector(Provider provider, CloudSettings settings, Duration firstPause, InstantSource clock) {
        this.provider = provider;
        this.settings = settings;
        this.firstPause = firstPause;
        this.clock = clock;
    }

    /** A replaced transport stays open for the transfers that use it. The JDK ends it once it is unreachable. */
    synchronized Bucket bucket() throws IOException {
        if (closed) throw new IOException("the store is closed");
        Credentials credentials = new CredentialSearch(settings).find(provider);
        if (connection != null && connection.access().credentials().equals(credentials)) return connection.bucket();
        var transport = new Transport(tls(credentials), settings.environment().variables(), settings.timeout());
        var access = new BucketAccess(settings, credentials, transport, firstPause, clock);
        try {
            connection = new Connection(access, provider.connect(access));
            return connection.bucket();
        } catch (IOException e) {
            transport.close();
            throw e;
        }
    }

    private SSLContext tls(Credentials credentials) throws IOException {
        String pem = credentials.get("authorities", "") + "\n" + credentials.get("trustedCaCert", "");
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            if (credentials.isOn("insecureSkipVerify")) {
                settings.environment()
                        .warnings()
                        .accept("the store's certificate is not checked, as the " + credentials + " ask");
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

    @Override
    public synchronized void close() {
        closed = true;
        if (connection != null) connection.access().transport().close();
    }
}

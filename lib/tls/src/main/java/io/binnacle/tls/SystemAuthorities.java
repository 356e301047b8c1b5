package io.binnacle.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs of the Java runtime and of the operating system. etcd trusts the latter, where operators install their own.
 * {@code SSL_CERT_FILE} and {@code SSL_CERT_DIR} name other places, as they do for OpenSSL and Go.
 */
final class SystemAuthorities {

    private static final String BUNDLES = "/etc/ssl/ca-bundle.pem:/etc/ssl/cert.pem";
    private static final String FOLDERS = "/etc/ssl/certs:/etc/pki/tls/certs";
    private static final int FILES_MAX = 2048;

    static final List<X509Certificate> ALL = read();

    private SystemAuthorities() {}

    private static List<X509Certificate> read() {
        Set<X509Certificate> all = new LinkedHashSet<>(ofRuntime());
        List<Path> files = new ArrayList<>(places("SSL_CERT_FILE", BUNDLES));
        for (Path folder : places("SSL_CERT_DIR", FOLDERS)) {
            try (Stream<Path> listed = Files.list(folder)) {
                listed.limit(FILES_MAX).forEach(files::add);
            } catch (IOException | UncheckedIOException absent) {
                // Each distribution has only some of these places.
            }
        }
        Set<Path> seen = new LinkedHashSet<>(); // most files are links to the same few
        for (Path file : files) {
            try {
                if (Files.isRegularFile(file) && seen.add(file.toRealPath())) {
                    all.addAll(PemFile.readableCertificates(CertifiedKey.read(file)));
                }
            } catch (IOException unreadable) {
                // Such folders also hold files of other users.
            }
        }
        return List.copyOf(all);
    }

    private static List<Path> places(String variable, String usual) {
        String named = System.getenv().getOrDefault(variable, "");
        return Stream.of((named.isEmpty() ? usual : named).split(":", -1))
                .filter(place -> !place.isEmpty())
                .map(Path::of)
                .toList();
    }

    private static List<X509Certificate> ofRuntime() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("cannot read the Java runtime's CAs", broken);
        }
    }
}

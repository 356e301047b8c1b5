package io.binnacle.etcd.net;

import io.binnacle.api.status.Certificate;
import io.binnacle.api.status.Certificate.Age;
import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.base.metrics.Series;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.PemFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Watches a process's certificate files: reloads its CAs, logs certificates that have expired or soon will, and exports
 * their dates. Its thread, which starts with the first file, reads them once a second. Thread-safe; scrapes never wait
 * for it.
 */
public final class CertificateWatch implements Series.Family, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration REMINDER = Duration.ofDays(1);

    private record Logged(Age age, Instant at) {}

    /** One file in one use. It holds CAs, or else a certificate that we present. */
    private static final class Watched {
        final Path file;
        final @Nullable Authorities authorities;
        volatile List<X509Certificate> certificates = List.of();
        final Map<X509Certificate, Logged> logged = new HashMap<>(); // guarded by the watch
        Bytes parsed = Bytes.EMPTY; // likewise

        Watched(Path file, @Nullable Authorities authorities) {
            this.file = file;
            this.authorities = authorities;
        }

        String use() {
            return authorities == null ? "own" : "ca";
        }

        String label() {
            return "file=\"" + Series.escaped(file.toString()) + "\"";
        }
    }

    private final List<Watched> files = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Reads a CA file and keeps it current from now on. An empty name stands for the system's CAs. */
    public synchronized Authorities authorities(String name) throws IOException, CertificateException {
        if (name.isEmpty()) return Authorities.system();
        Path file = Path.of(name);
        for (Watched known : files) {
            if (known.file.equals(file) && known.authorities != null) return known.authorities;
        }
        Authorities authorities = Authorities.in(
                file,
                reason -> LOG.atWarn()
                        .addKeyValue("file", name)
                        .addKeyValue("error", reason)
                        .log(Authorities.WARNING));
        if (authorities.current().isEmpty()) {
            LOG.atWarn().addKeyValue("file", name).log("the CA file holds no PEM certificate; nobody is trusted");
        }
        add(new Watched(file, authorities));
        return authorities;
    }

    /** Watches the dates of a certificate that this process presents. An empty name stands for none. */
    public synchronized void presented(String name) {
        if (name.isEmpty()) return;
        Path file = Path.of(name);
        if (files.stream().noneMatch(known -> known.file.equals(file) && known.authorities == null)) {
            add(new Watched(file, null));
        }
    }

    private void add(Watched watched) {
        poll(watched);
        files.add(watched);
        if (files.size() == 1) Threads.virtual("certificates", LOG::error).start(this::run);
    }

    private void run() {
        try {
            while (!closed.await(1, TimeUnit.SECONDS)) poll();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void poll() {
        files.forEach(this::poll);
    }

    private void poll(Watched watched) {
        List<X509Certificate> found = read(watched).stream().distinct().toList();
        if (watched.authorities != null && !watched.certificates.isEmpty() && !found.equals(watched.certificates)) {
            LOG.atInfo()
                    .addKeyValue("file", watched.file.toString())
                    .addKeyValue(
                            "subjects",
                            found.stream().map(CertificateWatch::subject).toList())
                    .log("reloaded the CA file");
        }
        watched.certificates = found;
        watched.logged.keySet().retainAll(found);
        Instant now = Instant.now();
        for (X509Certificate certificate : found) {
            Age age = Certificate.of(certificate).age(now);
            Logged last = watched.logged.get(certificate);
            if (last != null
                    && last.age == age
                    && Duration.between(last.at, now).abs().compareTo(REMINDER) < 0) {
                continue;
            }
            watched.logged.put(certificate, new Logged(age, now));
            LOG.atLevel(age == Age.VALID ? Level.DEBUG : Level.WARN)
                    .addKeyValue("file", watched.file.toString())
                    .addKeyValue("use", watched.use())
                    .addKeyValue("subject", subject(certificate))
                    .addKeyValue(
                            "not-before", certificate.getNotBefore().toInstant().toString())
                    .addKeyValue(
                            "not-after", certificate.getNotAfter().toInstant().toString())
                    .log(message(age));
        }
    }

    private static String message(Age age) {
        return switch (age) {
            case EARLY -> "certificate is not valid yet; check the clock";
            case VALID -> "certificate is valid";
            case EXPIRING -> "certificate expires soon; renew it";
            case EXPIRED -> "certificate has expired; renew it";
        };
    }

    private static List<X509Certificate> read(Watched watched) {
        if (watched.authorities != null) {
            watched.authorities.reload();
            return watched.authorities.current();
        }
        try {
            Bytes text = CertifiedKey.read(watched.file);
            if (text.equals(watched.parsed)) return watched.certificates;
            List<X509Certificate> found = PemFile.certificates(text);
            watched.parsed = text;
            return found.isEmpty() ? watched.certificates : found;
        } catch (IOException | CertificateException unusable) {
            return watched.certificates; // whoever needs the file for a handshake reports this
        }
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    @Override
    public void write(StringBuilder out) {
        if (files.isEmpty()) return;
        dates(out, "binnacle_certificate_not_before_seconds", "becomes valid", X509Certificate::getNotBefore);
        dates(out, "binnacle_certificate_not_after_seconds", "expires", X509Certificate::getNotAfter);
        String stale = "binnacle_ca_file_stale";
        Series.head(out, stale, "gauge", "1 while a CA file is unusable and its previous contents are trusted.");
        for (Watched each : files) {
            if (each.authorities != null) Series.line(out, stale, each.label(), each.authorities.stale() ? 1 : 0);
        }
    }

    private void dates(StringBuilder out, String name, String event, Function<X509Certificate, Date> date) {
        Series.head(out, name, "gauge", "When a certificate " + event + ", in seconds since 1970.");
        for (Watched each : files) {
            int position = 0; // two certificates of a file may share both subject and serial number
            for (X509Certificate certificate : each.certificates) {
                String labels = each.label() + ",position=\"" + ++position + "\",subject=\""
                        + Series.escaped(subject(certificate)) + "\",use=\"" + each.use() + "\"";
                Series.line(out, name, labels, (double)
                        date.apply(certificate).toInstant().getEpochSecond());
            }
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

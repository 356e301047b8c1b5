package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The CAs that one side of a connection trusts: those of a file, which can change without a restart, or the system's.
 * While the file is unusable, the last good CAs stay trusted. Thread-safe.
 */
public final class Authorities {
    /** The log message for a file that could not be reloaded. */
    public static final String WARNING = "failed to reload the CA file; using the previous one";

    private static final Authorities SYSTEM = new Authorities(null, unused -> {});

    private final @Nullable Path file;
    private final boolean rereadable; // a pipe, such as a shell's <(…), is not
    private final Consumer<String> warn;
    private volatile List<X509Certificate> certificates = List.of();
    private volatile String reloadError = "";
    private Bytes contents = Bytes.EMPTY; // guarded by this

    private Authorities(@Nullable Path file, Consumer<String> warn) {
        this.file = file;
        this.rereadable = file != null && Files.isRegularFile(file);
        this.warn = warn;
    }

    /** The system's CAs, which are read when first needed. */
    public static Authorities system() {
        return SYSTEM;
    }

    /**
     * Reads a PEM file. As in etcd, it may hold no certificate at first; nobody is then trusted.
     *
     * @param warn receives the reason when a reload fails, once until the reason changes
     */
    public static Authorities in(Path file, Consumer<String> warn) throws IOException, CertificateException {
        Authorities authorities = new Authorities(file, warn);
        Bytes text = CertifiedKey.read(file);
        authorities.take(text, CertifiedKey.certificates(text, file));
        return authorities;
    }

    private synchronized void take(Bytes text, List<X509Certificate> found) {
        contents = text;
        if (!found.equals(certificates)) certificates = List.copyOf(found);
    }

    /** The trusted CAs. This does not read the file, and returns the same list until they change. */
    public List<X509Certificate> current() {
        return file == null ? SystemAuthorities.ALL : certificates;
    }

    /** The CAs that the operator has named: none, if the system's are trusted. */
    public List<X509Certificate> named() {
        return certificates;
    }

    /** Whether the file was unusable at the last reload. */
    public boolean stale() {
        return !reloadError.isEmpty();
    }

    /** Reads the file again. Blocks, so it is not for event loops. */
    public synchronized void reload() {
        if (file == null || !rereadable) return;
        try {
            Bytes text = CertifiedKey.read(file);
            if (!text.equals(contents)) {
                List<X509Certificate> found = CertifiedKey.certificates(text, file);
                if (PemFile.endsInsideBlock(text)) throw new CertificateException(file + " is cut short");
                if (found.isEmpty()) throw new CertificateException(file + " holds no PEM certificate");
                take(text, found);
            }
            reloadError = "";
        } catch (IOException | CertificateException unusable) {
            String reason = String.valueOf(unusable.getMessage());
            if (!reason.equals(reloadError)) warn.accept(reason);
            reloadError = reason;
        }
    }
}

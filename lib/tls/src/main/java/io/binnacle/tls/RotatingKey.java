package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A client's certificate and key, reread on each use so that they can be rotated without a restart. While the files are
 * unusable, as they are halfway through a replacement, the last good pair stays in use. Thread-safe.
 */
public final class RotatingKey implements Supplier<CertifiedKey> {
    /** The log message for files that could not be reloaded. */
    public static final String WARNING = "failed to reload the client certificate; using the previous one";

    /** An additional condition that every pair must meet. */
    @FunctionalInterface
    public interface Rule {
        /** Throws if the pair must not be presented. */
        void check(CertifiedKey pair) throws GeneralSecurityException;
    }

    private final Path certificate;
    private final Path key;
    private final Rule rule;
    private final Consumer<String> warn;

    // Guarded by this.
    private List<Bytes> contents;
    private CertifiedKey pair;
    private String reported = "";

    /**
     * Reads the files, which must be usable now.
     *
     * @param warn receives the reason when a reload fails, once until the reason changes
     */
    public RotatingKey(Path certificate, Path key, Rule rule, Consumer<String> warn)
            throws IOException, GeneralSecurityException {
        this.certificate = certificate;
        this.key = key;
        this.rule = rule;
        this.warn = warn;
        this.contents = read();
        this.pair = parse(contents);
    }

    @Override
    public synchronized CertifiedKey get() {
        try {
            List<Bytes> latest = read();
            if (!latest.equals(contents)) {
                pair = parse(latest);
                contents = latest;
            }
            reported = "";
        } catch (IOException | GeneralSecurityException unusable) {
            String reason = String.valueOf(unusable.getMessage());
            if (!reason.equals(reported)) warn.accept(reason);
            reported = reason;
        }
        return pair;
    }

    private List<Bytes> read() throws IOException {
        return List.of(CertifiedKey.read(certificate), CertifiedKey.read(key));
    }

    private CertifiedKey parse(List<Bytes> files) throws GeneralSecurityException {
        CertifiedKey parsed = CertifiedKey.of(files.getFirst(), files.getLast(), certificate, key);
        rule.check(parsed);
        return parsed;
    }
}

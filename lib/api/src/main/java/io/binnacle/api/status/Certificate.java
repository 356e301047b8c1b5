package io.binnacle.api.status;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A certificate's name and dates.
 *
 * @param holders who presents or trusts it, such as a member and its file
 */
public record Certificate(String subject, Instant notBefore, Instant notAfter, List<String> holders) {
    private static final Duration NOTICE_MAX = Duration.ofDays(30);
    /**
     * A certificate counts as expiring only in the last fifth of its lifetime. Automatic renewal commonly happens with
     * a third left, and must not cause a warning.
     */
    private static final int NOTICE_PARTS = 5;

    /** Where a certificate stands in its life. */
    public enum Age {
        EARLY,
        VALID,
        EXPIRING,
        EXPIRED
    }

    public Certificate {
        holders = List.copyOf(holders);
    }

    /** Describes a certificate that has no holder yet. */
    public static Certificate of(X509Certificate certificate) {
        return new Certificate(
                certificate.getSubjectX500Principal().getName(),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                List.of());
    }

    public Certificate heldBy(List<String> others) {
        return new Certificate(subject, notBefore, notAfter, others);
    }

    public Age age(Instant now) {
        if (now.isAfter(notAfter)) return Age.EXPIRED;
        if (now.isBefore(notBefore)) return Age.EARLY;
        Duration left = Duration.between(now, notAfter);
        boolean soon = left.compareTo(NOTICE_MAX) < 0
                && left.compareTo(Duration.between(notBefore, notAfter).dividedBy(NOTICE_PARTS)) < 0;
        return soon ? Age.EXPIRING : Age.VALID;
    }
}

package io.binnacle.etcd.config;

import io.binnacle.base.HeapShares;
import io.binnacle.base.text.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.AuditWriter;
import io.binnacle.etcd.log.LogRotation;
import io.binnacle.io.Clock;
import io.binnacle.member.serving.audit.AuditLog;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of the audit log.
 *
 * @param target a file or {@code stdout}; empty if there is no audit log
 */
public record AuditFlags(String target, AuditLog.Scope scope, LogRotation rotation) {
    private static final Logger LOG = LoggerFactory.getLogger(AuditFlags.class);

    static AuditFlags of(Flags flags) throws ConfigError {
        String target = flags.text("audit-log", "");
        String what = flags.text("audit", "changes");
        if (!what.equals("changes") && !what.equals("all")) {
            throw new ConfigError("--audit must be changes or all (set to " + GoQuote.quote(what) + ")");
        }
        if (target.equals("stderr") || target.equals("/dev/stderr")) {
            throw new ConfigError("--audit-log must be a file or stdout");
        }
        int megabytes = flags.integer("audit-megabytes", 1000);
        if (megabytes < 1) throw new ConfigError("--audit-megabytes must be at least 1 (set to " + megabytes + ")");
        Set<String> skipped = new HashSet<>();
        for (String user : flags.text("audit-skip", "").split(",", -1)) {
            if (!user.isBlank()) skipped.add(user.strip());
        }
        if (target.isEmpty() && (what.equals("all") || !skipped.isEmpty())) {
            LOG.warn("--audit and --audit-skip have no effect without --audit-log");
        }
        LogRotation tenFiles = new LogRotation(megabytes * 100_000L, 0, 9, false, false);
        return new AuditFlags(target, new AuditLog.Scope(Set.copyOf(skipped), what.equals("all")), tenFiles);
    }

    /** A writer that has not started yet; null if there is no audit log. */
    public @Nullable AuditWriter writer(Clock clock, RandomGenerator random) {
        if (target.isEmpty()) return null;
        return new AuditWriter(
                new AuditLog(scope, random.nextLong(), clock, HeapShares.PROCESS.auditBytes()), target, rotation);
    }
}

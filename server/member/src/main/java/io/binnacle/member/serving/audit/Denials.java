package io.binnacle.member.serving.audit;

import io.binnacle.api.audit.AuditRecord;
import io.binnacle.base.Check;
import io.binnacle.member.state.commands.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A denial is a request that was refused for its credentials or for lack of rights. In each period, the first few
 * denials from one source get a line of the audit log each. The rest are counted, and share one line when the period
 * ends. Thread-safe.
 */
final class Denials {
    /** Enough to show what a source tries, while a client that retries in a loop cannot flood the log. */
    private static final int LINES_MAX = 10;
    /** Bounds the map and the lines when many hosts are refused. Further ones count as one source, "others". */
    private static final int SOURCES_MAX = 256;

    private static final Set<String> TEXTS = Stream.of(
                    Refusal.PERMISSION_DENIED,
                    Refusal.USER_EMPTY,
                    Refusal.INVALID_AUTH_TOKEN,
                    Refusal.AUTHENTICATION_FAILED,
                    Refusal.NO_PASSWORD_USER)
            .map(Refusal::text)
            .collect(Collectors.toUnmodifiableSet());

    private final AuditLog log;
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    Denials(AuditLog log) {
        this.log = log;
    }

    static boolean isDenial(String error) {
        return TEXTS.contains(error);
    }

    /** {@code source} is the client's host, or the member that took the call. */
    void add(String source, AuditRecord record) {
        String counted = counts.size() < SOURCES_MAX || counts.containsKey(source) ? source : "others";
        if (counts.merge(counted, 1L, Long::sum) <= LINES_MAX) log.add(record);
    }

    void endPeriod() {
        for (String source : List.copyOf(counts.keySet())) {
            long more = Check.present(counts.remove(source)) - LINES_MAX;
            if (more > 0)
                log.add(new AuditRecord("denied").with("source", source).with("more", more));
        }
    }
}

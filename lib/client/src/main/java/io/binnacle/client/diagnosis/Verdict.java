package io.binnacle.client.diagnosis;

import java.util.List;

/** How a cluster is doing, from best to worst. */
public enum Verdict {
    /** Nothing is wrong. */
    HEALTHY,
    /** It serves, and something needs attention. */
    DEGRADED,
    /** The observer cannot tell whether it serves. */
    UNKNOWN,
    /** It refuses writes, or may lose them. */
    CRITICAL;

    /** The worst value among findings that are sorted worst first. */
    static Verdict of(List<Finding> findings) {
        return findings.isEmpty() ? HEALTHY : findings.getFirst().verdict();
    }
}

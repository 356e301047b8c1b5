package io.binnacle.client.diagnosis;

import java.util.List;

/** How a cluster is doing, from best to worst. */
public enum ClusterHealth {
    HEALTHY,
    /** It serves, and something needs attention. */
    DEGRADED,
    /** The observer cannot tell whether it serves. */
    UNKNOWN,
    /** It refuses writes, or may lose them. */
    CRITICAL;

    /** The worst value among findings that are sorted worst first. */
    static ClusterHealth of(List<HealthFinding> findings) {
        return findings.isEmpty() ? HEALTHY : findings.getFirst().verdict();
    }
}

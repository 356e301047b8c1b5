package io.binnacle.member.replication.cluster;

import io.binnacle.base.PatchReleases;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rules for deriving the cluster version from the members' server versions. */
final class VersionRules {

    /** The version of a new cluster whose members could not all be queried. */
    static final SemVer LOWEST = new SemVer(3, 0, 0);
    /** The oldest release that can share a Raft log with this server. */
    private static final SemVer OLDEST_ALIKE = new SemVer(3, 5, 0);

    private static final Logger LOG = LoggerFactory.getLogger(VersionRules.class);

    private VersionRules() {}

    /**
     * The patch release a member should be upgraded to before it shares a log with this server; null if no upgrade is
     * needed. Older etcds apply some writes that this server rejects (database full, permission denied), after which
     * their data diverges.
     */
    static @Nullable SemVer patchNeeded(SemVer server) {
        SemVer from = server.isBelow(OLDEST_ALIKE) ? OLDEST_ALIKE : server;
        int patch = from.major() == OLDEST_ALIKE.major() ? PatchReleases.firstAlike(from.minor()) : -1;
        return from.patch() < patch ? new SemVer(from.major(), from.minor(), patch) : null;
    }

    /**
     * Decides the next cluster version.
     *
     * @param current the current cluster version, null if not set yet
     * @param lowest the lowest member version, null if any member did not respond
     * @return null if no change is needed or no decision is possible
     */
    static @Nullable SemVer clusterVersion(
            @Nullable SemVer current, Membership.Downgrade downgrade, @Nullable SemVer lowest) {
        if (current == null) return lowest == null ? LOWEST : lowest.minorOnly();
        if (lowest == null) return null;
        if (!downgrade.enabled()) return current.isBelow(lowest) ? lowest.minorOnly() : null;
        SemVer target = SemVer.parse(downgrade.target());
        if (target == null || target.isSameMinor(current)) return null;
        if (target.isSameMinor(current.oneMinorBelow()) && target.isSameMinor(lowest.oneMinorBelow())) {
            return target.minorOnly();
        }
        LOG.atError()
                .addKeyValue("downgrade-target", downgrade.target())
                .addKeyValue("cluster-version", current.toString())
                .addKeyValue("minimal-server-version", lowest.toString())
                .log("Cannot downgrade from cluster-version to downgrade-target");
        return null;
    }
}

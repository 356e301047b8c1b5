package io.binnacle.member.cluster;

import io.binnacle.base.PatchReleases;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.SemVer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which version a cluster has, given those of its members' programs. */
final class VersionRules {

    /** That of a cluster whose members could not all be asked when it began. */
    static final SemVer LOWEST = new SemVer(3, 0, 0);
    /** The oldest release that may share a log with this program. */
    private static final SemVer OLDEST_ALIKE = new SemVer(3, 5, 0);

    private static final Logger LOG = LoggerFactory.getLogger(VersionRules.class);

    private VersionRules() {}

    /**
     * To which release a member of this one should be brought before it shares a log with this program; null if it may
     * stay. Older ones carry out some writes that this one refuses (a full database, users without the right), and
     * their data differ from then on.
     */
    static @Nullable SemVer patchNeeded(SemVer server) {
        SemVer from = server.isBelow(OLDEST_ALIKE) ? OLDEST_ALIKE : server;
        int patch = from.major() == OLDEST_ALIKE.major() ? PatchReleases.firstAlike(from.minor()) : -1;
        return from.patch() < patch ? new SemVer(from.major(), from.minor(), patch) : null;
    }

    /**
     * The version that the cluster should get.
     *
     * @param current that it has, null before the first
     * @param lowest that of its oldest member, null if one of them did not answer
     * @return null if all is well, or nothing can be said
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

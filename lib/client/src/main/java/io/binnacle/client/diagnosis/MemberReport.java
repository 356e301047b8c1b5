package io.binnacle.client.diagnosis;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Space;
import io.binnacle.base.Release;
import org.jspecify.annotations.Nullable;

/**
 * What a member says about itself.
 *
 * @param version the version of etcd that it is, or stands in for
 * @param release that of Binnacle; null for etcd, and if the metrics could not be read
 * @param leader that leader's id; 0 if there is none, or the member did not say which
 * @param fileBytes the size of the database file
 * @param inUseBytes the part of it that holds data
 * @param quotaBytes 0 if there is no quota, or it is unknown
 * @param revision 0 if it is unknown
 * @param memoryFull whether it refuses puts and leases for lack of memory
 * @param autopilot null if the member has none, or did not tell
 */
public record MemberReport(
        Server server,
        String version,
        @Nullable Release release,
        boolean hasLeader,
        long leader,
        long committedIndex,
        long appliedIndex,
        long fileBytes,
        long inUseBytes,
        long quotaBytes,
        long revision,
        boolean memoryFull,
        @Nullable AutopilotStatus autopilot) {

    /** Which program a member runs. */
    public enum Server {
        BINNACLE,
        ETCD,
        UNKNOWN
    }

    /** The program and its own release, for people. */
    public String program() {
        if (release != null) return "Binnacle " + release.version();
        return server == Server.ETCD ? "etcd " + version : version;
    }

    /** The same, with all else that tells two builds of Binnacle apart. */
    public String build() {
        return release == null ? program() : "Binnacle " + release;
    }

    /** What fills the database, if the member says. */
    public Space space() {
        return autopilot == null ? Space.UNKNOWN : autopilot.space();
    }

    /** What counts against the quota: the pages in use for Binnacle, the whole file for etcd and in doubt. */
    public long chargedBytes() {
        return server == Server.BINNACLE ? inUseBytes : fileBytes;
    }

    /** How much of the quota is taken, rounded down; 0 without a quota. */
    public long quotaPercent() {
        return quotaBytes == 0 ? 0 : chargedBytes() * 100 / quotaBytes;
    }
}

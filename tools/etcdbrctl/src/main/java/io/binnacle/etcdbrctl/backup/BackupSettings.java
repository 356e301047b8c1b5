package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.RetentionRequest;
import io.binnacle.etcdbrctl.schedule.Backoff;
import io.binnacle.etcdbrctl.schedule.Schedule;
import io.binnacle.objects.RateLimit;
import java.nio.file.Path;
import java.time.Duration;

/**
 * How backups are taken.
 *
 * @param bases when bases are due
 * @param verifications when the newest chain is verified
 * @param deltaPeriod how long a change may wait for its delta; zero if there are no deltas
 * @param deltaBytesMax the uncompressed size at which a delta ends early
 * @param spoolBytesMax the uncompressed size of waiting deltas at which the watch pauses
 * @param extraBaseInterval the least time between bases for changed users or failed verifications
 * @param baseLimit paces the snapshots that members send
 * @param prunePeriod zero if nothing is deleted
 * @param syncPeriod the time between copies to the secondary store
 * @param retention what is kept
 * @param backoff the pauses after failures
 * @param tempDirectory where the scratch directory is made
 */
public record BackupSettings(
        Schedule bases,
        Schedule verifications,
        Duration deltaPeriod,
        long deltaBytesMax,
        long spoolBytesMax,
        Duration extraBaseInterval,
        RateLimit baseLimit,
        Duration prunePeriod,
        Duration syncPeriod,
        RetentionRequest retention,
        Backoff backoff,
        Path tempDirectory) {
    public boolean takesDeltas() {
        return deltaPeriod.isPositive();
    }
}

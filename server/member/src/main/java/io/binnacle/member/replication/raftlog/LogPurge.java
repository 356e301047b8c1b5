package io.binnacle.member.replication.raftlog;

import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.Wal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every 30 s, removes the oldest snapshot files and log segments beyond the retention count. A pass stops at the first
 * segment that is still locked because a restart may need it. Runs off the log writer's thread, since the file system
 * takes about 200 ms to free a segment.
 */
public final class LogPurge implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(LogPurge.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Clock clock;
    private final MemberSetup.Log log;
    private final Disk disk;
    private final SnapFiles snapFiles;
    private final LongSupplier appliedIndex;
    private long nextNanos;

    /** A limit of 0 keeps everything. */
    public LogPurge(Clock clock, MemberSetup.Log log, Disk disk, SnapFiles snapFiles, LongSupplier appliedIndex) {
        this.appliedIndex = appliedIndex;
        this.clock = clock;
        this.log = log;
        this.disk = disk;
        this.snapFiles = snapFiles;
        this.nextNanos = clock.nanoTime() + PERIOD_NANOS;
    }

    @Override
    public String name() {
        return "log-purge";
    }

    @Override
    public int doWork() throws IOException {
        if (clock.nanoTime() - nextNanos < 0) return 0;
        nextNanos = clock.nanoTime() + PERIOD_NANOS;
        int removed = 0;
        if (log.snapshotsMax() > 0) removed += report(snapFiles.purge(log.snapshotsMax(), appliedIndex.getAsLong()));
        if (log.walsMax() > 0) removed += report(Wal.purge(disk, log.walDir(), log.walsMax()));
        return removed;
    }

    private static int report(List<String> names) {
        for (String name : names) LOG.atInfo().addKeyValue("path", name).log("purged");
        return names.size();
    }

    @Override
    public long nextDeadlineNanos() {
        return nextNanos;
    }
}

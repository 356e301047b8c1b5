package io.binnacle.member.replication.cluster;

import io.binnacle.backend.Backend;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.mvcc.CompactionJob;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the progress of a compaction or defragmentation that lasts for more than ten seconds. */
public final class MaintenanceLog extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceLog.class);

    // As of the last round.
    private @Nullable CompactionJob compaction;
    private boolean defragmenting;

    public MaintenanceLog(LocalMember member) {
        super("maintenance-log", member, TimeUnit.SECONDS.toNanos(10));
    }

    @Override
    protected void round() {
        CompactionJob running = member.database().store().runningCompaction();
        if (running != null && running == compaction) {
            LOG.atInfo()
                    .addKeyValue("progress", "revision " + running.reached() + " of " + running.revision())
                    .log("still compacting");
        }
        compaction = running;
        Backend backend = member.database().backend();
        if (defragmenting && backend.defragmenting()) {
            String left = HumanBytes.format(backend.sizeBytes() - backend.sizeInUseBytes());
            LOG.atInfo().addKeyValue("progress", left + " left to free").log("still defragmenting");
        }
        defragmenting = backend.defragmenting();
    }
}

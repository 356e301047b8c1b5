package io.binnacle.member.replication.ports;

import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.io.Clock;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs a defragmentation with the same messages as etcd. Thread-safe. */
final class Defragmentation {

    private static final Logger LOG = LoggerFactory.getLogger(Defragmentation.class);

    private Defragmentation() {}

    /** Starts a defragmentation; {@code file} is the database file. */
    static DefragmentJob begin(Backend backend, Path file, Clock clock) {
        long size = backend.sizeBytes();
        long used = backend.sizeInUseBytes();
        sizes(LOG.atInfo().addKeyValue("path", file.toString()), size, used).log("defragmenting");
        long began = clock.nanoTime();
        DefragmentJob job = backend.defragment();
        job.onSettled(() -> {
            if (job.state() != DefragmentJob.State.DONE) {
                LOG.atWarn()
                        .addKeyValue("path", file.toString())
                        .addKeyValue("state", job.state())
                        .log("defragmentation ended early");
                return;
            }
            long sizeNow = backend.sizeBytes();
            long usedNow = backend.sizeInUseBytes();
            sizes(
                            LOG.atInfo()
                                    .addKeyValue("path", file.toString())
                                    .addKeyValue("current-db-size-bytes-diff", sizeNow - size)
                                    .addKeyValue("current-db-size-in-use-bytes-diff", usedNow - used),
                            sizeNow,
                            usedNow)
                    .addKeyValue("took", GoDuration.format(clock.nanoTime() - began))
                    .log("finished defragmenting directory");
        });
        return job;
    }

    private static LoggingEventBuilder sizes(LoggingEventBuilder line, long size, long used) {
        return line.addKeyValue("current-db-size-bytes", size)
                .addKeyValue("current-db-size", HumanBytes.format(size))
                .addKeyValue("current-db-size-in-use-bytes", used)
                .addKeyValue("current-db-size-in-use", HumanBytes.format(used));
    }
}

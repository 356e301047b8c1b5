package io.binnacle.etcd;

import io.binnacle.backend.Backend;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.member.replication.ports.LocalMember;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code --bootstrap-defrag-threshold-megabytes}: defragments the database at startup if enough space can be
 * reclaimed. Runs while the member is serving, whereas etcd waits for it to finish.
 */
final class BootDefragmentation {

    private static final Logger LOG = LoggerFactory.getLogger(BootDefragmentation.class);
    private static final int MEGABYTE_BITS = 20;

    private BootDefragmentation() {}

    /** Starts defragmentation or logs why it is skipped; 0 megabytes disables it. The committer must be running. */
    static void begin(LocalMember member, long megabytes) {
        if (megabytes == 0) return;
        long threshold = megabytes > Long.MAX_VALUE >> MEGABYTE_BITS ? Long.MAX_VALUE : megabytes << MEGABYTE_BITS;
        Backend backend = member.database().backend();
        long size = backend.sizeBytes();
        long used = backend.sizeInUseBytes();
        if (size - used >= threshold) {
            var unused = member.database().defragment(); // no need to wait for completion
            return;
        }
        LOG.atInfo()
                .addKeyValue("current-db-size-bytes", size)
                .addKeyValue("current-db-size", HumanBytes.format(size))
                .addKeyValue("current-db-size-in-use-bytes", used)
                .addKeyValue("current-db-size-in-use", HumanBytes.format(used))
                .addKeyValue("bootstrap-defrag-threshold-bytes", threshold)
                .addKeyValue("bootstrap-defrag-threshold", HumanBytes.format(threshold))
                .log("Skipping defragmentation");
    }
}

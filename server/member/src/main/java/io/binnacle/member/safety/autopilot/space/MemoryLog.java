package io.binnacle.member.safety.autopilot.space;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when the member's memory becomes full, and when it has room again. Core thread only. */
final class MemoryLog {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryLog.class);

    private boolean full;

    void observe(MemoryUse use) {
        if (use.isFull() == full) return;
        full = use.isFull();
        (full ? LOG.atWarn().addKeyValue("remedy", use.advice()) : LOG.atInfo())
                .addKeyValue("index-bytes", use.indexBytes())
                .addKeyValue("lease-bytes", use.leaseBytes())
                .addKeyValue("admin-bytes", use.adminBytes())
                .addKeyValue("max-bytes", use.maxBytes())
                .log(full ? "memory is full; refusing puts and leases" : "memory has room again");
    }
}

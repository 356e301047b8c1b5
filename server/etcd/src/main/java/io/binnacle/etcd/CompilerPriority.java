package io.binnacle.etcd;

import io.binnacle.io.ThreadPriority;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets requests go before the optimizing compiler on a small machine (ADR 0005). */
final class CompilerPriority {
    private static final Logger LOG = LoggerFactory.getLogger(CompilerPriority.class);
    /** Leaves the compiler a tenth of a busy core. */
    private static final int NICE_STEPS = 10;

    private CompilerPriority() {}

    /** With one processor, the compiler would starve under load. With four, a request finds a free one. */
    static void lower() {
        int processors = Runtime.getRuntime().availableProcessors();
        if (processors < 2 || processors > 3) return;
        try {
            ThreadPriority.lower("C2 Compiler", NICE_STEPS);
        } catch (IOException refused) {
            LOG.atInfo().addKeyValue("error", refused.getMessage()).log("the compiler keeps its priority");
        }
    }
}

package io.binnacle.embedded;

import io.binnacle.api.etcdserverpb.RpcProto;
import io.binnacle.base.Check;
import io.binnacle.base.Threads;
import io.binnacle.embedded.log.HostLoggers;

/** Loads protobuf and etcd's messages on a second core, while the first member of a JVM loads Netty. Thread-safe. */
final class Preload {

    private static final Thread THREAD = Threads.platform("binnacle-preload", Preload::failed)
            .daemon()
            .unstarted(() -> Check.present(RpcProto.getDescriptor()));

    private Preload() {}

    static synchronized void begin() {
        if (THREAD.getState() == Thread.State.NEW) THREAD.start();
    }

    /** Call before any message is used: two threads that initialise protobuf's classes could deadlock. */
    static void await() {
        Wait.until("classes to load", () -> !THREAD.isAlive());
    }

    private static void failed(String message, Throwable cause) {
        HostLoggers.getLogger(Preload.class.getName()).error(message, cause);
    }
}

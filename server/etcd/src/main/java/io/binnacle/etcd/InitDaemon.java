package io.binnacle.etcd;

import io.binnacle.io.LocalDatagram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the init system that the process is ready, where one asks for that. */
final class InitDaemon {

    private static final Logger LOG = LoggerFactory.getLogger(InitDaemon.class);

    private InitDaemon() {}

    /** {@code socket} is where it listens, null or empty if nobody asks. A failure is told and changes nothing. */
    static void ready(@Nullable String socket) {
        LOG.info("notifying init daemon");
        try {
            if (socket != null && !socket.isEmpty()) {
                LocalDatagram.send(socket, "READY=1".getBytes(StandardCharsets.UTF_8));
            }
            LOG.info("successfully notified init daemon");
        } catch (IOException refused) {
            LOG.atError().addKeyValue("error", refused.getMessage()).log("failed to notify systemd for readiness");
        }
    }
}

package io.binnacle.etcd;

import io.binnacle.io.LocalDatagram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies the init system that the process is ready, if it expects a notification. */
final class InitDaemon {

    private static final Logger LOG = LoggerFactory.getLogger(InitDaemon.class);

    private InitDaemon() {}

    /**
     * Sends the notification to {@code socket}, which is null or empty if none is expected. A failure is only logged.
     */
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

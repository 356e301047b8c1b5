package io.binnacle.member.replication.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.function.Consumer;

/** HTTP requests to other members. Non-blocking; each callback runs once, on any thread. */
@FunctionalInterface
public interface PeerCalls {

    /** Tries the URLs in turn until one responds with any status. The timeout covers all attempts. */
    void call(
            List<String> urls,
            String method,
            String path,
            Metadata headers,
            Bytes body,
            long timeoutNanos,
            Consumer<PeerAnswer> then);

    /** These calls, but failing at once while the gate is closed. */
    default PeerCalls behind(StandbyGate gate) {
        return (urls, method, path, headers, body, timeoutNanos, then) -> {
            if (gate.isOpen()) {
                call(urls, method, path, headers, body, timeoutNanos, then);
            } else {
                then.accept(new PeerAnswer.Failed("this standby hears no leader"));
            }
        };
    }
}

package io.binnacle.etcdctl;

import io.binnacle.base.Release;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Peer;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Connects clients with etcdctl's exit codes, and logs their failed attempts as Go's client does. Thread-safe. */
final class Connector implements Client.Observer {
    private static final String FAILED = "retrying of unary invoker failed";

    private final ClientConfig config;
    private final JsonLog log;

    private Connector(ClientConfig config, JsonLog log) {
        this.config = config;
        this.log = log;
    }

    /** Like {@link #connect}, but a failed login fails the command. */
    static Client open(ClientConfig config, Console console) throws CommandFailure {
        try {
            return connect(config, console);
        } catch (RpcFailure e) {
            throw e.exit(Exits.BAD_CONNECTION);
        }
    }

    /** Connects lazily, but logs in immediately if a user is configured. */
    static Client connect(ClientConfig config, Console console) throws CommandFailure, RpcFailure {
        return connect(config, console, new JsonLog(console.err(), "etcd-client"));
    }

    static Client connect(ClientConfig config, Console console, JsonLog log) throws CommandFailure, RpcFailure {
        check(config);
        return Client.connect(config, transport(config, console), new Connector(config, log));
    }

    static void check(ClientConfig config) throws CommandFailure {
        if (config.endpoints().isEmpty()) {
            throw CommandFailure.of(Exits.BAD_CONNECTION, "etcdclient: no available endpoints");
        }
        if (config.sendBytesMax() > 0
                && config.receiveBytesMax() > 0
                && config.sendBytesMax() > config.receiveBytesMax()) {
            throw CommandFailure.of(
                    Exits.BAD_CONNECTION,
                    "gRPC message recv limit (" + config.receiveBytesMax() + " bytes) must be greater than send limit ("
                            + config.sendBytesMax() + " bytes)");
        }
    }

    static ChannelSettings transport(ClientConfig config, Console console) throws CommandFailure {
        SSLContext tls = config.secured() ? context(config.tls(), console) : null;
        return config.transport(tls, "etcdctl/" + Release.ETCD).in(console.environment());
    }

    static SSLContext context(TlsSettings tls, Console console) throws CommandFailure {
        JsonLog log = new JsonLog(console.err(), "etcd-client");
        return tls.context(console, (message, reason) -> log.line("warn", message, "error", reason));
    }

    @Override
    public void failed(Method<?, ?> method, int attempt, RpcFailure failure, @Nullable Peer peer) {
        String target = "etcd-endpoints://0x" + Integer.toHexString(System.identityHashCode(this)) + "/"
                + config.endpoints().getFirst();
        String shown = peer == null
                ? "Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}"
                : "Peer{Addr: '" + peer.remote() + "', LocalAddr: '" + peer.local() + "', AuthInfo: '" + peer.security()
                        + "'}";
        List<Object> fields = new ArrayList<>(List.of("target", target, "peer", shown, "method", method.path()));
        Collections.addAll(fields, "attempt", attempt, "error", failure.raw());
        if (!failure.hint().isEmpty()) {
            Collections.addAll(fields, "endpoints", String.join(",", config.endpoints()), "try", failure.hint());
        }
        log.line("warn", FAILED, fields.toArray());
    }
}

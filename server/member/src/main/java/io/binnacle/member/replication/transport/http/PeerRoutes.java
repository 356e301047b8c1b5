package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Message;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The transport's inbound HTTP routes, served on the peer listener. */
public final class PeerRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(PeerRoutes.class);
    private static final int MESSAGE_BYTES_MAX = 128 << 20;
    private static final Metadata ERROR =
            Metadata.of("Content-Type", "text/plain; charset=utf-8", "X-Content-Type-Options", "nosniff");

    private final RaftTransport transport;
    private final Surroundings around;
    private final LocalPeer self;
    private final SnapshotRoute snapshots;

    /** Creates the routes for a transport, storing received databases in the given directory. */
    public PeerRoutes(RaftTransport transport, SnapshotFolder folder) {
        this.transport = transport;
        this.around = transport.around();
        this.self = around.self();
        this.snapshots = new SnapshotRoute(this, around, folder);
    }

    public HttpRoutes.Builder addTo(HttpRoutes.Builder routes) {
        return routes.exact("/raft", this::message)
                .exact("/raft/snapshot", snapshots)
                .exact("/raft/probing", this::probe)
                .prefix("/raft/stream/", this::stream);
    }

    private void probe(HttpExchange exchange) {
        Instant now = Instant.ofEpochMilli(around.clock().wallMillis());
        exchange.respond(
                200,
                Metadata.of("Content-Type", "text/plain; charset=utf-8"),
                Bytes.utf8(new JsonObject().put("OK", true).put("Now", now.toString()) + "\n"));
    }

    private void message(HttpExchange exchange) {
        if (!allowed(exchange, "POST") || !welcome(exchange, clusterId())) return;
        exchange.readAll(MESSAGE_BYTES_MAX, body -> message(exchange, body), () -> {
            around.events().receiveFailed(exchange.remoteAddress());
            error(exchange, 400, "error reading raft message", clusterId());
        });
    }

    private void message(HttpExchange exchange, Bytes body) {
        Message message;
        try {
            message = MessageCodec.decode(body);
        } catch (BadFrame bad) {
            warning().addKeyValue("error", bad.getMessage()).log("failed to unmarshal Raft message");
            around.events().receiveFailed(exchange.remoteAddress());
            error(exchange, 400, "error unmarshalling raft message", clusterId());
            return;
        }
        if (message != null) {
            around.events().received(message.from(), body.length());
            Incoming.Verdict verdict = around.incoming().take(message);
            if (verdict != Incoming.Verdict.TAKEN) {
                warning().addKeyValue("error", verdict.toString()).log("failed to process Raft message");
                error(exchange, 500, "error processing raft message", clusterId());
                return;
            }
        }
        exchange.respond(204, clusterId(), Bytes.EMPTY);
    }

    private void stream(HttpExchange exchange) {
        if (!allowed(exchange, "GET")) return;
        Metadata answer = Metadata.of(
                "X-Etcd-Cluster-Id",
                self.hexClusterId(),
                "X-Server-Version",
                self.version().toString());
        DiallingPeer caller = caller(exchange.headers());
        if (caller != null) around.incoming().inbox().called(caller);
        String refusal = refusal(exchange);
        if (refusal != null) {
            error(exchange, 412, refusal, answer);
            return;
        }
        String[] path = exchange.path().split("/", -1); // "", raft, stream, kind, id
        StreamKind kind = path.length == 5 ? StreamKind.ofPath(path[3]) : null;
        if (kind == null) {
            error(exchange, 404, "invalid path", answer);
            return;
        }
        Long from = idOf(path[4]);
        if (from == null) {
            warning().addKeyValue("path", path[4]).log("failed to parse path into ID");
            error(exchange, 404, "invalid from", answer);
        } else if (around.incoming().inbox().removed(from)) {
            warning()
                    .addKeyValue("remote-peer-id-stream-handler", self.hexId())
                    .addKeyValue("remote-peer-id-from", Member.hex(from))
                    .log("rejected stream from remote peer because it was removed");
            error(exchange, 410, "removed member", answer);
        } else {
            stream(exchange, kind, from, answer);
        }
    }

    private void stream(HttpExchange exchange, StreamKind kind, long from, Metadata answer) {
        PeerLink link = transport.peer(from);
        String to = exchange.headers().get("X-Raft-To");
        if (link == null) {
            metBy(exchange);
            // A standby posts nothing, so only this stream can take its answers to a leader that joined in its absence.
            if (around.incoming().inbox().gate().applies()) link = transport.remote(from);
        }
        if (link == null) {
            warning()
                    .addKeyValue("remote-peer-id-stream-handler", self.hexId())
                    .addKeyValue("remote-peer-id-from", Member.hex(from))
                    .addKeyValue("cluster-id", self.hexClusterId())
                    .log("failed to find remote peer in cluster");
            error(exchange, 404, "error sender not found", answer);
        } else if (!self.hexId().equals(to)) {
            warning()
                    .addKeyValue("remote-peer-id-stream-handler", self.hexId())
                    .addKeyValue("remote-peer-id-header", to)
                    .addKeyValue("remote-peer-id-from", Member.hex(from))
                    .addKeyValue("cluster-id", self.hexClusterId())
                    .log("ignored streaming request; ID mismatch");
            error(exchange, 412, "to field mismatch", answer);
        } else {
            link.attach(kind, exchange, answer);
        }
    }

    /** Who asks for a stream with these headers; null for any other request. */
    public static @Nullable DiallingPeer caller(Metadata headers) {
        Long from = idOf(headers.get("X-Server-From"));
        Long cluster = idOf(headers.get("X-Etcd-Cluster-ID"));
        Long to = idOf(headers.get("X-Raft-To"));
        if (from == null || cluster == null || to == null) return null;
        return new DiallingPeer(from, cluster, to, peerUrls(headers));
    }

    private static List<String> peerUrls(Metadata headers) {
        String urls = headers.get("X-PeerURLs");
        return urls == null || urls.isEmpty() ? List.of() : List.of(urls.split(",", -1));
    }

    // Helpers shared by the routes.

    /** The header included in every response except "method not allowed". */
    Metadata clusterId() {
        return Metadata.of("X-Etcd-Cluster-Id", self.hexClusterId());
    }

    /** Rejects the request unless it uses the given method. */
    boolean allowed(HttpExchange exchange, String method) {
        if (exchange.method().equals(method)) return true;
        error(exchange, 405, "Method Not Allowed", Metadata.of("Allow", method));
        return false;
    }

    /**
     * Rejects a request with an incompatible version or cluster id, and registers a sender that is not yet a known
     * member.
     */
    boolean welcome(HttpExchange exchange, Metadata answer) {
        String refusal = refusal(exchange);
        if (refusal != null) {
            error(exchange, 412, refusal, answer);
            return false;
        }
        metBy(exchange);
        return true;
    }

    private @Nullable String refusal(HttpExchange exchange) {
        String refusal = self.refusal(exchange.headers());
        if (refusal != null) {
            warning()
                    .addKeyValue("local-member-cluster-id", self.hexClusterId())
                    .addKeyValue("local-member-server-version", self.version().toString())
                    .addKeyValue(
                            "local-member-server-minimum-cluster-version", LocalPeer.CLUSTER_VERSION_MIN.toString())
                    .addKeyValue("remote-peer-server-name", exchange.headers().get("X-Server-From"))
                    .addKeyValue(
                            "remote-peer-server-version", exchange.headers().get("X-Server-Version"))
                    .addKeyValue(
                            "remote-peer-server-minimum-cluster-version",
                            exchange.headers().get("X-Min-Cluster-Version"))
                    .addKeyValue("remote-peer-cluster-id", exchange.headers().get("X-Etcd-Cluster-ID"))
                    .log(
                            refusal.equals(LocalPeer.CLUSTER_MISMATCH)
                                    ? "request cluster ID mismatch"
                                    : "failed version compatibility check");
        }
        return refusal;
    }

    private LoggingEventBuilder warning() {
        return LOG.atWarn().addKeyValue("local-member-id", self.hexId());
    }

    private void metBy(HttpExchange exchange) {
        Long id = idOf(exchange.headers().get("X-Server-From"));
        if (id != null) transport.met(id, peerUrls(exchange.headers()));
    }

    /** Parses a hexadecimal id; null if absent or invalid. */
    private static @Nullable Long idOf(@Nullable String text) {
        if (text == null) return null;
        try {
            return Long.parseUnsignedLong(text, 16);
        } catch (NumberFormatException notHex) {
            return null; // as documented
        }
    }

    /** Responds in the format of Go's http.Error. */
    void error(HttpExchange exchange, int status, String text, Metadata more) {
        Metadata headers = ERROR.and(more);
        if (status == 500) headers = headers.and(Metadata.of("Connection", "close")); // etcd closes the connection here
        exchange.respond(status, headers, Bytes.utf8(text + "\n"));
    }
}

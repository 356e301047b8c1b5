package io.binnacle.member.safety.guard;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.io.IOException;

/** Serves this member's {@link PeerReport}, and passes all other requests to {@code otherwise}. Thread-safe. */
public record ProgressRoute(LocalMember member, AmnesiaGuard guard, HttpHandler otherwise) implements HttpHandler {

    /** Where it answers. */
    public static final String PATH = "/binnacle/progress";

    /** The id of the member that sent this response; 0 if it is not from this route. */
    public static long memberIn(PeerAnswer response) {
        if (!(response instanceof PeerAnswer.Answered answered) || answered.status() != 200) return 0;
        try {
            return Member.ofHex(Json.parse(answered.body()).get("member").text());
        } catch (IOException malformed) {
            return 0;
        }
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.method().equals("GET") || !exchange.path().equals(PATH)) {
            otherwise.handle(exchange);
            return;
        }
        JsonObject json = guard.report().addTo(new JsonObject().put("member", Member.hex(member.id())));
        exchange.respond(
                200,
                Metadata.of("Content-Type", "application/json", "X-Etcd-Cluster-Id", Member.hex(member.clusterId())),
                Bytes.utf8(json + "\n"));
    }
}

package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.util.random.RandomGenerator;

/**
 * The peer port of a process that asks to rejoin. It shows a nonce there, by which the leader sees that the address is
 * this process's, and not that of a member which it was cloned from. Thread-safe.
 */
public record AddressProof(String nonce) implements HttpHandler {

    static final String PATH = "/binnacle/successor";

    public AddressProof(RandomGenerator random) {
        this(Long.toHexString(random.nextLong()));
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (exchange.path().equals(PATH)) {
            exchange.respond(200, Metadata.EMPTY, Bytes.utf8(nonce));
        } else {
            PeerHttp.error(exchange, 503, "the member waits to rejoin"); // a 404 would pass for etcd's
        }
    }

    boolean isIn(PeerAnswer response) {
        return response instanceof PeerAnswer.Answered answered
                && answered.status() == 200
                && answered.body().equals(Bytes.utf8(nonce));
    }
}

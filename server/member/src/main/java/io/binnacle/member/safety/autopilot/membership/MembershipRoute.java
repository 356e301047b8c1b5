package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.safety.guard.ProgressRoute;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Takes requests on the peer port, and hands them to the duty once a quorum has confirmed the leader. Thread-safe.
 *
 * @param calls tries the addresses that an asker claims
 */
public record MembershipRoute(LocalMember member, MembershipDuty duty, PeerCalls calls) implements HttpHandler {

    /** Where requests are posted. */
    public static final String PATH = "/binnacle/membership";

    private static final int BYTES_MAX = 16 << 10;

    @Override
    public void handle(HttpExchange exchange) {
        exchange.readAll(
                BYTES_MAX,
                body -> take(exchange, body),
                () -> PeerHttp.error(exchange, 413, "the request is too long"));
    }

    private void take(HttpExchange exchange, Bytes body) {
        Consumer<MembershipResponse> then =
                answer -> exchange.loop().execute(() -> exchange.respond(200, PeerHttp.JSON, answer.toBytes()));
        try {
            switch (MembershipRequest.of(body)) {
                case MembershipRequest.Replace asker ->
                    withAddress(asker, () -> withQuorum(() -> duty.onRequest(asker, then), then), then);
                case MembershipRequest.Move asker -> withQuorum(() -> tryAddresses(asker, then), then);
            }
        } catch (IOException malformed) {
            PeerHttp.error(exchange, 400, "invalid request: " + malformed.getMessage());
        }
    }

    private void withAddress(MembershipRequest.Replace asker, Runnable step, Consumer<MembershipResponse> then) {
        probe(asker.peerUrls(), AddressProof.PATH, response -> {
            if (new AddressProof(asker.nonce()).isIn(response)) {
                step.run();
                return;
            }
            String why = "it does not find this process at " + String.join(",", asker.peerUrls())
                    + "; check --initial-advertise-peer-urls and --listen-peer-urls";
            then.accept(elsewhere(why));
        });
    }

    private MembershipResponse elsewhere(String why) {
        return new MembershipResponse(
                Response.elsewhere(why), false, member.membership().members());
    }

    /** Runs the step after a linearizable read, so that it sees every membership change that was acknowledged. */
    private void withQuorum(Runnable step, Consumer<MembershipResponse> then) {
        member.raft().readBarrier(step, why -> then.accept(elsewhere("it finds no quorum: " + why.text())));
    }

    /**
     * Probes the old and the new address. A clone of a running member looks like one that has moved, so any response at
     * the old address blocks the update, unless it names a different member.
     */
    private void tryAddresses(MembershipRequest.Move asker, Consumer<MembershipResponse> then) {
        probe(
                asker.from(),
                ProgressRoute.PATH,
                atOld -> probe(asker.peerUrls(), ProgressRoute.PATH, atNew -> {
                    long there = ProgressRoute.memberIn(atOld);
                    boolean oldAnswers = atOld instanceof PeerAnswer.Answered && (there == 0 || there == asker.id());
                    duty.onRequest(asker, oldAnswers, ProgressRoute.memberIn(atNew) == asker.id(), then);
                }));
    }

    private void probe(List<String> urls, String path, Consumer<PeerAnswer> then) {
        long timeoutNanos = 2 * member.setup().timing().electionNanos();
        calls.call(urls, "GET", path, Metadata.EMPTY, Bytes.EMPTY, timeoutNanos, then);
    }
}

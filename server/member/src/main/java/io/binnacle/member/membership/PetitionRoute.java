package io.binnacle.member.membership;

import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.PeerHttp;
import io.binnacle.member.consensus.LinearizableRead;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.guard.ProgressRoute;
import io.binnacle.member.membership.Ruling.Kind;
import io.binnacle.member.membership.Ruling.Word;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Takes petitions on the peer port, and hands them to the duty once a quorum has confirmed the leader. Thread-safe. */
public final class PetitionRoute implements HttpHandler {

    /** Where petitions are posted. */
    public static final String PATH = "/binnacle/membership";

    private static final int BYTES_MAX = 16 << 10;

    private final LocalMember member;
    private final MembershipDuty duty;
    private final PeerCalls calls;

    /** {@code calls} tries the addresses that an asker claims. */
    public PetitionRoute(LocalMember member, MembershipDuty duty, PeerCalls calls) {
        this.member = member;
        this.duty = duty;
        this.calls = calls;
    }

    @Override
    public void handle(HttpExchange exchange) {
        exchange.readAll(
                BYTES_MAX,
                body -> take(exchange, body),
                () -> PeerHttp.error(exchange, 413, "the petition is too long"));
    }

    private void take(HttpExchange exchange, Bytes body) {
        Consumer<Answer> then = answer -> exchange.loop()
                .execute(
                        () -> exchange.respond(200, Metadata.of("Content-Type", "application/json"), answer.toBytes()));
        try {
            switch (Petition.of(body)) {
                case Petition.Replace asker ->
                    withAddress(asker, () -> withQuorum(() -> duty.hear(asker, then), then), then);
                case Petition.Move asker -> withQuorum(() -> tryAddresses(asker, then), then);
            }
        } catch (IOException malformed) {
            PeerHttp.error(exchange, 400, "invalid petition: " + malformed.getMessage());
        }
    }

    private void withAddress(Petition.Replace asker, Runnable step, Consumer<Answer> then) {
        if (asker.nonce().isEmpty()) {
            step.run();
            return;
        }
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

    private Answer elsewhere(String why) {
        return new Answer(
                new Word(Kind.ELSEWHERE, 0, why), false, member.membership().members());
    }

    /** The member then also knows every change that an operator has been told of. */
    private void withQuorum(Runnable step, Consumer<Answer> then) {
        member.readBarrier(new LinearizableRead() {
            @Override
            public void ready() {
                step.run();
            }

            @Override
            public void refused(Refusal why) {
                then.accept(elsewhere("it finds no quorum: " + why.text()));
            }
        });
    }

    /** A cloned disk looks like a move, so whatever answers at the old address counts, unless it is another member. */
    private void tryAddresses(Petition.Move asker, Consumer<Answer> then) {
        probe(
                asker.from(),
                ProgressRoute.PATH,
                atOld -> probe(asker.peerUrls(), ProgressRoute.PATH, atNew -> {
                    long there = ProgressRoute.memberIn(atOld);
                    boolean oldAnswers = atOld instanceof PeerAnswer.Answered && (there == 0 || there == asker.id());
                    duty.hear(asker, oldAnswers, ProgressRoute.memberIn(atNew) == asker.id(), then);
                }));
    }

    private void probe(List<String> urls, String path, Consumer<PeerAnswer> then) {
        long timeoutNanos = 2 * member.setup().timing().electionNanos();
        calls.call(urls, "GET", path, Metadata.EMPTY, Bytes.EMPTY, timeoutNanos, then);
    }
}

package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.Countdown;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** What a peer can do for a repair. */
enum PeerRole {
    /** The peer runs etcd, or its autopilot is off. etcd completes no write while it hashes. */
    ETCD,
    /** The peer hashes without blocking writes, but would not give its database. */
    WITNESS,
    /** It would give its database too. */
    DONOR;

    /**
     * Reports the roles of the peers that answer, on any thread. It asks each for a part of a transfer that does not
     * exist, which costs nothing: etcd answers 404, and a willing donor 410.
     */
    static void ask(LocalMember member, PeerCalls calls, Consumer<Map<Long, PeerRole>> then) {
        List<Member> peers = member.membership().others(member.id()).stream()
                .filter(each -> !each.peerUrls().isEmpty())
                .toList();
        Map<Long, PeerRole> roles = new ConcurrentHashMap<>();
        Countdown gathering = new Countdown(peers.size(), () -> then.accept(roles));
        Metadata headers = PeerGuard.headers(member.clusterId());
        long timeoutNanos = member.setup().timing().requestTimeoutNanos();
        for (Member peer : peers) {
            calls.call(peer.peerUrls(), "GET", DatabaseDonor.PART, headers, Bytes.EMPTY, timeoutNanos, answer -> {
                if (answer instanceof PeerAnswer.Answered answered) roles.put(peer.id(), of(peer, answered.status()));
                gathering.arrived();
            });
        }
    }

    private static PeerRole of(Member peer, int status) {
        if (status == 404) return ETCD;
        return status == 410 && !peer.learner() ? DONOR : WITNESS;
    }
}

package io.binnacle.member.repair;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.Gathering;
import io.binnacle.member.cluster.HashHttp;
import io.binnacle.member.cluster.HttpMembers;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.PeerGuard;
import io.binnacle.member.cluster.Reply;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.member.repair.PeerHash.Source;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the other members, etcd's too, for the hash of their keys. Thread-safe; the callback may run on any thread. */
final class HashPoll {

    /** A peer that reads less than 20 MB a second is given up. */
    private static final long NANOS_PER_BYTE = 50;

    private final LocalMember member;
    private final PeerCalls calls;

    HashPoll(LocalMember member, PeerCalls calls) {
        this.member = member;
        this.calls = calls;
    }

    /** How long a peer may take to hash a database of this size. */
    static long timeoutNanos(LocalMember member, long databaseBytes) {
        return member.setup().timing().requestTimeoutNanos() + databaseBytes * NANOS_PER_BYTE;
    }

    /** What a peer can do for a repair. */
    enum Role {
        /** It runs etcd, or its autopilot is off. etcd ends no write while it hashes. */
        ETCD,
        /** It hashes beside its writes, but would not give its database. */
        WITNESS,
        /** It would give its database too. */
        DONOR
    }

    /** Passes on the roles of the peers that answer. It asks each for a part of no transfer, which costs nothing. */
    void roles(List<Member> members, Consumer<Map<Long, Role>> then) {
        List<Member> peers = peers(members);
        Map<Long, Role> roles = new ConcurrentHashMap<>();
        Gathering gathering = new Gathering(peers.size(), () -> then.accept(roles));
        Metadata headers = PeerGuard.headers(member.clusterId());
        for (Member peer : peers) {
            calls.call(
                    peer.peerUrls(),
                    "GET",
                    DatabaseDonor.PART,
                    headers,
                    Bytes.EMPTY,
                    timeoutNanos(member, 0),
                    answer -> {
                        if (answer instanceof PeerAnswer.Answered answered) {
                            roles.put(peer.id(), role(peer, answered.status()));
                        }
                        gathering.arrived();
                    });
        }
    }

    private static Role role(Member peer, int status) {
        if (status == 404) return Role.ETCD;
        return status == 410 && !peer.learner() ? Role.DONOR : Role.WITNESS;
    }

    private List<Member> peers(List<Member> members) {
        return members.stream()
                .filter(each -> each.id() != member.id() && !each.peerUrls().isEmpty())
                .toList();
    }

    /** Asks one member after the other, and passes on the usable answers behind the earlier ones. */
    void askInTurn(
            List<Member> members,
            long revision,
            long databaseBytes,
            List<PeerHash> earlier,
            Consumer<List<PeerHash>> then) {
        if (members.isEmpty()) {
            then.accept(earlier);
            return;
        }
        ask(members.subList(0, 1), revision, databaseBytes, one -> {
            List<PeerHash> all = Stream.concat(earlier.stream(), one.stream()).toList();
            askInTurn(members.subList(1, members.size()), revision, databaseBytes, all, then);
        });
    }

    /** Passes on the usable answers, in the order of the members' ids. */
    void ask(List<Member> members, long revision, long databaseBytes, Consumer<List<PeerHash>> then) {
        List<Member> peers = peers(members);
        Map<Long, PeerHash> answers = new ConcurrentSkipListMap<>(Long::compareUnsigned);
        Gathering gathering = new Gathering(peers.size(), () -> then.accept(List.copyOf(answers.values())));
        Metadata headers = PeerGuard.headers(member.clusterId()).and(Metadata.of(HashHttp.AUDIT, "true"));
        for (Member peer : peers) {
            calls.call(
                    peer.peerUrls(),
                    "GET",
                    HashHttp.PATH,
                    headers,
                    new JsonObject().put("revision", revision).toBytes(),
                    timeoutNanos(member, databaseBytes),
                    answer -> {
                        PeerHash hash = read(peer.id(), revision, answer);
                        if (hash != null) answers.put(peer.id(), hash);
                        gathering.arrived();
                    });
        }
    }

    private static @Nullable PeerHash read(long peer, long revision, PeerAnswer answer) {
        try {
            if (!(answer instanceof PeerAnswer.Answered answered)
                    || !(HttpMembers.hashOf(answered) instanceof Reply.Got(KeysHash keys))) {
                return null;
            }
            String origin = answered.headers().get(HashHttp.AUDIT);
            if (origin == null) { // etcd 3.5 does not name the revision
                KeysHash named = new KeysHash(keys.current(), keys.hash(), keys.compacted(), revision);
                return new PeerHash(peer, named, Source.ETCD);
            }
            // Another member may have taken over the address, and must not be counted twice.
            if (!Member.hex(peer).equals(answered.headers().get(HashHttp.MEMBER))) return null;
            return new PeerHash(peer, keys, origin.equals(HashHttp.OWN) ? Source.BINNACLE : Source.SECOND_HAND);
        } catch (IOException malformed) {
            return null; // counts as no answer
        }
    }
}

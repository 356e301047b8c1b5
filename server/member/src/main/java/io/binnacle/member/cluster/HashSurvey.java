package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.LocalMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests the key hash at a revision from all peers in parallel. Thread-safe; the callback may run on any thread. */
final class HashSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(HashSurvey.class);

    private final LocalMember member;
    private final OtherMembers others;

    HashSurvey(LocalMember member, OtherMembers others) {
        this.member = member;
        this.others = others;
    }

    /** A peer's response. */
    record PeerHash(Member peer, Reply<KeysHash> reply) {}

    /** Passes the responses to the callback in ascending member id order. */
    void ask(long revision, Consumer<List<PeerHash>> then) {
        List<Member> asked = new ArrayList<>();
        for (Member each : member.membership().members()) {
            if (each.id() != member.id() && !each.peerUrls().isEmpty()) asked.add(each);
        }
        Map<Long, PeerHash> answers = Collections.synchronizedMap(new TreeMap<>(Long::compareUnsigned));
        Gathering gathering = new Gathering(asked.size(), () -> then.accept(List.copyOf(answers.values())));
        for (Member each : asked) {
            others.hashKv(each, revision, member.setup().timing().requestTimeoutNanos(), reply -> {
                if (!(reply instanceof Reply.Got<KeysHash>)) logFailure(each, revision, reply);
                answers.put(each.id(), new PeerHash(each, reply));
                gathering.arrived();
            });
        }
    }

    private void logFailure(Member peer, long revision, Reply<KeysHash> reply) {
        String why = switch (reply) {
            case Reply.Got<KeysHash> unused -> "";
            case Reply.Refused(var refusal) -> refusal.toString();
            case Reply.Unreachable(String text) -> text;
        };
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("requested-revision", revision)
                .addKeyValue("remote-peer-endpoint", peer.peerUrls())
                .addKeyValue("error", why)
                .log("failed hash kv request");
    }
}

package io.binnacle.member.replication.consensus;

import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the transport's peers in sync with the membership. Part of the consensus agent. */
public final class Peers {

    private final long self;
    private final Transport transport;
    private final Map<Long, List<String>> urls = new TreeMap<>(Long::compareUnsigned);

    /** Seeds the transport with the members already known: those of the cluster being joined. */
    public Peers(long self, Transport transport, List<Member> known) {
        this.self = self;
        this.transport = transport;
        known.forEach(this::reach);
    }

    /** Applies membership changes: connects new and updated members and disconnects removed ones. */
    void follow(Membership.State now) {
        now.members().forEach(this::reach);
        for (long id : List.copyOf(urls.keySet())) {
            if (now.removed().contains(id)) forget(id);
        }
    }

    /** Replaces the whole membership, disconnecting peers that are not in it. */
    void replace(Membership.State now) {
        for (long id : List.copyOf(urls.keySet())) {
            if (now.member(id) == null) forget(id);
        }
        now.members().forEach(this::reach);
    }

    /** Each peer's URLs, by id. */
    Map<Long, List<String>> urls() {
        return Collections.unmodifiableMap(urls);
    }

    int count() {
        return urls.size();
    }

    /** The number of reachable peers. */
    int active() {
        return (int) urls.keySet().stream()
                .filter(id -> transport.activeSince(id) != Transport.INACTIVE)
                .count();
    }

    private void reach(Member member) {
        if (member.id() == self || member.id() == NodeId.NONE) return;
        List<String> before = urls.put(member.id(), member.peerUrls());
        if (before == null) {
            transport.addPeer(member.id(), member.peerUrls());
        } else if (!before.equals(member.peerUrls())) {
            transport.updatePeer(member.id(), member.peerUrls());
        }
    }

    private void forget(long id) {
        urls.remove(id);
        transport.removePeer(id);
    }
}

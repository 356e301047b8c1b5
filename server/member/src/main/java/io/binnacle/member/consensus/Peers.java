package io.binnacle.member.consensus;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.raft.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps the transport's idea of who there is at the membership's. A part of the consensus agent. */
final class Peers {

    private final long self;
    private final Transport transport;
    private final Map<Long, List<String>> urls = new HashMap<>(); // nothing depends on its order

    /** Tells the transport of those who are known from elsewhere: the members of a cluster that is being joined. */
    Peers(long self, Transport transport, List<Member> known) {
        this.self = self;
        this.transport = transport;
        known.forEach(this::reach);
    }

    /** Follows changes: new and moved members are connected, removed ones are not. */
    void follow(Membership.State now) {
        now.members().forEach(this::reach);
        for (long id : urls.keySet().stream().sorted(Long::compareUnsigned).toList()) {
            if (now.removed().contains(id)) forget(id);
        }
    }

    /** Takes over a whole new membership: members outside it are no longer reached. */
    void replace(Membership.State now) {
        Set<Long> present = new HashSet<>();
        for (Member member : now.members()) present.add(member.id());
        for (long id : urls.keySet().stream().sorted(Long::compareUnsigned).toList()) {
            if (!present.contains(id)) forget(id);
        }
        now.members().forEach(this::reach);
    }

    /** How many others there are. */
    int count() {
        return urls.size();
    }

    /** How many of the others answer. */
    int active() {
        int active = 0;
        for (long id : urls.keySet()) {
            if (transport.activeSince(id) != Transport.INACTIVE) active++;
        }
        return active;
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

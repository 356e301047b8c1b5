package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.rpc.Metadata;

/**
 * The follower that has forwarded a request, and its term at that time. Where the leader and it are a quorum, the
 * request itself shows that no other leader had been elected when its client sent it, so no round of heartbeats has to.
 */
record Forwarder(long id, long term) {

    static final Forwarder NONE = new Forwarder(0, 0);

    private static final String HEADER = "Binnacle-Forwarder";
    /** The most voters of which two are a quorum. */
    private static final int VOTERS_MAX = 3;

    /** Names this member in each request, with the term that it has when the request leaves. */
    static PeerCalls naming(LocalMember member, PeerCalls calls) {
        return (urls, method, path, headers, body, timeoutNanos, then) -> {
            String self = Member.hex(member.id()) + " "
                    + Member.hex(member.raft().leadership().term());
            calls.call(urls, method, path, headers.and(Metadata.of(HEADER, self)), body, timeoutNanos, then);
        };
    }

    /** The forwarder of a request; {@link #NONE} if it names none, as those of etcd. */
    static Forwarder in(Metadata headers) {
        String named = headers.get(HEADER);
        int space = named == null ? -1 : named.indexOf(' ');
        if (named == null || space < 0) return NONE;
        try {
            return new Forwarder(
                    Long.parseUnsignedLong(named, 0, space, 16),
                    Long.parseUnsignedLong(named, space + 1, named.length(), 16));
        } catch (NumberFormatException malformed) {
            return NONE; // a quorum is asked instead
        }
    }

    /** Whether this member, with this view of the leadership, needs nobody else to confirm that it leads. */
    boolean confirms(LocalMember member, Leadership view) {
        if (view.leadsAlone()) return true;
        Membership.State cluster = member.membership();
        boolean pair = id != member.id() && votes(cluster, id) && votes(cluster, member.id());
        // With an entry of its own term, it has applied all that earlier leaders have committed.
        boolean leads =
                view.local() && view.term() == term && member.published().appliedTerm() == term;
        return leads && pair && cluster.voters() <= VOTERS_MAX;
    }

    private static boolean votes(Membership.State cluster, long id) {
        Member listed = cluster.member(id);
        return listed != null && !listed.learner();
    }
}

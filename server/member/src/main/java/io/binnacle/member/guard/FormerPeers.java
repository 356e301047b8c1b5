package io.binnacle.member.guard;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.transport.Caller;
import java.util.List;

/**
 * Recognises the calls of peers that a sole voter has forgotten. Nobody joins its cluster without its consent, so a
 * caller that it does not know belongs to a past that it has lost, or to strangers. Throws {@link Amnesia}. Confined to
 * the core thread.
 */
final class FormerPeers {

    private final LocalMember member;
    private final GuardFile file;
    private final Questions questions;
    private final Verdict verdict;
    private boolean asking;
    private long nextNanos;

    FormerPeers(LocalMember member, GuardFile file, Questions questions) {
        this.member = member;
        this.file = file;
        this.questions = questions;
        this.verdict = new Verdict(member, file);
        this.nextNanos = member.clock().nanoTime();
    }

    /** Before the member has served, any such call stops it. */
    void calledEarly(Caller caller) {
        if (isSuspect(caller)) throw verdict.ofLoner(caller, evidence(caller));
    }

    /** A member that serves stops only if the caller knows it by name, and not just by an address that it inherited. */
    void calledLate(Caller caller) {
        if (asking || member.clock().nanoTime() - nextNanos < 0 || !isSuspect(caller)) return;
        asking = true;
        questions.members(caller.clusterId(), caller.peerUrls(), members -> {
            asking = false;
            nextNanos = member.clock().nanoTime() + member.setup().timing().electionNanos();
            if (members == null || !isSuspect(caller) || !namesThisMember(caller, members)) return;
            throw verdict.ofLoner(
                    caller,
                    evidence(caller) + ". What it has accepted alone is not in that cluster; keep its directory");
        });
    }

    /** A wiped member that did not found its cluster gets new ids from flags that name only itself. */
    private boolean isSuspect(Caller caller) {
        if (!member.consensus().admission().isSoleVoter()) return false;
        if (caller.clusterId() != member.clusterId() || caller.to() != member.id()) return file.foundedAlone();
        Membership.State known = member.membership();
        return known.member(caller.id()) == null && !known.removed().contains(caller.id());
    }

    /** A caller that lists a member which this one has removed is what {@code --force-new-cluster} left behind. */
    private boolean namesThisMember(Caller caller, List<Member> members) {
        String name = member.setup().attributes().name();
        return members.stream()
                        .anyMatch(
                                each -> each.id() == caller.to() && each.name().equals(name))
                && members.stream()
                        .noneMatch(each -> member.membership().removed().contains(each.id()));
    }

    private static String evidence(Caller caller) {
        return "member " + Member.hex(caller.id()) + " of cluster " + Member.hex(caller.clusterId()) + " at "
                + String.join(",", caller.peerUrls()) + " calls it as a peer, but its data says that it is alone";
    }
}

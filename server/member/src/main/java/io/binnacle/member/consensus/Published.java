package io.binnacle.member.consensus;

import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Membership;
import io.binnacle.mvcc.MvccView;

/**
 * What readers see: the state after one batch of entries. Immutable; the key-value part must be held while it is read.
 *
 * @param kv keys and values
 * @param auth users and roles at the same moment
 * @param appliedIndex the last entry in it
 * @param appliedTerm that entry's term, which every response header carries
 * @param replica the state behind it, which may be newer already
 */
public record Published(MvccView kv, AuthView auth, long appliedIndex, long appliedTerm, Replica replica) {

    /** The members, as of this state or a newer one. */
    public Membership.State membership() {
        return replica.membership().state();
    }
}

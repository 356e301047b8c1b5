package io.binnacle.member.consensus;

import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Membership;
import io.binnacle.mvcc.MvccView;

/**
 * The state visible to readers after a batch of entries. Immutable; the key-value view must be held while it is read.
 *
 * @param kv keys and values
 * @param auth users and roles as of the same entry
 * @param appliedIndex the last applied entry
 * @param appliedTerm that entry's term, sent in every response header
 * @param replica the underlying state, which may already be newer
 */
public record Published(MvccView kv, AuthView auth, long appliedIndex, long appliedTerm, Replica replica) {

    /** The members, as of this state or a newer one. */
    public Membership.State membership() {
        return replica.membership().state();
    }
}

package io.binnacle.member.replication.applyloop;

import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.RecordsHash;
import io.binnacle.mvcc.MvccView;
import java.util.OptionalInt;

/**
 * The state visible to readers after a batch of entries. Immutable; the key-value view must be held while it is read.
 *
 * <p>Only the apply agent creates one, between entries and before it responds to their callers. Maintenance also
 * publishes, so successive states may have the same applied index.
 *
 * @param kv keys and values, including the effects of every entry up to {@code appliedIndex}. The apply agent holds one
 *     reference until it publishes the successor; after that, acquiring the view may fail
 * @param auth users and roles as of the same entry as {@code kv}
 * @param appliedIndex the last applied entry, 0 if none; never above the commit index and never below its predecessor's
 * @param appliedTerm that entry's term, 0 if none, sent in every response header; it may trail the current term
 * @param replica the live state, which the apply agent keeps changing and which may therefore be newer; a different
 *     object only after a snapshot is installed
 */
public record Published(
        MvccView kv, AuthView auth, long appliedIndex, long appliedTerm, Replica replica, RecordsHash records) {

    /** The hash of users, roles, leases and members after an entry; empty unless that was applied, and lately. */
    public OptionalInt recordsHash(long index) {
        return index <= appliedIndex ? records.at(index) : OptionalInt.empty();
    }

    /** The members, as of this state or a newer one. */
    public Membership.State membership() {
        return replica.membership().state();
    }

    /** The leases, as of this state or a newer one. */
    public Leases leases() {
        return replica.leases();
    }

    /** The active alarms, as of this state or a newer one. */
    public Alarms.Active alarms() {
        return replica.alarms().active();
    }
}

package io.binnacle.member.repair;

import io.binnacle.member.cluster.OtherMembers.KeysHash;

/**
 * What a peer says of its keys.
 *
 * @param keys its revision is 0 if the peer could not hash the one that was asked for
 */
record PeerHash(long peer, KeysHash keys, Source source) {

    /** How much the answer says. */
    enum Source {
        /** etcd, or a member whose autopilot is off. It may lag, and answer from a cache. */
        ETCD,
        /** A member that has caught up with the cluster first, and read its keys. */
        BINNACLE,
        /** Such a member on a leader's copy. Its word repeats that leader's. */
        SECOND_HAND
    }
}

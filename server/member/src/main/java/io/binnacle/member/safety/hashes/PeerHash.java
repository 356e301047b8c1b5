package io.binnacle.member.safety.hashes;

import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.state.commands.Member;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * What a peer has answered to a {@link HashPoll}.
 *
 * @param records its hash of users, roles, leases and members; empty from etcd and earlier releases
 */
public record PeerHash(Member peer, Reply<KeysHash> reply, Source source, OptionalInt records) {

    /** An answer about keys alone. */
    public PeerHash(Member peer, Reply<KeysHash> reply, Source source) {
        this(peer, reply, source, OptionalInt.empty());
    }

    /** Its hash; null if it has given none. */
    public @Nullable KeysHash keys() {
        return reply instanceof Reply.Got(KeysHash keys) ? keys : null;
    }

    boolean matches(KeysHash other) {
        return reply instanceof Reply.Got(KeysHash keys) && keys.matches(other);
    }

    /** How much the answer says. */
    public enum Source {
        /** etcd, or a member that answers as etcd does. It may lag, and answer from a cache. */
        ETCD,
        /** A member that has caught up with the cluster first, and read its keys. */
        BINNACLE,
        /**
         * A Binnacle member whose database came in a leader's snapshot, so that it shares any damage of that leader.
         */
        SECOND_HAND
    }
}

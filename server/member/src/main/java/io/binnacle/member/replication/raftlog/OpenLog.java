package io.binnacle.member.replication.raftlog;

import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.member.state.commands.Member;
import io.binnacle.wal.Wal;
import java.util.List;

/**
 * The opened or newly created log and the ids stored in it.
 *
 * @param wal its contents hold the data of membership changes only
 * @param founders the members to write into an empty log; none if the log has entries or will be replicated from
 *     other members
 * @param known the members of the cluster being joined
 */
public record OpenLog(
        Wal wal, WalSnapshot at, long memberId, long clusterId, List<Member> founders, List<Member> known) {

    /** Whether this member is founding its cluster. */
    public boolean founded() {
        return !founders.isEmpty();
    }
}

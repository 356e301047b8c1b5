package io.binnacle.member.replication.startup;

import io.binnacle.member.state.commands.Member;
import java.util.List;

/**
 * The identity that a member without a log is to take.
 *
 * @param founders all members of a new cluster, including this one, by ascending id; empty when joining
 * @param known the members of the cluster being joined; otherwise empty
 */
public record NewIdentity(long memberId, long clusterId, List<Member> founders, List<Member> known) {

    boolean founds() {
        return !founders.isEmpty();
    }
}

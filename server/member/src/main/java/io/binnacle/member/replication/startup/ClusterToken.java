package io.binnacle.member.replication.startup;

import io.binnacle.base.MemberIds;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Recognises the cluster that was founded with this member's token. No member stores the token. It shows only in ids,
 * which are hashes of it and the founders' peer URLs, so the URLs that are known today are tried.
 */
public final class ClusterToken {

    private static final int SUCCESSORS_MAX = 64;
    /** Every subset of this many addresses is hashed. */
    private static final int ADDRESSES_MAX = 10;

    private ClusterToken() {}

    /** Whether the token in these flags is shown to have founded a cluster. False if the ids no longer show it. */
    public static boolean founded(MemberSetup.Cluster flags, long clusterId, List<Member> members) {
        List<Long> candidates = Stream.concat(
                        flags.initialCluster().values().stream(),
                        members.stream().map(Member::peerUrls))
                .map(urls -> MemberIds.member(urls, flags.initialClusterToken()))
                .distinct()
                .toList();
        return listsOneOrItsSuccessor(members, candidates) || someYield(candidates, clusterId);
    }

    private static boolean listsOneOrItsSuccessor(List<Member> members, List<Long> candidates) {
        Set<Long> listed = members.stream().map(Member::id).collect(Collectors.toSet());
        return candidates.stream()
                .flatMapToLong(
                        id -> LongStream.iterate(id, MemberIds::successor).limit(1 + SUCCESSORS_MAX))
                .anyMatch(listed::contains);
    }

    /** The cluster may have grown, so any subset of the candidates may be its founders. */
    private static boolean someYield(List<Long> candidates, long clusterId) {
        int count = Math.min(candidates.size(), ADDRESSES_MAX);
        for (int subset = 1; subset < 1 << count; subset++) {
            List<Long> founders = new ArrayList<>();
            for (int at = 0; at < count; at++) {
                if ((subset & (1 << at)) != 0) founders.add(candidates.get(at));
            }
            if (MemberIds.cluster(founders) == clusterId) return true;
        }
        return false;
    }
}

package io.binnacle.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;

/** Derives member and cluster IDs as etcd does at bootstrap. */
public final class MemberIds {

    /** The default of {@code --initial-cluster-token}. */
    public static final String DEFAULT_TOKEN = "etcd-cluster";

    private MemberIds() {}

    /** The ID of an initial member, derived from its sorted peer URLs and the cluster token. */
    public static long member(List<String> peerUrls, String token) {
        return firstEight((String.join("", new TreeSet<>(peerUrls)) + token).getBytes(StandardCharsets.UTF_8));
    }

    /** The ID of a member added to a running cluster, derived from its sorted peer URLs and the time of the request. */
    public static long added(List<String> sortedPeerUrls, long unixSeconds) {
        return firstEight((String.join("", sortedPeerUrls) + unixSeconds).getBytes(StandardCharsets.UTF_8));
    }

    /** The ID of the member that the autopilot adds in place of a removed one. So there can be only one. */
    public static long successor(long removed) {
        return firstEight(("successor of " + Long.toHexString(removed)).getBytes(StandardCharsets.UTF_8));
    }

    /** The cluster ID, derived from the IDs of the initial members. */
    public static long cluster(List<Long> members) {
        ByteBuffer ids = ByteBuffer.allocate(8 * members.size());
        members.stream().sorted(Long::compareUnsigned).forEach(ids::putLong);
        return firstEight(ids.array());
    }

    private static long firstEight(byte[] input) {
        return ByteBuffer.wrap(Digests.sha1().digest(input)).getLong();
    }
}

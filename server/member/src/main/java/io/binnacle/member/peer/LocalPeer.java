package io.binnacle.member.peer;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.SemVer;
import io.binnacle.rpc.Metadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How this member presents itself to others, and whom it lets in.
 *
 * @param id its id
 * @param clusterId the cluster's id
 * @param peerUrls where others reach it
 * @param version what it says its version is
 */
public record LocalPeer(long id, long clusterId, List<String> peerUrls, SemVer version) {

    /** The lowest version of a cluster that this member can belong to. */
    static final SemVer CLUSTER_VERSION_MIN = new SemVer(3, 0, 0);
    /** What a member is taken for that does not say its version. */
    private static final SemVer UNSAID = new SemVer(2, 0, 0);
    /** The lowest version whose streams can be read. */
    private static final SemVer STREAM_VERSION_MIN = new SemVer(2, 1, 0);

    static final String CLUSTER_MISMATCH = "cluster ID mismatch";
    static final String INCOMPATIBLE = "incompatible version";

    /** Copies the list. */
    public LocalPeer {
        peerUrls = List.copyOf(peerUrls);
    }

    String hexId() {
        return Member.hex(id);
    }

    String hexClusterId() {
        return Member.hex(clusterId);
    }

    /** The header fields of a request that carries a message. */
    Metadata postHeaders(String contentType) {
        return Metadata.builder()
                .add("User-Agent", "Go-http-client/1.1")
                .add("Content-Type", contentType)
                .add("X-Etcd-Cluster-Id", hexClusterId())
                .add("X-Min-Cluster-Version", CLUSTER_VERSION_MIN.toString())
                .add("X-Peerurls", String.join(",", peerUrls))
                .add("X-Server-From", hexId())
                .add("X-Server-Version", version.toString())
                .build();
    }

    /** The header fields of a request for a stream from another member. */
    Metadata streamHeaders(long to) {
        return Metadata.builder()
                .add("User-Agent", "Go-http-client/1.1")
                .add("X-Etcd-Cluster-Id", hexClusterId())
                .add("X-Min-Cluster-Version", CLUSTER_VERSION_MIN.toString())
                .add("X-Peerurls", String.join(",", peerUrls))
                .add("X-Raft-To", Member.hex(to))
                .add("X-Server-From", hexId())
                .add("X-Server-Version", version.toString())
                .build();
    }

    /** Why a request is refused, in the words that callers look for; null if it is not. */
    @Nullable
    String refusal(Metadata headers) {
        SemVer theirs = version(headers, "X-Server-Version");
        SemVer theirMinimum = version(headers, "X-Min-Cluster-Version");
        if (theirs == null
                || theirMinimum == null
                || theirs.isBelow(CLUSTER_VERSION_MIN)
                || version.isBelow(theirMinimum)) {
            return INCOMPATIBLE;
        }
        return hexClusterId().equals(headers.get("X-Etcd-Cluster-ID")) ? null : CLUSTER_MISMATCH;
    }

    /** Whether the streams of whoever answers so can be read. */
    boolean readsStreamsOf(Metadata answer) {
        SemVer theirs = version(answer, "X-Server-Version");
        return theirs != null && (!theirs.isBelow(version) || !theirs.isBelow(STREAM_VERSION_MIN));
    }

    /** Null if what is said is no version. */
    private static @Nullable SemVer version(Metadata headers, String name) {
        String said = headers.get(name);
        return said == null || said.isEmpty() ? UNSAID : SemVer.parse(said);
    }
}

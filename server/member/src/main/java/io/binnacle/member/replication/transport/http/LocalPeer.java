package io.binnacle.member.replication.transport.http;

import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.rpc.Metadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This member's identity in the peer protocol and its checks on incoming requests.
 *
 * @param id the member's id
 * @param clusterId the cluster's id
 * @param peerUrls its advertised peer URLs
 * @param version the version it reports
 */
public record LocalPeer(long id, long clusterId, List<String> peerUrls, SemVer version) {

    /** The lowest version of a cluster that this member can belong to. */
    static final SemVer CLUSTER_VERSION_MIN = new SemVer(3, 0, 0);
    /** The version assumed for a member that reports none. */
    private static final SemVer UNSAID = new SemVer(2, 0, 0);
    /** The lowest version whose streams can be read. */
    private static final SemVer STREAM_VERSION_MIN = new SemVer(2, 1, 0);

    static final String CLUSTER_MISMATCH = "cluster ID mismatch";
    static final String INCOMPATIBLE = "incompatible version";

    public LocalPeer {
        peerUrls = List.copyOf(peerUrls);
    }

    String hexId() {
        return Member.hex(id);
    }

    String hexClusterId() {
        return Member.hex(clusterId);
    }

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

    /** The headers with which it asks a peer for a stream. */
    public Metadata streamHeaders(long to) {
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

    /** The reason for rejecting a request, in the exact text that peers match on; null if it is accepted. */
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

    /** Whether this member can read streams from the peer that sent these response headers. */
    boolean readsStreamsOf(Metadata answer) {
        SemVer theirs = version(answer, "X-Server-Version");
        return theirs != null && (!theirs.isBelow(version) || !theirs.isBelow(STREAM_VERSION_MIN));
    }

    /** Returns null if the header is not a valid version. */
    private static @Nullable SemVer version(Metadata headers, String name) {
        String said = headers.get(name);
        return said == null || said.isEmpty() ? UNSAID : SemVer.parse(said);
    }
}

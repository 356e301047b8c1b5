package io.binnacle.member.replication.transport;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries the members of a cluster before this member has joined it. Used by the startup thread; calls block. */
public interface RemoteCluster {

    /** An implementation with no cluster to query. */
    RemoteCluster NONE = new RemoteCluster() {
        @Override
        public @Nullable Found members(List<String> peerUrls, long timeoutNanos) {
            return null;
        }

        @Override
        public @Nullable Versions versions(List<String> peerUrls) {
            return null;
        }

        @Override
        public @Nullable Boolean downgradeEnabled(List<String> peerUrls) {
            return null;
        }
    };

    /** A cluster as one of its members sees it. */
    record Found(long clusterId, List<Member> members) {
        public Found {
            members = List.copyOf(members);
        }
    }

    /**
     * The versions a member reports.
     *
     * @param server its own version, {@code X.Y.Z}
     * @param cluster its view of the cluster version, or {@code not_decided}
     */
    record Versions(String server, String cluster) {

        /** Reads the response to {@code GET /version}. */
        public static Versions parse(Bytes body) throws IOException {
            Json json = Json.parse(body);
            return new Versions(
                    json.get("etcdserver").text(), json.get("etcdcluster").text());
        }
    }

    /**
     * Fetches the members from the first URL that gives a usable response ({@code GET /members}).
     *
     * @param timeoutNanos timeout per URL
     * @return null if all URLs failed; each failure is logged
     */
    @Nullable
    Found members(List<String> peerUrls, long timeoutNanos);

    /** Fetches the versions of the member at these URLs ({@code GET /version}); null if it does not respond. */
    @Nullable
    Versions versions(List<String> peerUrls);

    /**
     * Returns the peer URLs sorted, with host names resolved to addresses, or unresolved if a lookup fails. Failing may
     * take a while, because a member often starts before its own name resolves.
     */
    default List<String> resolved(List<String> peerUrls) {
        return peerUrls.stream().sorted().toList();
    }

    /**
     * Whether the member at these URLs reports a downgrade in progress ({@code GET /downgrade/enabled}); null if it
     * does not respond.
     */
    @Nullable
    Boolean downgradeEnabled(List<String> peerUrls);
}

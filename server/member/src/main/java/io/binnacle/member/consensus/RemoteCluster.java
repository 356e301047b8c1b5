package io.binnacle.member.consensus;

import io.binnacle.member.apply.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks members of a cluster, before this member is one of them, what they know. Used by the thread that starts the
 * member, which waits for the answers.
 */
public interface RemoteCluster {

    /** Where nobody is to be asked. */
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
        /** Copies the list. */
        public Found {
            members = List.copyOf(members);
        }
    }

    /**
     * The versions of one member.
     *
     * @param server its own, {@code X.Y.Z}
     * @param cluster the cluster's as it knows it, or {@code not_decided}
     */
    record Versions(String server, String cluster) {}

    /**
     * The members as the first of these URLs that gives a usable answer tells them ({@code GET /members}).
     *
     * @param timeoutNanos for each URL
     * @return null if none did; why is logged for each
     */
    @Nullable
    Found members(List<String> peerUrls, long timeoutNanos);

    /** The versions of the member behind these URLs ({@code GET /version}), null if it does not answer. */
    @Nullable
    Versions versions(List<String> peerUrls);

    /**
     * Peer URLs with addresses in place of names, sorted; as they are where a name is not known, which may take a while
     * to be found out: a member often starts before its own name is.
     */
    default List<String> resolved(List<String> peerUrls) {
        return peerUrls.stream().sorted().toList();
    }

    /**
     * Whether a downgrade is under way, as the member behind these URLs knows ({@code GET /downgrade/enabled}), null if
     * it does not answer.
     */
    @Nullable
    Boolean downgradeEnabled(List<String> peerUrls);
}

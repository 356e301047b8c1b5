package io.binnacle.member.setup;

import java.util.List;

/**
 * A member's place in a Kubernetes StatefulSet.
 *
 * @param peerUrl its own, whose host begins with the pod's name
 * @param restoreId the restore that its data must have been through; empty for none
 */
public record Pod(String statefulSet, int ordinal, String peerUrl, String restoreId) {

    /** More replicas are surely a mistake. */
    public static final int REPLICAS_MAX = 32;

    public String name(int other) {
        return statefulSet + "-" + other;
    }

    public String peerUrl(int other) {
        return peerUrl.replace("//" + name(ordinal), "//" + name(other));
    }

    /** The ordinal of the pod at these URLs; -1 if they are not of this StatefulSet. */
    public int ordinalAt(List<String> urls) {
        for (int other = 0; other < REPLICAS_MAX; other++) {
            if (urls.contains(peerUrl(other))) return other;
        }
        return -1;
    }

    /** Whether data that has been through these restores may be served. */
    public boolean accepts(List<String> restoreIds) {
        return restoreId.isEmpty() || restoreIds.contains(restoreId);
    }
}

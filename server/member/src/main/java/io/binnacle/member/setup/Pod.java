package io.binnacle.member.setup;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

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

    /** The ordinal of the pod at these URLs, if they are of this StatefulSet. */
    public OptionalInt ordinalAt(List<String> urls) {
        return IntStream.range(0, REPLICAS_MAX)
                .filter(other -> urls.contains(peerUrl(other)))
                .findFirst();
    }

    /** Whether data that has been through these restores may be served. */
    public boolean accepts(List<String> restoreIds) {
        return restoreId.isEmpty() || restoreIds.contains(restoreId);
    }
}

package io.binnacle.member.state.config;

import io.binnacle.base.url.MemberUrl;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * A member's place in a Kubernetes StatefulSet.
 *
 * @param peerUrl its own, whose host begins with the pod's name
 * @param restoreId the restore that its data must have been through; empty for none
 * @param mayFound whether empty pods may begin an empty cluster
 */
public record Pod(String statefulSet, int ordinal, String peerUrl, String restoreId, boolean mayFound) {

    /** More replicas are surely a mistake. */
    public static final int REPLICAS_MAX = 32;

    public String name(int other) {
        return statefulSet + "-" + other;
    }

    public String peerUrl(int other) {
        return peerUrl.replace("//" + name(ordinal), "//" + name(other));
    }

    /** The ordinal of the pod whose host these URLs name, in full or in short, if it is of this StatefulSet. */
    public OptionalInt ordinalAt(List<String> urls) {
        List<String> hosts = urls.stream().map(MemberUrl::hostOf).toList();
        String domain = MemberUrl.hostOf(peerUrl).substring(name(ordinal).length());
        return IntStream.range(0, REPLICAS_MAX)
                .filter(other -> hosts.stream().anyMatch(host -> abbreviates(host, name(other) + domain)))
                .findFirst();
    }

    /** Whether a URL has the host of another, or a short form that only the pod's own search domains complete. */
    public static boolean namesHost(String url, String full) {
        return abbreviates(MemberUrl.hostOf(url), MemberUrl.hostOf(full));
    }

    private static boolean abbreviates(String host, String full) {
        return (full + ".").startsWith(host + ".");
    }

    /** Whether a URL agrees with this pod's own on TLS. */
    public boolean sharesScheme(String url) {
        return url.startsWith(peerUrl.substring(0, peerUrl.indexOf(':') + 1));
    }

    /** Whether data that has been through these restores may be served. */
    public boolean accepts(List<String> restoreIds) {
        return restoreId.isEmpty() || restoreIds.contains(restoreId);
    }
}

package io.binnacle.sim;

import io.binnacle.member.state.config.Pod;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Kubernetes' StatefulSet controller under the policy {@code Parallel}. In one pass, and without waiting in between:
 *
 * <ol>
 *   <li>It creates each missing pod from the newest template.
 *   <li>It deletes all pods that {@code replicas} leaves out.
 *   <li>It deletes the highest pod of another template, if all above it are ready. Those below it do not count.
 * </ol>
 */
final class PodController {

    /** What a pod is made from. {@code image} stands for all that a member does not notice. */
    record Template(
            String scheme,
            String namespace,
            String password,
            String restoreId,
            boolean hasMoment,
            boolean mayFound,
            int image) {

        Pod pod(int ordinal) {
            return new Pod(
                    "etcd", ordinal, scheme + "://etcd-" + ordinal + "." + namespace + ":2380", restoreId, mayFound);
        }
    }

    private final Map<Integer, Template> pods = new TreeMap<>();
    private final Set<Integer> terminating = new HashSet<>();

    /** One pass. Unless it {@code rolls}, the update strategy is {@code OnDelete}. */
    void sync(int replicas, Template newest, boolean rolls, IntPredicate ready) {
        for (int ordinal = 0; ordinal < replicas; ordinal++) pods.putIfAbsent(ordinal, newest);
        pods.keySet().stream().filter(ordinal -> ordinal >= replicas).forEach(this::delete);
        for (int ordinal = replicas - 1; rolls && ordinal >= 0; ordinal--) {
            if (!newest.equals(pods.get(ordinal))) delete(ordinal);
            if (isTerminating(ordinal) || !ready.test(ordinal)) return;
        }
    }

    void delete(int ordinal) {
        if (pods.containsKey(ordinal)) terminating.add(ordinal);
    }

    /** Takes a kubelet's word that a pod is gone. */
    void ended(int ordinal) {
        pods.remove(ordinal);
        terminating.remove(ordinal);
    }

    boolean isTerminating(int ordinal) {
        return terminating.contains(ordinal);
    }

    /** The pods that exist, also those that are pending or terminating. */
    Map<Integer, Template> pods() {
        return Collections.unmodifiableMap(pods);
    }
}

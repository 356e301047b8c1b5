package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.base.text.RawText;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects what Kubernetes may do to the objects of a plan once they are written. Not thread-safe. */
final class ObjectWarnings {
    private static final int NAMESPACES_MAX = 100;

    private final Safeguards safeguards;
    /** The first namespaces that are written to, and whether the plan has their own object. */
    private final Map<String, Boolean> namespaces = new TreeMap<>();

    private long writes;
    private long terminating;
    private long owned;
    private long opaque;
    private String firstOpaque = "";

    ObjectWarnings(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    /** Takes each key that the safeguards had to judge by its content. */
    void noteJudged(Difference write) {
        if (safeguards.isOpaque(write) && opaque++ == 0) firstOpaque = Log.printable(RawText.of(write.key()));
    }

    /** Takes each write of the plan. */
    void note(Difference write) {
        writes++;
        KubernetesKey object = safeguards.decoder().key(write.key());
        if (object == null || write.to() == null) return;
        ObjectMeta meta = safeguards.meta(write.to());
        if (meta.deletionRequested() != null) terminating++;
        if (write.from() == null && !meta.owners().isEmpty()) owned++;
        String name = object.namespace();
        if (!name.isEmpty() && (namespaces.size() < NAMESPACES_MAX || namespaces.containsKey(name)))
            namespaces.merge(name, object.isNamespace(), Boolean::logicalOr);
    }

    List<String> list(LiveCluster cluster) throws IOException {
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, Boolean> namespace : namespaces.entrySet()) {
            String trouble = trouble(cluster, namespace.getKey(), namespace.getValue());
            if (!trouble.isEmpty()) warnings.add("namespace " + Log.printable(namespace.getKey()) + trouble);
        }
        if (opaque > 0) {
            warnings.add("values that are encrypted, damaged or of an unknown form, so their uids, owners and marks for"
                    + " deletion are not checked: " + opaque + ", such as " + firstOpaque);
        }
        if (terminating > 0) {
            warnings.add(
                    "objects that were marked for deletion then, which Kubernetes will delete again: " + terminating);
        }
        // The garbage collector remembers deleted owners, and may hear of an object before it hears of its owner.
        if (owned > 0 && writes > 1) {
            warnings.add("objects with owners, which the garbage collector may delete again unless"
                    + " kube-controller-manager is stopped meanwhile: " + owned);
        }
        return warnings;
    }

    private String trouble(LiveCluster cluster, String namespace, boolean planned) throws IOException {
        KeyValue live;
        try {
            live = cluster.get(safeguards.decoder().prefixes().key("namespaces", "", namespace));
        } catch (LiveCluster.Failed failure) {
            if (failure.isForbidden()) return "";
            throw failure;
        }
        if (safeguards.isTerminating(live))
            return " is still being deleted, which may take written keys too: run this again afterwards";
        return live == null && !planned
                ? " is gone, so kubectl cannot change objects in it: put it back, or create it"
                : "";
    }
}

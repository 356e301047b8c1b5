package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects what Kubernetes may do to the objects of a plan once they are written. Not thread-safe. */
final class ObjectWarnings {
    private static final int NAMESPACES_MAX = 100;

    private final Safeguards safeguards;
    /** The first namespaces that are written to, and whether the plan has their own object. */
    private final Map<String, Boolean> namespaces = new TreeMap<>();

    /** The owners that returning objects name, as many as {@code WriteOrder} admits, and those that return too. */
    private final Set<String> owners = new HashSet<>();

    private final Set<String> returningOwners = new HashSet<>();
    private final OutsideObjects outside;

    private String firstKind = "";
    private boolean severalKinds;
    private boolean hidesOwners;
    private long leased;
    private long terminating;
    private long opaque;
    private String firstOpaque = "";

    ObjectWarnings(Safeguards safeguards) {
        this.safeguards = safeguards;
        outside = new OutsideObjects(safeguards);
    }

    /** Takes each key that the safeguards had to judge by its content. */
    void noteJudged(Difference write) {
        if (safeguards.isOpaque(write) && opaque++ == 0) firstOpaque = Log.printable(RawText.of(write.key()));
    }

    /** Takes each write of the plan. */
    void note(Difference write) {
        if (write.to() != null && write.to().lease() != 0) leased++;
        KubernetesKey object = safeguards.decoder().key(write.key());
        if (object == null || write.to() == null) return;
        ObjectMeta meta = safeguards.meta(write.to());
        if (meta.deletionRequested() != null) terminating++;
        if (returns(write)) {
            owners.addAll(meta.owners());
            outside.note(object, write.to());
            if (firstKind.isEmpty()) firstKind = object.kind();
            severalKinds |= !firstKind.equals(object.kind());
            hidesOwners |= safeguards.isOpaque(write);
        }
        String name = object.namespace();
        if (!name.isEmpty() && (namespaces.size() < NAMESPACES_MAX || namespaces.containsKey(name)))
            namespaces.merge(name, object.isNamespace(), Boolean::logicalOr);
    }

    /** Takes each write again, after all are noted. */
    void noteAgain(Difference write) {
        if (write.to() == null || !returns(write)) return;
        outside.noteAgain(write.to());
        if (owners.isEmpty()) return;
        String uid = safeguards.meta(write.to()).uid();
        if (owners.contains(uid)) returningOwners.add(uid);
    }

    /** Whether Kubernetes has seen the object go, or begin to. */
    private boolean returns(Difference write) {
        return write.from() == null || safeguards.isRecreated(write) || safeguards.isTerminating(write.from());
    }

    /**
     * Whether an object may come back together with its owner. Controllers hear of each kind separately, so no order of
     * writes is safe then: the garbage collector remembers the owner as deleted, and a job's controller misses its pod.
     */
    boolean racesControllers() {
        return !returningOwners.isEmpty() || (hidesOwners && severalKinds);
    }

    List<String> losses(LiveCluster cluster) throws IOException {
        return outside.losses(cluster);
    }

    /** Must follow {@link #losses}. */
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
        if (owners.size() > returningOwners.size()) {
            warnings.add(
                    "owners that this plan does not bring back, so Kubernetes deletes what they own again if they are"
                            + " gone: "
                            + (owners.size() - returningOwners.size()));
        }
        if (outside.unchecked() > 0)
            warnings.add("volumes and addresses that may be lost, but are not checked: " + outside.unchecked());
        if (leased > 0) warnings.add("keys with a lease, which starts again if it has ended: " + leased);
        return warnings;
    }

    private String trouble(LiveCluster cluster, String namespace, boolean planned) throws IOException {
        Bytes key = safeguards.decoder().prefixes().key("namespaces", "", namespace);
        if (!cluster.mayRead(key)) return "";
        KeyValue live = cluster.get(key);
        if (safeguards.isTerminating(live))
            return " is still being deleted, which may take written keys too: run this again afterwards";
        return live == null && !planned
                ? " is gone, so kubectl cannot change objects in it: put it back, or create it"
                : "";
    }
}

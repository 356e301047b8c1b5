package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Node;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The volumes and addresses that a plan's claims and services need from outside their namespace. Not thread-safe. */
final class OutsideObjects {
    private static final int NEEDS_MAX = 10_000;
    private static final int NAMED_MAX = 20;

    /** The object of the plan that needs another, and that other's name. */
    private record Need(KubernetesKey user, String uid, String name) {}

    private final Safeguards safeguards;
    private final Map<Bytes, Need> volumes = new TreeMap<>();
    private final Map<Bytes, Need> addresses = new TreeMap<>();
    private long unchecked;

    OutsideObjects(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    /** Takes each object that comes back. */
    void note(KubernetesKey object, KeyValue pair) {
        if (object.kind().equals("persistentvolumeclaims")) {
            need(volumes, "persistentvolumes", spec(pair).get("volumeName"), object, pair);
        } else if (object.kind().equals("services/specs")) {
            for (Node address : spec(pair).get("clusterIPs").elements())
                need(addresses, "ipaddresses", address, object, pair);
        }
    }

    private void need(Map<Bytes, Need> needs, String kind, Node name, KubernetesKey user, KeyValue pair) {
        if (name.text().isEmpty()) return;
        if (needs.size() == NEEDS_MAX) {
            unchecked++;
        } else {
            Bytes key = safeguards.decoder().prefixes().key(kind, "", name.text());
            needs.put(key, new Need(user, safeguards.meta(pair).uid(), name.text()));
        }
    }

    /** Takes them again, after all are noted. A volume that the plan writes is lost only if Kubernetes erased it. */
    void noteAgain(KeyValue pair) {
        if (volumes.containsKey(pair.key()) && !erases(spec(pair))) volumes.remove(pair.key());
    }

    /** What the plan cannot bring back. A missing address is no loss, since the API server allocates it again. */
    List<String> losses(LiveCluster cluster) throws IOException {
        List<String> lost = new ArrayList<>();
        for (Map.Entry<Bytes, Need> one : volumes.entrySet()) {
            if (!cluster.mayRead(one.getKey())) {
                unchecked++;
                continue;
            }
            KeyValue live = cluster.get(one.getKey());
            if (live == null || !canBind(live, one.getValue())) lost.add(describe(one.getValue()));
        }
        List<String> taken = new ArrayList<>();
        for (Map.Entry<Bytes, Need> one : addresses.entrySet()) {
            KeyValue live = cluster.getIfAllowed(one.getKey());
            if (live != null && isAnothers(spec(live).get("parentRef"), one.getValue().user))
                taken.add(describe(one.getValue()));
        }
        List<String> losses = new ArrayList<>();
        if (!lost.isEmpty()) {
            losses.add("volumes that are deleted, being erased or bound to another claim, so their data must come from"
                    + " a backup of the volumes: " + some(lost));
        }
        if (!taken.isEmpty())
            losses.add("addresses that another service has now, so create these services anew: " + some(taken));
        return losses;
    }

    /** How many volumes and addresses {@link #losses} did not look at. */
    long unchecked() {
        return unchecked;
    }

    private boolean canBind(KeyValue volume, Need claim) {
        Node tree = safeguards.decoder().decode(volume).tree();
        String holder = tree.get("spec", "claimRef", "uid").text();
        boolean erasing = tree.get("status", "phase").text().equals("Released") && erases(tree.get("spec"));
        return !safeguards.isTerminating(volume) && !erasing && (holder.isEmpty() || holder.equals(claim.uid));
    }

    private static boolean erases(Node volume) {
        return !volume.get("persistentVolumeReclaimPolicy").text().equals("Retain");
    }

    private static boolean isAnothers(Node parent, KubernetesKey service) {
        return parent.exists()
                && !(parent.get("namespace").text().equals(service.namespace())
                        && parent.get("name").text().equals(service.name()));
    }

    private Node spec(KeyValue pair) {
        return safeguards.decoder().decode(pair).tree().get("spec");
    }

    private static String describe(Need need) {
        return Log.printable(need.name + " of " + need.user.namespace() + "/" + need.user.name());
    }

    private static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), NAMED_MAX)))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
    }
}

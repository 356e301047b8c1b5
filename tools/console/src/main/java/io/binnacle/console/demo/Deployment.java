package io.binnacle.console.demo;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Plays the controllers of one Deployment of the demo and of its ReplicaSets. Confined to one thread. */
final class Deployment {
    static final String CONTROLLERS = "kube-controller-manager";

    private static final String NAME_LETTERS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int RELEASES_MAX = 3;

    private final DemoApiServer registry;
    private final Random random;
    private final String namespace;
    private final String path;
    /** The last is the current one. */
    private final List<AppVersion> releases = new ArrayList<>();

    private final List<DemoPod> pods = new ArrayList<>();
    private int replicas;

    Deployment(DemoApiServer registry, Random random, String namespace, AppVersion release, int replicas)
            throws IOException {
        this.registry = registry;
        this.random = random;
        this.namespace = namespace;
        this.replicas = replicas;
        String name = namespace + "/" + release.name();
        path = "deployments/" + name;
        registry.create(
                path, "apps/v1 Deployment", "helm", """
                    {'metadata':{'labels':{'app':'%s'}},'spec':{'replicas':%s,'strategy':{'type':'RollingUpdate'},%s}}\
                    """.formatted(release.name(), replicas, release.template()));
        registry.create("services/specs/" + name, "v1 Service", "helm", """
            {'spec':{'type':'ClusterIP','clusterIP':'10.96.%s.%s','selector':{'app':'%s'},
             'ports':[{'name':'http','port':80,'protocol':'TCP','targetPort':'http'}]}}\
            """.formatted(
                        random.nextInt(250), 2 + random.nextInt(250), release.name()));
        addSet(release);
    }

    String namespace() {
        return namespace;
    }

    void rollOut(AppVersion release) throws IOException {
        registry.patch(path, "argocd-controller", "{'spec':{%s}}".formatted(release.template()));
        addSet(release);
        if (releases.size() > RELEASES_MAX) registry.delete(set(releases.removeFirst()));
    }

    void scale(int count) throws IOException {
        replicas = count;
        registry.patch(path, "kubectl", "{'spec':{'replicas':%s}}".formatted(count));
    }

    /** Starts at most one pod more than is wanted, and stops the oldest once there are enough without it. */
    void step() throws IOException {
        for (DemoPod pod : pods) pod.step();
        pods.removeIf(DemoPod::isDeleted);
        List<DemoPod> staying = pods.stream().filter(pod -> !pod.isLeaving()).toList();
        if (count(releases.getLast()) < replicas && staying.size() <= replicas) {
            addPod(releases.getLast());
        } else if (staying.size() > replicas && staying.getLast().isReady()) {
            staying.getFirst().mark();
        }
        for (AppVersion release : releases) {
            registry.patch(
                    set(release),
                    CONTROLLERS,
                    "{'spec':{'replicas':%s},'status':{'replicas':%1$s,'readyReplicas':%1$s}}"
                            .formatted(count(release)));
        }
        long ready = pods.stream().filter(DemoPod::isReady).count();
        registry.patch(path, CONTROLLERS, """
            {'status':{'replicas':%s,'updatedReplicas':%s,'readyReplicas':%s,'availableReplicas':%3$s}}\
            """.formatted(pods.size(), count(releases.getLast()), ready));
    }

    private long count(AppVersion release) {
        return pods.stream()
                .filter(pod -> !pod.isLeaving() && pod.release().equals(release))
                .count();
    }

    private void addSet(AppVersion release) throws IOException {
        registry.create(set(release), "apps/v1 ReplicaSet", CONTROLLERS, """
            {%s,'spec':{'replicas':0,%s}}\
            """.formatted(
                        ownedBy(path, release), release.template()));
        releases.add(release);
        registry.event(path, CONTROLLERS, "Normal", "ScalingReplicaSet", "Scaled up replica set " + release.set());
    }

    private void addPod(AppVersion release) throws IOException {
        StringBuilder name = new StringBuilder("pods/" + namespace + "/" + release.set() + "-");
        random.ints(5, 0, NAME_LETTERS.length()).forEach(at -> name.append(NAME_LETTERS.charAt(at)));
        registry.create(
                name.toString(), "v1 Pod", CONTROLLERS, """
                    {%s,'spec':%s,'status':{'phase':'Pending'}}\
                    """.formatted(ownedBy(set(release), release), release.spec()));
        pods.add(new DemoPod(registry, name.toString(), release, random.nextInt(1000)));
    }

    private String ownedBy(String owner, AppVersion release) {
        return "'metadata':{'labels':{'app':'%s'},'ownerReferences':[{%s,'controller':true}]}"
                .formatted(release.name(), registry.reference(owner));
    }

    private String set(AppVersion release) {
        return "replicasets/" + namespace + "/" + release.set();
    }
}

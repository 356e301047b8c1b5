package io.binnacle.console.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.api.authpb.Permission;
import io.binnacle.base.Bytes;
import io.binnacle.console.source.FailoverClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/**
 * The story of the demo: a small shop on Kubernetes, with rollouts, a pod in a crash loop, an operator that writes too
 * much, and namespaces that get deleted. Confined to one thread.
 */
final class DemoCluster {
    static final Duration STEP = Duration.ofSeconds(1);
    static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    /** Without kube-controller-manager, which an undo would wait for and nobody could stop. */
    private static final List<String> LEADERS = List.of("cloud-controller-manager", "kube-scheduler");

    private static final String NOISY = "example.com/inventories/shop/warehouse";
    private static final String PREVIEW = "preview";
    /** Enough for a rollout of three pods. */
    private static final int SETTLING_STEPS = 20;

    private static final int PAST_MINUTES = 25 * 60;

    private final DemoApiServer registry;
    private final Random random = new Random(1);
    /** The first is the one that is rolled out and scaled. */
    private final List<Deployment> deployments = new ArrayList<>();

    private long steps;
    private int version;

    DemoCluster(FailoverClient connection) {
        registry = new DemoApiServer(connection);
    }

    /** Writes the cluster and its last day. The renewals of its leases tell the console the times. */
    void seed() throws IOException {
        registry.setBehind(Duration.ofMinutes(PAST_MINUTES));
        registry.addUser("kube-apiserver", Permission.Type.READWRITE, "/registry/");
        registry.addUser("checkout", Permission.Type.READ, "/config/checkout/");
        controlPlane();
        renew("kube-system/kube-scheduler", "kube-scheduler");
        for (String namespace : List.of("shop", "payments", "staging")) addNamespace(namespace);
        deploy("shop", new AppVersion("web", "2.0.0", false), 3);
        deploy("shop", new AppVersion("catalog", "1.14.2", false), 2);
        deploy("shop", new AppVersion("recommender", "0.9.1", true), 1);
        deploy("payments", new AppVersion("ledger", "4.2.0", false), 2);
        deploy("staging", new AppVersion("web", "2.1.0-rc.1", false), 2);
        deploy("staging", new AppVersion("catalog", "1.15.0-rc.2", false), 1);
        priceList();
        registry.create(NOISY, "example.com/v1 Inventory", "helm", "{'spec':{'warehouse':'north','syncSeconds':0.5}}");
        registry.put("/config/checkout/currency", Bytes.utf8("EUR"), 0);
        registry.put("/config/checkout/features", Bytes.utf8("{\"giftCards\":true,\"retries\":3}"), 0);
        settle();
        for (int ago = PAST_MINUTES - 30; ago >= 0; ago -= ago > 30 ? 30 : 3) {
            registry.setBehind(Duration.ofMinutes(ago));
            renew("kube-system/kube-scheduler", "kube-scheduler");
            switch (ago) {
                case 19 * 60, 7 * 60 -> {
                    rollOut();
                    settle();
                }
                case 12 * 60 -> registry.patch("secrets/shop/database", "vault-sync", secret("invented-2"));
                case 3 * 60 -> deleteNamespace("staging");
                case 30 -> pendingPod();
                case 3 -> registry.patch("configmaps/shop/settings", "kubectl-edit", "{'data':{'LOG_LEVEL':'debug'}}");
                default -> hammer();
            }
        }
    }

    private void pendingPod() throws IOException {
        String path = "pods/payments/monthly-report";
        String why = "0/3 nodes are available: 3 Insufficient memory.";
        registry.create(path, "v1 Pod", "kubectl-create", """
            {'spec':{'containers':[{'name':'report','image':'registry.example.com/report:1.3.0',
            'resources':{'requests':{'memory':'64Gi'}}}]},'status':{'phase':'Pending'}}\
            """);
        registry.patch(path, "kube-scheduler", """
            {'status':{'conditions':[{'type':'PodScheduled','status':'False','reason':'Unschedulable','message':'%s'}]}}\
            """.formatted(why));
        registry.event(path, "kube-scheduler", "Warning", "FailedScheduling", why);
    }

    /** Writes what happens in one {@link #STEP}. */
    void step() throws IOException {
        steps++;
        for (Deployment deployment : deployments) deployment.step();
        hammer();
        hammer();
        String leader = LEADERS.get((int) (steps % LEADERS.size()));
        renew("kube-system/" + leader, leader);
        if (steps % 10 < NODES.size()) renew("kube-node-lease/" + NODES.get((int) (steps % 10)), "kubelet");
        if (steps % 20 == 1) registry.put("/locks/checkout/worker-" + steps, Bytes.utf8("busy"), registry.grant(45));
        if (steps % 90 == 10) rollOut();
        if (steps % 90 == 60) deployments.getFirst().scale(steps % 180 == 60 ? 5 : 3);
        if (steps % 300 == 30) {
            addNamespace(PREVIEW);
            deploy(PREVIEW, new AppVersion("web", "pull-" + steps, false), 2);
        }
        if (steps % 300 == 150) deleteNamespace(PREVIEW);
    }

    private void controlPlane() throws IOException {
        for (String namespace : List.of("default", "kube-system", "kube-node-lease")) {
            registry.create(
                    "namespaces/" + namespace, "v1 Namespace", "kube-apiserver", "{'status':{'phase':'Active'}}");
        }
        for (String node : NODES) {
            registry.create("minions/" + node, "v1 Node", "kubelet", """
                {'metadata':{'labels':{'kubernetes.io/hostname':'%s','kubernetes.io/os':'linux'}},
                 'status':{'capacity':{'cpu':'8','memory':'32Gi','pods':'110'},'nodeInfo':{'kubeletVersion':'v1.34.1'},
                  'conditions':[{'type':'Ready','status':'True','reason':'KubeletReady'}]}}\
                """.formatted(node));
            lease("kube-node-lease/" + node, "kubelet", node, 40);
        }
        for (String leader : LEADERS) lease("kube-system/" + leader, leader, "control-plane-1", 15);
    }

    private void lease(String name, String manager, String holder, int seconds) throws IOException {
        String spec = "{'spec':{'holderIdentity':'%s','leaseDurationSeconds':%s}}".formatted(holder, seconds);
        registry.create("leases/" + name, "coordination.k8s.io/v1 Lease", manager, spec);
    }

    private void renew(String name, String manager) throws IOException {
        registry.patch("leases/" + name, manager, "{'spec':{'renewTime':'%s'}}".formatted(registry.now()));
    }

    private void addNamespace(String name) throws IOException {
        registry.create("namespaces/" + name, "v1 Namespace", "kubectl-create", """
            {'spec':{'finalizers':['kubernetes']},'status':{'phase':'Active'}}\
            """);
        registry.create("serviceaccounts/" + name + "/default", "v1 ServiceAccount", Deployment.CONTROLLERS, "{}");
        registry.create("configmaps/" + name + "/settings", "v1 ConfigMap", "helm", """
            {'data':{'LOG_LEVEL':'info','DATABASE_HOST':'db.%s.svc','app.properties':'pool.size=20\\ntimeout=5s\\n'}}\
            """.formatted(name));
        registry.create("secrets/" + name + "/database", "v1 Secret", "helm", secret("invented-1"));
    }

    private static String secret(String password) {
        return "{'type':'Opaque','data':{'username':'c2hvcA==','password':'%s'}}"
                .formatted(Base64.getEncoder().encodeToString(password.getBytes(UTF_8)));
    }

    /** As Kubernetes does it: marked, emptied, removed. */
    private void deleteNamespace(String name) throws IOException {
        deployments.removeIf(deployment -> deployment.namespace().equals(name));
        String mark =
                "{'metadata':{'deletionTimestamp':'%s'},'status':{'phase':'Terminating'}}".formatted(registry.now());
        registry.patch("namespaces/" + name, "", mark);
        registry.empty(name);
        registry.delete("namespaces/" + name);
    }

    private void deploy(String namespace, AppVersion release, int replicas) throws IOException {
        deployments.add(new Deployment(registry, random, namespace, release, replicas));
    }

    private void rollOut() throws IOException {
        deployments.getFirst().rollOut(new AppVersion("web", "2.0." + ++version, false));
    }

    private void settle() throws IOException {
        for (int i = 0; i < SETTLING_STEPS; i++) {
            for (Deployment deployment : deployments) deployment.step();
            hammer();
        }
    }

    private void hammer() throws IOException {
        String status = "{'status':{'lastSync':'%s','items':%s}}".formatted(registry.now(), 1200 + random.nextInt(40));
        registry.patch(NOISY, "inventory-operator", status);
    }

    private void priceList() throws IOException {
        StringBuilder rows = new StringBuilder("article,cents\\n");
        for (int article = 10_000; article < 16_000; article++) {
            rows.append("A-")
                    .append(article)
                    .append(',')
                    .append(99 + 100 * random.nextInt(200))
                    .append("\\n");
        }
        registry.create(
                "configmaps/shop/price-list", "v1 ConfigMap", "helm", "{'data':{'prices.csv':'%s'}}".formatted(rows));
    }
}

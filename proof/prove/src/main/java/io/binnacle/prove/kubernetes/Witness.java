package io.binnacle.prove.kubernetes;

import io.binnacle.base.Check;
import io.binnacle.prove.process.Loop;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Uses a control plane throughout a scenario, and checks after each step that it works and has lost nothing. */
final class Witness implements AutoCloseable {
    private static final int REPLICAS = 4;
    private static final Duration BETWEEN_READS = Duration.ofMillis(150);
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";

    private final ControlPlane plane;
    private final Members members;
    private final Interregnum interregnum = new Interregnum();
    private final List<Loop> readers = new ArrayList<>();
    private final Traffic cached;
    private final Traffic uncached;
    private long stepNanos = System.nanoTime();

    Witness(Site site, ControlPlane plane, Members members, List<String> memberHosts) {
        this.plane = plane;
        this.members = members;
        cached = new Traffic(plane.api(), Traffic.Kind.CACHED);
        uncached = new Traffic(plane.api(), Traffic.Kind.UNCACHED);
        for (String name : memberHosts) {
            String address = site.address(name);
            readers.add(new Loop("reader of " + name, BETWEEN_READS, () -> read(address)));
        }
    }

    private void read(String address) {
        Https.Reply reply = members.read(address);
        if (reply.ok()) {
            interregnum.read(reply.json().requiredAt("/header/raft_term").asLong(), System.nanoTime());
        }
    }

    /** Checks everything and prints the step's figures. {@code serving} are the hosts of the members in the quorum. */
    void check(String step, List<Host> serving) {
        Instant begun = Instant.now();
        plane.roll(REPLICAS);
        checkListsAfterCompaction(serving.getFirst());
        members.requireEqualHashes(serving);
        int handovers = awaitLeases(begun);
        serving.forEach(members::requireNoErrors);
        for (Host host : plane.hosts()) {
            String log = host.read("/var/log/kubelet.log");
            Check.that(!log.contains(Container.FAULT + "etcd"), "the kubelet of " + host.name() + " says:\n" + log);
        }
        System.out.printf(
                Locale.ROOT,
                "%-38s %4d s, %5.2f s without a leader; so far %d writes watched, %d relists, %d lease handovers%n",
                step,
                Duration.ofNanos(System.nanoTime() - stepNanos).toSeconds(),
                interregnum.take().toMillis() / 1e3,
                cached.ledger().checkWrites() + uncached.ledger().checkWrites(),
                cached.ledger().relists(),
                handovers);
        stepNanos = System.nanoTime();
    }

    private void checkListsAfterCompaction(Host member) {
        long watched = Math.min(cached.ledger().position(), uncached.ledger().position());
        members.compact(member, watched);
        List<Api> servers = plane.hosts().stream()
                .map(host -> plane.api().on(List.of(host)))
                .toList();
        for (Api server : servers) Traffic.awaitCompacted(server, watched - 1);
        cached.checkLists(servers);
        uncached.checkLists(servers);
    }

    /** Waits until all leases are renewed, and returns how often the controllers' have changed hands. */
    private int awaitLeases(Instant since) {
        Api api = plane.live();
        // An API server stays in this list by a lease of the store, which must expire if it dies.
        List<String> alive = plane.hosts().stream().map(Host::address).sorted().toList();
        Waiting.patiently(
                "the service to list exactly " + alive,
                () -> api.get(Api.DEFAULT_NAMESPACE + "endpoints/kubernetes").findValuesAsText("ip").stream()
                        .sorted()
                        .toList()
                        .equals(alive));
        for (int i = 0; i < ControlPlane.WORKERS; i++) {
            awaitRenewal(api, LEASES + "kube-node-lease/leases/worker-" + i, since);
        }
        int handovers = 0;
        for (String holder : List.of("kube-controller-manager", "kube-scheduler")) {
            String lease = LEASES + "kube-system/leases/" + holder;
            awaitRenewal(api, lease, since);
            handovers += api.get(lease).at("/spec/leaseTransitions").asInt();
        }
        return handovers;
    }

    private static void awaitRenewal(Api api, String lease, Instant since) {
        Waiting.patiently(
                "the renewal of " + lease,
                () -> Instant.parse(api.get(lease).at("/spec/renewTime").asText())
                        .isAfter(since));
    }

    @Override
    public void close() {
        readers.forEach(Loop::close);
        cached.close();
        uncached.close();
    }
}

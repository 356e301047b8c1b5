package io.binnacle.prove.incidents;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Membership;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.incidents.Incident.Trait;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.SlowSync;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The three members of one incident, of which m0 leads at first, and their supervisor. Not thread-safe. */
final class Scene implements AutoCloseable {
    static final int MEMBERS = 3;
    static final int QUOTA_BYTES = 32 << 20;
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Path directory;
    private final ServerCommand server;
    private final List<ServerCommand> commands;
    private final Cluster cluster;
    private final Membership membership;
    private final Set<Integer> writtenOff = new TreeSet<>();
    private final ExecutorService badClients = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicBoolean badClientsRun = new AtomicBoolean(true);
    private int steps;

    Scene(Incident incident, ServerCommand server, RealEtcd tools, Path directory)
            throws StartFailure, IOException, GeneralSecurityException {
        this.directory = directory;
        this.server = server;

        commands = IntStream.range(0, MEMBERS)
                .mapToObj(each -> incident.has(Trait.SLOW_DISKS) ? disk(each).wrap(server) : server)
                .toList();
        List<String> flags = new ArrayList<>(incident.flags());
        flags.add("--quota-backend-bytes=" + QUOTA_BYTES);
        if (isOurs()) flags.addAll(List.of("--autopilot=full", "--autopilot-patience=" + PATIENCE.toSeconds() + "s"));
        if (server.isEtcd()) flags.addAll(incident.etcdFlags());
        if (incident.has(Trait.PEER_TLS)) flags.addAll(issuePeerCertificate("first CA"));
        cluster = incident.has(Trait.GROWN)
                ? Cluster.foundOne(directory, server, MEMBERS, flags)
                : Cluster.found(directory, commands, flags);
        membership = new Membership(cluster, tools);
    }

    /** Completes the cluster and stores the value that the load reads. */
    void ready() throws StartFailure {
        for (int member = 0; member < MEMBERS; member++) {
            if (cluster.runs(member)) continue;
            cluster.join(member, server, membership.add(0, member, true));
            membership.promote(0, member);
        }
        cluster.lead(0);
        client(0).awaitPut(PacedRequests.KNOWN_KEY, PacedRequests.KNOWN_VALUE);
    }

    /** Adds a new CA to the peers' trusted ones, replaces their shared certificate, and returns the flags for both. */
    List<String> issuePeerCertificate(String authority) throws IOException, GeneralSecurityException {
        CertificateFolder folder = new CertificateFolder(directory);
        String pem = folder.addAuthority("issuer", authority).certificatePem();
        Files.writeString(folder.file("ca.crt"), pem, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        folder.add("peer", "peer", List.of("127.0.0.1"), CertificateFolder.BOTH, "issuer");
        List<String> flags = new ArrayList<>(folder.flags("peer-", "peer"));
        flags.addAll(List.of("--peer-trusted-ca-file=" + folder.file("ca.crt"), "--peer-client-cert-auth"));
        return flags;
    }

    boolean isOurs() {
        return !server.isEtcd();
    }

    Cluster cluster() {
        return cluster;
    }

    Membership membership() {
        return membership;
    }

    EtcdClient client(int member) {
        return cluster.client(member);
    }

    Path dataDir(int member) {
        return cluster.setup(member).dataDir();
    }

    SlowSync disk(int member) {
        return SlowSync.of(directory.resolve("m" + member));
    }

    /** Expects nothing more of a member whose hardware is gone, except that it keeps no client waiting. */
    void writeOff(int member) {
        writtenOff.add(member);
    }

    /** Starts a member, which the supervisor then keeps running. */
    void launch(int member) {
        cluster.launch(member, commands.get(member));
    }

    /** Starts a member, and waits until it serves. */
    void start(int member, String... flags) throws StartFailure {
        cluster.start(member, commands.get(member), flags);
    }

    /** Restarts the members that have exited, as systemd and the kubelet do. */
    void supervise() {
        cluster.nodes().forEach(Node::supervise);
    }

    /** Waits for this long, and meanwhile restarts the members that exit. */
    void superviseFor(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        Waiting.until("the end of a pause", time.multipliedBy(10), () -> {
            supervise();
            return System.nanoTime() - end > 0;
        });
    }

    /** Gives a stopped member the flags with which it joins the others at its present address. */
    void pointAtOthers(int member) {
        cluster.prepareToJoin(member, cluster.initialCluster());
    }

    /** Repeats a misbehaving client's request until {@link #stopBadClients}. */
    void repeatRequest(Runnable request) {
        badClients.execute(() -> {
            while (badClientsRun.get()) request.run();
        });
    }

    void stopBadClients() {
        badClientsRun.set(false);
        badClients.close();
    }

    /** Performs and counts one step of an operator's runbook. */
    void step(Incident.Act act) throws Exception {
        steps++;
        act.on(this);
    }

    int steps() {
        return steps;
    }

    /** The members that are expected to serve. */
    List<Integer> serviceable() {
        return cluster.running().stream()
                .filter(member -> !writtenOff.contains(member))
                .toList();
    }

    /** Whether a member answers a linearizable read with the right value. */
    boolean serves(int member) {
        client(member).reconnect();
        return client(member).get(PacedRequests.KNOWN_KEY) instanceof CallResult.Done<RangeResponse>(var read)
                && PacedRequests.isRight(read);
    }

    /** What keeps the cluster from being three voters that serve the same data without an alarm; empty if nothing. */
    String problem() {
        if (serviceable().size() + writtenOff.size() < MEMBERS) return "only " + serviceable() + " run";
        Set<String> peers =
                IntStream.range(0, MEMBERS).mapToObj(cluster::peerUrl).collect(Collectors.toSet());
        long revision = Long.MAX_VALUE;
        for (int member : serviceable()) {
            if (!serves(member)) return "m" + member + " does not serve the known value";
            if (!(client(member).status() instanceof CallResult.Done<StatusResponse>(var status)))
                return "m" + member + " has no status";
            if (status.getErrorsCount() > 0) return "m" + member + " reports " + status.getErrorsList();
            revision = Math.min(revision, status.getHeader().getRevision());
            List<Member> listed = cluster.node(member).members();
            Set<String> voters = listed.stream()
                    .filter(each -> !each.getIsLearner())
                    .map(each -> each.getPeerURLs(0))
                    .collect(Collectors.toSet());
            if (listed.size() != MEMBERS || !voters.equals(peers))
                return "m" + member + " lists the voters " + voters + " of " + listed.size() + " members";
        }
        Set<Integer> hashes = new HashSet<>();
        for (int member : serviceable()) {
            if (!(client(member).hashKv(revision) instanceof CallResult.Done<HashKVResponse>(var hash)))
                return "m" + member + " has no hash";
            hashes.add(hash.getHash());
        }
        return hashes.size() == 1 ? "" : "the hashes differ";
    }

    /** Whether the observer reports a leader other than this member. */
    boolean isDeposed(int member, int observer) {
        return client(observer).status() instanceof CallResult.Done<StatusResponse>(var status)
                && cluster.node(observer).members().stream()
                        .anyMatch(each -> each.getID() == status.getLeader()
                                && !each.getName().equals("m" + member));
    }

    @Override
    public void close() {
        stopBadClients();
        cluster.close();
    }
}

package io.binnacle.sim.fault;

import com.google.protobuf.Message;
import io.binnacle.client.etcd.Method;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Addresses;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.client.Caller;
import io.binnacle.sim.client.Workload;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.LifeWatcher;
import io.binnacle.sim.world.Links;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.User;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machines that faults strike and operators work on, and the clients that use them. A host is a <em>stray</em>
 * while its disk belongs to another history than the clients'. They avoid it, and no check judges its state.
 */
public final class Cluster {

    static final int MEMBERS_MAX = 5;

    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT_NANOS = 8 * SECOND;
    /** Operators take time to stop the process of a removed member. */
    private static final long STAY_NANOS_MAX = 20 * SECOND;

    private static final int OPERATOR = 0;

    /** What the simulation does for its cluster. */
    public interface Owner extends LifeWatcher {
        /** Configures a new machine. */
        void prepare(Host host);

        /** Judges the history so far, and begins another with new clients. See {@link Cluster#fork}. */
        void forked(Workload next, long floor, long ceiling);
    }

    /** Kubernetes, where it starts the processes and routes the clients. */
    public interface Orchestrator {
        /** Injects a fault of its own, and returns whether it could. */
        boolean strike(FaultKind kind, Host host);

        /** Whether a process belongs to the cluster that the clients use. */
        boolean isOfTheCluster(Life life);
    }

    final World world;
    final PeerNet net;
    private final Setups setups;
    private final Owner owner;
    private final boolean lean;
    private final Links links;
    private final SplittableRandom random;
    private final List<Host> hosts = new ArrayList<>();
    /** The hosts of removed members that still run. Clients still know their addresses. */
    private final List<Host> leaving = new ArrayList<>();

    private final Set<Host> cutOff = new HashSet<>();
    private final Set<Host> keptDown = new HashSet<>();
    private final Set<Host> strays = new HashSet<>();
    /** Refuses the calls of clients that have no member to call. */
    private final List<Host> nowhere;

    private @Nullable Orchestrator orchestrator;
    private @Nullable Host leader;
    private Workload workload;
    private int forks;
    private int hostsMade;

    /** Creates a cluster with no hosts, whose clients have not started. */
    public Cluster(World world, PeerNet net, Setups setups, Owner owner, boolean lean) {
        this.world = world;
        this.net = net;
        this.setups = setups;
        this.owner = owner;
        this.lean = lean;
        this.links = new Links(world, User.ROOT);
        this.random = world.stream("cluster");
        this.nowhere = List.of(new Host(world, 0, net, owner));
        this.workload = new Workload(world, new Endpoints(), lean, null);
    }

    /** The hosts that the clients of one history call. */
    private final class Endpoints implements Addresses {
        private final int history = forks;

        @Override
        public List<Host> hosts() {
            if (history != forks || hosts.isEmpty()) return nowhere;
            if (leaving.isEmpty() && strays.isEmpty() && orchestrator == null) return hosts;
            List<Host> known = new ArrayList<>(hosts);
            known.addAll(leaving);
            known.removeIf(host -> host.life() == null ? orchestrator != null || isStray(host) : !belongs(host.life()));
            return known.isEmpty() ? nowhere : known;
        }

        @Override
        public ClientLink link(int client, Host host) {
            return links.client(client, host);
        }
    }

    /** Starts the founders, each within half a second. */
    public void found(int members) {
        while (hosts.size() < members) hosts.add(newHost());
        setups.found(hosts, true);
        for (Host host : hosts) {
            setups.name(host, setups.naming(hosts), false);
            world.after(random.nextLong(SECOND / 2), () -> restart(host));
        }
    }

    /** Leaves it to Kubernetes to start the processes. */
    public void orchestrate(Orchestrator kubernetes) {
        orchestrator = kubernetes;
    }

    @Nullable
    Orchestrator orchestrator() {
        return orchestrator;
    }

    /** The hosts of the current members. */
    public List<Host> hosts() {
        return hosts;
    }

    /** The members that run on the {@link #hosts}. */
    Stream<LocalMember> running() {
        return hosts.stream().filter(host -> host.life() != null).map(Host::member);
    }

    Host anybody(SplittableRandom chance) {
        return hosts.get(chance.nextInt(hosts.size()));
    }

    boolean hasStrays() {
        return Stream.concat(hosts.stream(), leaving.stream()).anyMatch(strays::contains);
    }

    boolean allVote() {
        return hosts.stream().allMatch(Host::votes);
    }

    /** The host that was last seen to be elected; null if it has left. */
    public @Nullable Host leader() {
        return leader;
    }

    /** Takes note of an election. */
    public void elected(Host host) {
        leader = hosts.contains(host) ? host : null;
    }

    /** The members' flags. */
    public Setups setups() {
        return setups;
    }

    String peerUrl(Host host) {
        return setups.flags(host).address;
    }

    /** The clients of the present history. */
    public Workload workload() {
        return workload;
    }

    /** The link between a client and a host. */
    public ClientLink link(int client, Host host) {
        return links.client(client, host);
    }

    /** Calls a method as an operator. Nothing records the call. */
    public <Q extends Message, T extends Message> void ask(
            Host host, Method<Q, T> method, Q request, Consumer<T> then, Consumer<Status> otherwise) {
        new Caller(world).unary(host, link(OPERATOR, host), method, request, TIMEOUT_NANOS, answer -> {
            switch (answer) {
                case Answer.Answered<T>(T response) -> then.accept(response);
                case Answer.Failed<T>(Status why) -> otherwise.accept(why);
            }
        });
    }

    /** Saves a snapshot, from one member after another until that succeeds. */
    void backUp(Consumer<Backup> then) {
        Host host = anybody(random);
        Backup.save(world, host, link(OPERATOR, host), then, () -> world.after(SECOND / 2, () -> backUp(then)));
    }

    /** Creates a machine that is not yet one of the {@link #hosts}. */
    public Host newHost() {
        Host host = new Host(world, ++hostsMade, net, owner);
        owner.prepare(host);
        return host;
    }

    /** Starts a process with the host's present flags. */
    public void start(Host host) {
        world.note("start host " + host.number());
        if (lean) host.bounds = Bounds.tight(random);
        host.shrinks = lean;
        host.start(setups.of(host));
    }

    /** Does what the supervisor of a member's process does. */
    void restart(Host host) {
        if (!host.isUp() && hosts.contains(host) && !keptDown.contains(host) && orchestrator == null) start(host);
    }

    /** Kills a host's process, which stays down until it is {@link #release}d. */
    void keepDown(Host host, boolean power) {
        keptDown.add(host);
        host.kill(power);
    }

    void release(Host host) {
        keptDown.remove(host);
        restart(host);
    }

    /** Starts a host as one of the {@link #hosts}. */
    void join(Host host) {
        hosts.add(host);
        restart(host);
    }

    /** Isolates a host until all faults are healed, or until some time after its member is removed. */
    void cutOff(Host host) {
        world.note("host " + host.number() + " is cut off");
        cutOff.add(host);
        net.separate(host, hosts, true);
    }

    /** Takes a host out of service for good. Some are shut down at once, and others run on for a while. */
    void retire(Host host) {
        world.note("host " + host.number() + " is out of service");
        hosts.remove(host);
        if (leader == host) leader = null;
        boolean heals = cutOff.remove(host);
        if (host.life() == null || random.nextInt(3) == 0) {
            host.kill(false);
            return;
        }
        leaving.add(host);
        long stay = 1 + random.nextLong(STAY_NANOS_MAX);
        if (heals) world.after(random.nextLong(stay), () -> net.separate(host, hosts, false));
        world.after(stay, () -> {
            leaving.remove(host);
            host.kill(false);
        });
    }

    /**
     * Begins another history. Outside Kubernetes, every host is a stray until it is {@link #adopt}ed.
     *
     * @param floor the last revision that the new history must share with the old one
     * @param ceiling the last revision that it may share
     */
    public void fork(long floor, long ceiling) {
        world.note("the history forks, and keeps the revisions up to " + floor);
        leaving.forEach(host -> host.kill(false));
        leaving.clear();
        if (orchestrator == null) strays.addAll(hosts);
        leader = null;
        forks++;
        workload = new Workload(world, new Endpoints(), lean, workload);
        owner.forked(workload, floor, ceiling);
    }

    /** Declares that a host's disk belongs to the present history. */
    void adopt(Host host) {
        strays.remove(host);
    }

    void disown(Host host) {
        strays.add(host);
    }

    boolean isStray(Host host) {
        return strays.contains(host);
    }

    /** Whether a host that is out of service still runs, so that clients may be on it. */
    public boolean hasLeavers() {
        return !leaving.isEmpty();
    }

    /** Whether a process is part of the present history. */
    public boolean belongs(Life life) {
        return orchestrator == null ? !isStray(life.host()) : orchestrator.isOfTheCluster(life);
    }
}

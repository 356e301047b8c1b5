package io.binnacle.member.wiring;

import io.binnacle.api.status.StandbyStatus;
import io.binnacle.base.SharedBudget;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.Offload;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.cluster.AutoCompactor;
import io.binnacle.member.replication.cluster.DiskWatchdog;
import io.binnacle.member.replication.cluster.FirstPassword;
import io.binnacle.member.replication.cluster.InitialPeerCheck;
import io.binnacle.member.replication.cluster.LeaderCalls;
import io.binnacle.member.replication.cluster.LeaderLeases;
import io.binnacle.member.replication.cluster.LeaseHandover;
import io.binnacle.member.replication.cluster.MaintenanceLog;
import io.binnacle.member.replication.cluster.MembershipLog;
import io.binnacle.member.replication.cluster.OtherMembers;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.cluster.Reconfiguration;
import io.binnacle.member.replication.cluster.StepDown;
import io.binnacle.member.replication.cluster.VersionMonitor;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.RejoinFile;
import io.binnacle.member.replication.startup.RepairingStart;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.autopilot.membership.AddressUpdate;
import io.binnacle.member.safety.autopilot.membership.MembershipDuty;
import io.binnacle.member.safety.autopilot.membership.MembershipRoute;
import io.binnacle.member.safety.autopilot.membership.OldDataPurge;
import io.binnacle.member.safety.autopilot.membership.Placement;
import io.binnacle.member.safety.autopilot.membership.PodGuard;
import io.binnacle.member.safety.autopilot.membership.RejoinEnd;
import io.binnacle.member.safety.autopilot.membership.ScaleWatch;
import io.binnacle.member.safety.autopilot.repair.SelfRepair;
import io.binnacle.member.safety.autopilot.space.SpacePilot;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.member.safety.guard.GuardFile;
import io.binnacle.member.safety.guard.ProgressRoute;
import io.binnacle.member.safety.hashes.HashHttp;
import io.binnacle.member.safety.hashes.HashMonitor;
import io.binnacle.member.safety.hashes.InitialHashCheck;
import io.binnacle.member.safety.standby.Freshness;
import io.binnacle.member.safety.standby.RequestLimits;
import io.binnacle.member.safety.standby.RollbackWatch;
import io.binnacle.member.safety.standby.StandbyWatch;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.member.serving.audit.ChangeAudit;
import io.binnacle.member.serving.service.AuthService;
import io.binnacle.member.serving.service.ClientRequests;
import io.binnacle.member.serving.service.ClusterService;
import io.binnacle.member.serving.service.ElectionService;
import io.binnacle.member.serving.service.HealthService;
import io.binnacle.member.serving.service.KvService;
import io.binnacle.member.serving.service.LeaseService;
import io.binnacle.member.serving.service.LockService;
import io.binnacle.member.serving.service.Logins;
import io.binnacle.member.serving.service.MaintenanceService;
import io.binnacle.member.serving.service.Services;
import io.binnacle.member.serving.service.TrafficPage;
import io.binnacle.member.serving.service.WatchService;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.Pod;
import io.binnacle.member.state.credentials.Passwords;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.watch.WatchHub;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.RpcMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member with its services, duties and peer routes. Its host gives each {@link MemberThread} its {@link #agents},
 * serves {@link #methods} and {@link #peerRoutes}, and calls {@link #publish}. Thread-safe.
 */
public final class WiredMember {

    private static final Logger LOG = LoggerFactory.getLogger(WiredMember.class);

    private final MemberSettings settings;
    private final MemberHost host;
    private final Offload offload;
    private final LocalMember member;
    private final OtherMembers others;
    private final LeaderCalls leader;
    private final Reconfiguration changes;
    private final DiskWatchdog watchdog;
    private final Services services;
    private final WatchService watches;
    private final Freshness freshness;
    private final @Nullable StandbyWatch standby;
    private final @Nullable ChangeAudit audit;
    private final List<RpcMethod> methods;
    private final GuardFile guardFile;
    private final AmnesiaGuard guard;
    private final SelfRepair repair;
    private final PeerGuard peerGuard;
    private final MembershipDuty membership;
    private final LeaseHandover leaseHandover;
    private final Passwords passwords;
    private final @Nullable PodGuard podGuard;
    private final @Nullable ScaleWatch scale;
    private final List<Agent> duties;

    /**
     * Opens the member's files, or creates them. No agent runs yet.
     *
     * @param granted what a {@link Placement} has just got for the member; otherwise null
     * @throws StartError if the settings or the directory prevent startup. If it has a {@link StartError#loss}, the
     *     host runs a {@link Placement} and tries again
     * @throws IOException on a disk error
     */
    public WiredMember(MemberSettings settings, MemberHost host, @Nullable NewIdentity granted)
            throws StartError, IOException {
        this.settings = settings;
        this.host = host;
        MemberWorld world = host.world();
        this.offload = world.offload();
        this.member = new RepairingStart(settings.setup(), world, new Listener(), this::policy, granted).start();
        boolean done = false;
        try {
            checkClusterVersion();
            this.others = new OtherMembers(PeerGuard.naming(member.clusterId(), host.peerCalls()));
            this.leader = new LeaderCalls(member, others);
            this.changes = new Reconfiguration(member, leader, settings.duties().strictReconfiguration());

            this.watchdog = new DiskWatchdog(member, host.disk(), host.listener());
            MemberSettings.Calls calls = settings.calls();
            Identities identities = new Identities(
                    member, settings.auth().tokens(), settings.auth().certificatesName());
            this.services =
                    new Services(member, identities, calls.requestBytesMax(), calls.txnOpsMax(), calls.slowNanos());
            Waker catchUp = world.wakers().apply(MemberThread.WATCH);
            this.watches = new WatchService(
                    services, host.loops(), calls.watchProgressNanos(), catchUp, host.jitter(), calls.watchLimits());
            MemberSettings.Auth auth = settings.auth();
            this.passwords = new Passwords(offload, host.secrets(), auth.bcryptCost(), auth.hashersMax());
            this.guardFile = new GuardFile(world.disk(), member);
            this.guard = new AmnesiaGuard(member, world, guardFile, host.peerCalls(), host.listening());
            boolean checksAlarm =
                    settings.duties().keysCheckNanos() > 0 || settings.duties().compactionsCheckNanos() > 0;
            this.repair = new SelfRepair(member, world, gatedCalls(), guardFile, checksAlarm, host.secrets());
            this.peerGuard = new PeerGuard(member, settings.auth().certificatesNeeded());
            Pod pod = settings.setup().cluster().pod();
            this.podGuard = pod == null ? null : new PodGuard(member, pod, world.disk(), host.peerCalls(), guard);
            this.scale = pod == null ? null : new ScaleWatch(member, pod, host.scale(), host.peerCalls());
            this.membership = new MembershipDuty(member, scale);
            this.leaseHandover = new LeaseHandover(member, host.peerCalls());
            this.freshness = new Freshness(member);
            this.standby = startStandby();
            this.audit = startAudit();
            this.methods = listMethods();
            this.duties = listDuties();
            done = true;
        } finally {
            if (!done) closeUnstarted();
        }
    }

    /** Only the checks of a start go around the gate. They read member lists, versions and progress. */
    private PeerCalls gatedCalls() {
        return host.peerCalls().behind(member.gate());
    }

    private @Nullable StandbyWatch startStandby() throws IOException {
        if (!settings.setup().attributes().standby()) return null;
        var limits = new RequestLimits(
                settings.calls().requestBytesMax(), settings.calls().txnOpsMax());
        member.applying().observe(limits);
        return new StandbyWatch(member, host.world(), freshness, limits, gatedCalls());
    }

    private @Nullable ChangeAudit startAudit() {
        if (host.audit() == null) return null;
        ChangeAudit started = new ChangeAudit(member, host.audit(), freshness, guardFile.restore());
        member.applying().observe(started);
        return started;
    }

    private List<RpcMethod> listMethods() {
        // Locks and elections are clients of these three.
        List<RpcMethod> inner = new ArrayList<>(
                new KvService(services, offload, settings.calls().loopKeysMax()).methods());
        inner.addAll(watches.methods());
        inner.addAll(new LeaseService(services, new LeaderLeases(member, leader)).methods());

        HealthService health = new HealthService(services);
        Consumer<Boolean> defragmenting = settings.calls().defragmentationPausesHealth() ? health::pause : unused -> {};

        List<RpcMethod> all = new ArrayList<>(inner);
        all.addAll(new AuthService(services, passwords, new Logins(services, passwords, offload)).methods());
        all.addAll(new LockService(services, inner).methods());
        all.addAll(new ElectionService(services, inner).methods());
        all.addAll(new ClusterService(services, changes).methods());
        all.addAll(new MaintenanceService(services, offload, defragmenting).methods());
        all.addAll(health.methods());
        return audit == null ? List.copyOf(all) : audit.follow(all, services.identities());
    }

    private List<Agent> listDuties() throws IOException {
        MemberSettings.Duties wanted = settings.duties();
        List<Agent> all = new ArrayList<>();
        all.add(guard);
        all.addAll(repair.agents());
        if (podGuard != null && scale != null) all.addAll(List.of(podGuard, scale));
        if (audit != null) all.add(audit);
        if (member.health().standsIn()) return all; // the other duties need a state
        if (setsPassword())
            all.add(new FirstPassword(member, passwords, settings.auth().rootPassword()));
        all.add(new MembershipLog(member));
        all.add(new MaintenanceLog(member));
        all.add(new StepDown(member));
        all.add(leaseHandover);
        if (standby != null) all.add(new RollbackWatch(member, freshness, gatedCalls(), offload, this::diverged));
        if (audit != null || standby != null) all.add(freshness);
        if (standby != null) all.add(standby);
        all.addAll(VersionMonitor.duties(member, others, wanted.downgradeCheckNanos()));
        all.addAll(HashMonitor.duties(
                member, host.peerCalls(), offload, wanted.keysCheckNanos(), wanted.compactionsCheckNanos()));
        all.add(new SpacePilot(member, services.space(), offload));
        AutoCompactor.duty(member, wanted.compaction()).ifPresent(all::add);
        RejoinFile rejoin = new RejoinFile(host.world().disk(), member.setup());
        if (rejoin.exists()) all.add(new RejoinEnd(member, rejoin));
        if (podGuard != null) all.add(new OldDataPurge(member, host.world()));
        if (changesMembers()) all.add(membership);
        if (member.autopilot().allows(Action.UPDATE_ADDRESS)) all.add(new AddressUpdate(member, gatedCalls()));
        return all;
    }

    private void diverged(String verdict) {
        if (audit != null) audit.diverged();
        throw guard.diverged(verdict);
    }

    private boolean setsPassword() {
        return !settings.auth().rootPassword().isEmpty() && !member.health().standsIn();
    }

    /** Lets the member announce itself to its cluster, after which it is ready. */
    public void publish() {
        if (!setsPassword()) member.publish();
    }

    /**
     * Announces a planned stop. The host keeps the member running until the result completes, or for
     * {@link ScaleWatch#LEAVE_NANOS}.
     */
    public CompletableFuture<Void> leave() {
        return scale == null ? CompletableFuture.completedFuture(null) : scale.stop();
    }

    private boolean changesMembers() {
        return Stream.of(Action.REMOVE_MEMBER, Action.PROMOTE, Action.UPDATE_ADDRESS)
                .anyMatch(member.autopilot()::allows);
    }

    /** Creates a handler for the peer port, apart from Raft's own routes, which belong to the transport. */
    public HttpHandler peerRoutes() {
        HttpHandler notFound = exchange -> PeerHttp.error(exchange, 404, "404 page not found");
        HttpRoutes.Builder own = HttpRoutes.builder(new ProgressRoute(member, guard, notFound));
        new HashHttp(member, offload).addTo(own);
        if (member.autopilot().settings().mode() != Mode.OFF)
            own.exact(LeaseHandover.PATH, peerGuard.guard("POST", leaseHandover));
        repair.addRoutes(own, peerGuard);
        if (podGuard != null && scale != null) podGuard.addTo(own, scale);
        if (changesMembers()) {
            own.exact(
                    MembershipRoute.PATH,
                    peerGuard.guard("POST", new MembershipRoute(member, membership, host.peerCalls())));
        }
        return new PeerHttp(member, changes, services::mayAdminister).routes(own.build());
    }

    /** Whether a peer must show a certificate to ask for a place. */
    public boolean peersNeedCertificates() {
        return peerGuard.needsCertificate();
    }

    /** Whether the sender of a request to a client port may read all keys. */
    public boolean mayReadKeys(HttpExchange exchange) {
        return member.health().isReady() && services.mayAdminister(exchange) == null;
    }

    /** Creates the member's own pages of the client port, by their paths. */
    public Map<String, HttpHandler> pages() {
        Map<String, HttpHandler> pages = new HashMap<>();
        pages.put("/debug/traffic", new TrafficPage(services, watches.hub(), host.loops()));
        if (standby != null) pages.put(StandbyStatus.PATH, standby);
        return pages;
    }

    /** The agents that share a thread, in the order of their turns. */
    public List<Agent> agents(MemberThread thread) {
        return switch (thread) {
            case CORE ->
                Stream.concat(member.agents().core().stream(), duties.stream()).toList();
            case WAL -> member.agents().log();
            case COMMITTER -> List.of(member.database().backend().committer());
            case COMPACTOR -> List.of(member.agents().compactor());
            case LOG_FILES -> List.of(member.agents().logFiles());
            case WATCH -> List.of(watches.hub().catchUp());
            case WATCHDOG -> List.of(watchdog);
        };
    }

    public List<RpcMethod> methods() {
        return methods;
    }

    public LocalMember member() {
        return member;
    }

    /** Finds and repairs damage in the database. Its host asks it before it lets a failure end the member. */
    public SelfRepair repair() {
        return repair;
    }

    /** Null if the member was not given that role. */
    public @Nullable StandbyWatch standby() {
        return standby;
    }

    /** Null if the member keeps no audit log. */
    public @Nullable AuditLog auditLog() {
        return host.audit();
    }

    public WatchHub watches() {
        return watches.hub();
    }

    /** The heap that the key index may take. */
    public SharedBudget indexBytes() {
        return services.indexBytes();
    }

    /** Request counts by client version. */
    public ClientRequests clients() {
        return services.clients();
    }

    public Reconfiguration changes() {
        return changes;
    }

    /**
     * Asks the other members whether this one may start, and blocks until they have answered.
     *
     * @param compareHashes whether to compare the keys even if no damage is on record
     * @throws StartError if it may not
     */
    public void checkWithPeers(boolean enableV2, boolean compareHashes) throws StartError, InterruptedException {
        InitialPeerCheck.run(member, others, enableV2);
        if (member.health().state().isDamaged()) return; // it serves nobody until the majority confirms its keys
        if (compareHashes || !guardFile.damage().isEmpty())
            InitialHashCheck.run(member, host.peerCalls(), guardFile.damage(), guardFile::damage);
    }

    /** Closes a member whose agents never ran. A failure is only logged, so that it cannot hide why they did not. */
    public void closeUnstarted() {
        AutoCloseable closing = member::close;
        try (closing) {
            new AgentGroup("core", member.agents().core()).onClose();
        } catch (Exception failed) {
            LOG.atWarn()
                    .addKeyValue("error", String.valueOf(failed.getMessage()))
                    .log("failed to close the member after a failed start");
        }
    }

    /** The cluster may have agreed on a newer version than this binary supports. */
    private void checkClusterVersion() throws StartError {
        SemVer cluster = member.membership().clusterVersion();
        if (cluster == null || !SemVer.SERVER.isBelow(cluster)) return;
        throw new StartError("invalid downgrade; server version " + SemVer.SERVER.minorOnly()
                + " is lower than determined cluster version " + cluster.majorMinor());
    }

    /** There is no guard only while a failed start closes the core, which then stores and sends nothing. */
    private MessageFilter.Policy policy() {
        return guard == null ? MessageFilter.TRUSTING : guard;
    }

    /** Feeds the watchers, and passes everything on to the host. */
    private final class Listener implements MemberListener {
        @Override
        public void removed() {
            if (podGuard == null || scale == null) {
                host.listener().removed();
                return;
            }
            RuntimeException end = podGuard.removal();
            if (!scale.removed()) throw end;
        }

        @Override
        public void changed(List<EventBatch> batches) {
            host.listener().changed(batches);
            watches.hub().publish(batches);
        }

        @Override
        public void compacting(MvccStore store) {
            watches.hub().compacting(store);
        }

        @Override
        public void replaced() {
            host.listener().replaced();
            watches.hub().replaced();
        }

        @Override
        public void withinEntry() {
            host.listener().withinEntry();
        }
    }
}

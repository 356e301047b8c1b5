package io.binnacle.member.consensus;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.membershippb.Attributes;
import io.binnacle.backend.Backend;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.Alarms;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Leases;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.MemberCounts;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.autopilot.Autopilot;
import io.binnacle.member.logging.SlowRequests;
import io.binnacle.mvcc.MvccStore;
import java.io.IOException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member as seen by services, health checks and metrics. Built by {@link MemberAssembly} and driven by its agents.
 * Thread-safe unless noted otherwise.
 */
public final class LocalMember {

    private static final Logger LOG = LoggerFactory.getLogger(LocalMember.class);

    private final long id;
    private final long clusterId;
    private final MemberSetup setup;
    private final DiskHealth diskHealth;
    private final MemberParts parts;
    private final Waker waker;
    private final Proposals proposals;
    private final Publication publication;
    private final MemberAgents agents;
    private final RaftControl raft;
    private final ApplyAccess applying;
    private final MemberDatabase database;
    private final Readiness readiness = new Readiness(this::durableIndex);
    private volatile boolean closed;
    private volatile boolean lackedSpace;

    /** Builds the parts of a member, which they may keep but cannot use until its agents run. */
    @FunctionalInterface
    interface Assembly {
        MemberParts parts(LocalMember member) throws IOException;
    }

    LocalMember(long id, long clusterId, MemberSetup setup, Waker waker, Assembly assembly) throws IOException {
        this.id = id;
        this.clusterId = clusterId;
        this.setup = setup;
        this.diskHealth = new DiskHealth(setup.timing());
        this.waker = waker;
        this.parts = assembly.parts(this);
        this.proposals = new Proposals(
                parts.consensus(), new RequestIds(id, parts.clock().wallMillis()), parts.clock(), waker, setup);
        this.publication = new Publication(this);
        this.agents = new MemberAgents(parts, publication, waker);
        this.raft = new RaftControl(parts.consensus(), proposals, parts.transport(), waker);
        this.applying = new ApplyAccess(
                parts.apply(),
                parts.consensus(),
                parts.clock(),
                waker,
                setup.timing().requestTimeoutNanos());
        this.database =
                new MemberDatabase(parts, setup.storage().dataDir().resolve(DataLayout.DATABASE), applying, this::hold);
    }

    /** The member id, unsigned. */
    public long id() {
        return id;
    }

    /** The cluster's id, unsigned. */
    public long clusterId() {
        return clusterId;
    }

    /** The member's configuration. */
    public MemberSetup setup() {
        return setup;
    }

    /** The consensus agent, for its publicly readable state. */
    public Consensus consensus() {
        return parts.consensus();
    }

    MemberParts parts() {
        return parts;
    }

    /** The agents, for the code that runs them. */
    public MemberAgents agents() {
        return agents;
    }

    /** Leadership and membership operations. */
    public RaftControl raft() {
        return raft;
    }

    /** Access to the apply loop. */
    public ApplyAccess applying() {
        return applying;
    }

    /** Maintenance of the database. */
    public MemberDatabase database() {
        return database;
    }

    /** The latest published state. */
    public Published published() {
        return parts.apply().published();
    }

    /** What the member may do by itself, and has done. */
    public Autopilot autopilot() {
        return parts.autopilot();
    }

    /** How far the database can be trusted. */
    public Soundness soundness() {
        return parts.soundness();
    }

    /** Whether the disk answers. */
    public DiskHealth diskHealth() {
        return diskHealth;
    }

    /** The last entry that is both applied and in the log on disk. Peers may hold the member to no more than this. */
    public long durableIndex() {
        return Math.min(published().appliedIndex(), parts.logWriter().durableIndex());
    }

    /** A response header for the current state. */
    public ResponseHeader header() {
        Published now = published();
        return new ResponseHeader(clusterId, id, now.kv().revision(), now.appliedTerm());
    }

    /** Submits proposals to the Raft log. */
    public Proposals proposals() {
        return proposals;
    }

    /** All leases. */
    public Leases leases() {
        return published().replica().leases();
    }

    /** Active alarms. */
    public Alarms alarms() {
        return published().replica().alarms();
    }

    /** Members, versions and downgrade state. */
    public Membership.State membership() {
        return published().membership();
    }

    /** The database. Use only its thread-safe methods. */
    public Backend backend() {
        return parts.backend();
    }

    /** The member's activity counters. */
    public MemberCounts counts() {
        return parts.counts();
    }

    /** The slow request log. */
    public SlowRequests slow() {
        return parts.slow();
    }

    /** The store. Use only its thread-safe methods. */
    public MvccStore store() {
        return published().replica().store();
    }

    /** The clock shared by the member's agents. */
    public Clock clock() {
        return parts.clock();
    }

    /**
     * Acquires the latest state. The caller must release its key-value view.
     *
     * @throws MemberClosed if the apply agent has stopped
     */
    public Published hold() {
        // terminates: a state released before we acquire it has a successor
        while (!closed && !parts.apply().closed()) {
            Published now = parts.apply().published();
            if (now.kv().acquire()) return now;
        }
        throw new MemberClosed();
    }

    /**
     * Signals when a linearizable read may proceed: immediately if the local state includes every acknowledged write,
     * otherwise after a read index round. {@code reader} is called once, on this thread or an agent's.
     */
    public void readBarrier(LinearizableRead reader) {
        if (parts.consensus().readsLocally()) {
            reader.ready();
            return;
        }
        long deadline = parts.clock().nanoTime() + setup.timing().requestTimeoutNanos();
        boolean taken =
                parts.consensus().execute(() -> parts.consensus().reads().add(reader, deadline));
        if (taken) {
            waker.wake();
        } else {
            reader.refused(Refusal.TOO_MANY_REQUESTS);
        }
    }

    /** How far the member has come since its start. */
    public Readiness readiness() {
        return readiness;
    }

    /** Whether the member has published itself through the log, so that clients may be served. */
    public boolean isReady() {
        return readiness.isReady();
    }

    /** Publishes this member to the cluster through the log. Call once; the agents retry until it succeeds. */
    public void publish() {
        if (soundness().standsIn()) return; // it would never see the entry applied
        publication.begin();
        waker.wake();
    }

    /** Called once this member has published itself. */
    void published(Attributes attributes) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(id))
                .addKeyValue(
                        "local-member-attributes",
                        "{Name:" + attributes.getName() + " ClientURLs:" + attributes.getClientUrlsList() + "}")
                .addKeyValue("cluster-id", Member.hex(clusterId))
                .addKeyValue("publish-timeout", GoDuration.format(setup.timing().requestTimeoutNanos()))
                .log("published local member to cluster through raft");
        if (alarms().active().noSpace()) lackedSpace = true;
        readiness.reached(published().appliedIndex());
    }

    /** The number of pending calls and related items in the core agents. Core thread only. */
    public int waiting() {
        return parts.consensus().waiting() + parts.apply().waiting();
    }

    /** Closes the files. The agents must have stopped. */
    public void close() {
        closed = true;
        parts.install().reached(Long.MAX_VALUE);
        parts.backend().close();
    }

    /** Whether it has raised NOSPACE, or started under one. If not, an alarm in its name was raised by hand. */
    public boolean hasLackedSpace() {
        return lackedSpace;
    }

    /** Raises this member's NOSPACE alarm. */
    public void raiseNoSpace(Consumer<Outcome> then) {
        lackedSpace = true;
        Bytes request = Alarms.request(AlarmAction.ACTIVATE, AlarmType.NOSPACE, id);
        proposals.propose(Kind.ALARM, request, Identity.NONE, then::accept);
    }
}

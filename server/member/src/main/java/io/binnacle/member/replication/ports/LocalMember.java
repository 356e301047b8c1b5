package io.binnacle.member.replication.ports;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.Consensus;
import io.binnacle.member.replication.consensus.RequestIds;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.Health;
import java.io.IOException;

/** Who a member is, and the ports to its parts. Built by {@code MemberAssembly}. Thread-safe. */
public final class LocalMember {

    private final long id;
    private final long clusterId;
    private final MemberSetup setup;

    private final MemberParts parts;
    private final Waker waker;
    private final Proposals proposals;
    private final Publication publication;
    private final MemberAgents agents;
    private final RaftControl raft;
    private final ApplyAccess applying;
    private final MemberDatabase database;

    /** Builds the parts of a member, which they may keep but cannot use until its agents run. */
    @FunctionalInterface
    public interface Assembly {
        MemberParts parts(LocalMember member) throws IOException;
    }

    public LocalMember(long id, long clusterId, MemberSetup setup, Waker waker, Assembly assembly) throws IOException {
        this.id = id;
        this.clusterId = clusterId;
        this.setup = setup;

        this.waker = waker;
        this.parts = assembly.parts(this);
        long timeoutNanos = setup.timing().requestTimeoutNanos();
        RequestIds ids = new RequestIds(id, clock().wallMillis());
        this.proposals = new Proposals(
                consensus(), ids, clock(), waker, timeoutNanos, setup.apply().favoursRevocations());
        this.publication = new Publication(this);
        this.agents = new MemberAgents(parts, publication, waker);
        this.raft = new RaftControl(consensus(), proposals, parts.transport(), waker, clock(), timeoutNanos);
        this.applying = new ApplyAccess(parts, waker, timeoutNanos);
        this.database = new MemberDatabase(
                parts, setup.storage().dataDir().resolve(DataLayout.DATABASE), applying, proposals, id);
    }

    /** The member id, unsigned. */
    public long id() {
        return id;
    }

    /** The cluster's id, unsigned. */
    public long clusterId() {
        return clusterId;
    }

    public MemberSetup setup() {
        return setup;
    }

    public Consensus consensus() {
        return parts.consensus();
    }

    public MemberParts parts() {
        return parts;
    }

    public MemberAgents agents() {
        return agents;
    }

    /** Leadership, linearizable reads and changes of membership. */
    public RaftControl raft() {
        return raft;
    }

    public ApplyAccess applying() {
        return applying;
    }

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

    public Health health() {
        return parts.health();
    }

    public ResponseHeader header() {
        Published now = published();
        return new ResponseHeader(clusterId, id, now.kv().revision(), now.appliedTerm());
    }

    public Proposals proposals() {
        return proposals;
    }

    /** Members, versions and downgrade state. */
    public Membership.State membership() {
        return published().membership();
    }

    /** Whether a snapshot has made it ready. It may then lack any number of entries that were committed since. */
    public boolean isReadyBySnapshot() {
        return publication.isBySnapshot();
    }

    /** Whether it has that role, and has not become a voter by a promotion or a recovery. */
    public boolean isStandby() {
        if (!setup.attributes().standby()) return false;
        Member self = membership().member(id);
        return self == null || self.learner();
    }

    /** What the member may send. */
    public StandbyGate gate() {
        return parts.gate();
    }

    public MemberCounts counts() {
        return parts.counts();
    }

    public Clock clock() {
        return parts.clock();
    }

    /** Publishes this member to the cluster through the log. Call once; the agents retry until it succeeds. */
    public void publish() {
        if (health().standsIn()) return; // it would never see the entry applied
        publication.begin();
        waker.wake();
    }

    /** Closes the files. The agents must have stopped. */
    public void close() {
        database.close();
    }
}

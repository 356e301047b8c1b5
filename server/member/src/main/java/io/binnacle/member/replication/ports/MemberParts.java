package io.binnacle.member.replication.ports;

import io.binnacle.backend.Backend;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.consensus.Consensus;
import io.binnacle.member.replication.consensus.SelfRemoval;
import io.binnacle.member.replication.consensus.SlowReceivers;
import io.binnacle.member.replication.raftlog.LogHandoff;
import io.binnacle.member.replication.raftlog.LogWriter;
import io.binnacle.member.replication.snapshots.DatabaseOrigin;
import io.binnacle.member.replication.snapshots.SnapshotInstall;
import io.binnacle.member.replication.snapshots.Snapshots;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.state.slowrequests.SlowRequests;

/** The components that {@code MemberAssembly} builds for {@link LocalMember}. */
public record MemberParts(
        Clock clock,
        Backend backend,
        Quota quota,
        Autopilot autopilot,
        Health health,
        DatabaseOrigin origin,
        Snapshots snapshots,
        ApplyLoop apply,
        LogWriter logWriter,
        LogHandoff handoff,
        Consensus consensus,

        Transport transport,
        StandbyGate gate,
        SlowReceivers receivers,
        SelfRemoval selfRemoval,
        Agent compactor,
        Agent logFiles,
        MemberCounts counts,
        SlowRequests slow,
        SnapshotInstall install) {}

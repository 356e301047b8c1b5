package io.binnacle.member.consensus;

import io.binnacle.backend.Backend;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.member.apply.MemberCounts;
import io.binnacle.member.apply.Quota;
import io.binnacle.member.applyloop.ApplyLoop;
import io.binnacle.member.autopilot.Autopilot;
import io.binnacle.member.health.Health;
import io.binnacle.member.log.LogHandoff;
import io.binnacle.member.log.LogWriter;
import io.binnacle.member.logging.SlowRequests;
import io.binnacle.member.snapshots.DatabaseOrigin;
import io.binnacle.member.snapshots.SnapshotInstall;
import io.binnacle.member.snapshots.Snapshots;
import io.binnacle.member.transport.StandbyGate;
import io.binnacle.member.transport.Transport;

/** The components that {@link MemberAssembly} builds for {@link LocalMember}. */
record MemberParts(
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

package io.binnacle.member.replication.consensus;

import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.applyloop.PendingCalls;
import io.binnacle.member.replication.applyloop.RequestEnds;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.Health;
import io.binnacle.raft.core.RaftNode;

/** What several parts of the consensus agent work with. Each takes what it needs when it is built. */
public record ConsensusContext(
        RaftNode raft,
        ApplyLoop apply,
        PendingCalls pending,
        PeerInbox inbox,
        Peers peers,
        Transport transport,
        RequestEnds ends,
        Health health,
        MemberSetup setup,
        MemberWorld world) {}

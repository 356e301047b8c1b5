package io.binnacle.server.consensus;

import io.binnacle.backend.Backend;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.server.apply.MemberCounts;
import io.binnacle.server.apply.Quota;
import io.binnacle.server.apply.SlowRequests;
import io.binnacle.wal.SegmentPipeline;

/** What {@link MemberStart} has put together for {@link LocalMember}. */
record MemberParts(Clock clock, Backend backend, Quota quota, ApplyLoop apply, LogWriter logWriter, Consensus consensus,
        Snapshots snapshots, Transport transport, SelfRemoval selfRemoval, Agent compactor, SegmentPipeline segmentPipeline,
        LogPurge purge, MemberCounts counts, SlowRequests slow, SnapshotInstall install) {}

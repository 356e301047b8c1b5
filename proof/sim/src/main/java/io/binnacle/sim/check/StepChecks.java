package io.binnacle.sim.check;

import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.Message;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The checks of the members' inner state and their messages, which run at every step. */
public final class StepChecks {

    private final WireInvariants wire = new WireInvariants();
    private final StateCheck states = new StateCheck();
    private final Loyalty loyalty = new Loyalty();
    private final QuorumCheck quorum = new QuorumCheck();
    private final AutopilotCheck autopilot;
    /** The entry at which each process last rested. */
    private final Map<Life, Long> rested = new HashMap<>();
    /** What the first member that rested at an entry held in memory. */
    private final Map<Long, Held> held = new HashMap<>();

    /** The state beside the keys, which {@link Invariants} follows. */
    private record Held(Membership.State members, long rightsRevision, Alarms.Active alarms, Map<Long, Long> leases) {
        static Held of(Published now) {
            Map<Long, Long> ttlSeconds = new TreeMap<>();
            for (Lease lease : now.leases().all()) ttlSeconds.put(lease.id(), lease.ttlSeconds());
            return new Held(now.membership(), now.auth().revision(), now.alarms(), ttlSeconds);
        }
    }

    /** Creates the checks for one cluster. */
    public StepChecks(AutopilotCheck autopilot) {
        this.autopilot = autopilot;
    }

    /** Inspects a member that is about to run. */
    public void started(Life life) {
        quorum.started(life, wire);
    }

    /** Inspects a message that a member sends. */
    public void sent(Life life, Message message, long nowNanos) {
        wire.sent(message);
        states.sent(life, message);
        loyalty.sent(life, message, nowNanos);
        // A vote leaves after its sync. Only a leader can have sent a snapshot in the meantime.
        var raft = life.member().raft();
        var now = raft.leadership();
        boolean takesOver = message.isTransferCampaign() && now.term() == message.term() && now.leader() == NodeId.NONE;
        if (takesOver && raft.snapshotStage() != SnapshotStage.INSTALLED) {
            throw new Violation(
                    "member-state", "host " + life.host().number() + " takes a hand-over during an install");
        }
    }

    /** Inspects a message that a member receives. */
    public void received(Life life, Message message, long nowNanos) {
        loyalty.received(life, message, nowNanos);
    }

    /** Inspects a member after a turn. */
    public void turned(Life life) {
        autopilot.look(life);
        states.look(life);
        LocalMember member = life.member();
        long index = member.published().appliedIndex();
        if (!rests(member, index) || Objects.equals(rested.put(life, index), index)) return;
        quorum.rests(life);
        Invariants.agree("state", life, "entry", index, Held.of(member.published()), held);
    }

    /** Whether a member's core, its state in memory and its database all stand at this entry. */
    private static boolean rests(LocalMember member, long index) {
        return member.consensus().raft().applied() == index
                && member.raft().committed() == index
                && member.raft().snapshotStage() == SnapshotStage.INSTALLED
                && member.health().isReady()
                && !member.health().standsIn()
                && member.database().backend().consistentIndex() <= index;
    }
}

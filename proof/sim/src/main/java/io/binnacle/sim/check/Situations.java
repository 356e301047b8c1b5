package io.binnacle.sim.check;

import ch.qos.logback.classic.Level;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.guard.Amnesia;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.health.LogEnd;
import io.binnacle.member.state.health.MemberState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Notes each {@link Situation} of one seed, from the members' messages, their state and their cores' log lines. */
public final class Situations {

    /** What was last seen of a process. */
    private static final class Seen {
        Membership.State members;
        int installed;
        boolean led;
        /** The last change of the members that it has sent as the leader. */
        long changeIndex;

        Seen(Life life) {
            members = life.member().membership();
        }
    }

    private static final int REOPENINGS_MAX = 200;

    private final World world;
    private final Set<Situation> occurred = EnumSet.noneOf(Situation.class);
    private final Map<Life, Seen> lives = new HashMap<>();
    /** The number of the process in which each host last opened a member. */
    private final Map<Host, Integer> processes = new HashMap<>();

    private int reopenings;

    /** Creates an observer that notes each situation's first occurrence in the world's trace. */
    public Situations(World world) {
        this.world = world;
    }

    /** The situations so far. */
    public Set<Situation> occurred() {
        return occurred;
    }

    /** Records that a situation occurs at a process, if the condition holds. */
    public void note(Situation situation, Life life, boolean occurs) {
        if (occurs && occurred.add(situation)) {
            world.note("situation " + situation.label() + " host " + life.host().number());
        }
    }

    /** A logger for a core, whose level varies by host. Its lines are worded as etcd's, so they do not change. */
    public RaftLogger logger(Life life) {
        int number = life.host().number();
        return new RaftLogger() {
            private boolean replacedInThisTerm;

            @Override
            public boolean takes(Level level) {
                return level.compareTo(number == 2 ? Level.DEBUG : number == 5 ? Level.ERROR : Level.INFO) >= 0;
            }

            @Override
            public void log(Level level, String line) {
                note(Situation.LEADER_WITHOUT_QUORUM, life, line.endsWith("since quorum is not active"));
                if (line.contains(" became ")) replacedInThisTerm = false;
                replacedInThisTerm |= line.startsWith("found conflict at index");
                note(Situation.ENTRIES_REPLACED, life, replacedInThisTerm);
                boolean storedLate = replacedInThisTerm && line.contains("ignored entry appends");
                note(Situation.ENTRIES_REPLACED_WHILE_WRITTEN, life, storedLate);
                note(Situation.SNAPSHOT_MATCHES_LOG, life, line.contains("fast-forwarded commit to snapshot"));
                boolean restores = line.contains("starts to restore snapshot");
                note(Situation.SNAPSHOT_RECEIVED, life, restores);
                note(Situation.SNAPSHOT_DURING_INSTALL, life, restores && installs(life));
            }
        };
    }

    private static boolean installs(Life life) {
        return life.member().raft().snapshotStage() != SnapshotStage.INSTALLED;
    }

    /** Sees a member that is about to run. */
    public void started(Life life) {
        Integer before = processes.put(life.host(), life.host().lives());
        boolean reopened = before != null && before == life.host().lives();
        note(Situation.REOPENED, life, reopened);
        if (reopened && ++reopenings > REOPENINGS_MAX) throw new Violation("liveness", "members reopen without end");
    }

    /** Sees a message that a member sends. */
    public void sent(Life life, Message message) {
        switch (message.type()) {
            case APP -> {
                for (Entry entry : message.entries()) {
                    if (entry.changesMembership()) seen(life).changeIndex = entry.index();
                }
            }
            case HEARTBEAT -> {
                long term = life.member().raft().leadership().term();
                note(Situation.LEADER_LINGERS, life, message.term() < term && message.commit() == 0);
            }
            case VOTE, PRE_VOTE -> note(Situation.CAMPAIGN_DURING_INSTALL, life, installs(life));
            case VOTE_RESP, PRE_VOTE_RESP -> note(Situation.REMOVED_MEMBER_TELLS_COMMIT, life, message.commit() > 0);
            default -> {}
        }
    }

    /** Sees a message that a member receives. */
    public void received(Life life, Message message) {
        LocalMember member = life.member();
        if (message.type() != MessageType.PROP || !member.raft().leadership().local()) return;
        boolean pending = seen(life).changeIndex > member.published().appliedIndex();
        boolean changes = message.entries().last().changesMembership();
        note(Situation.CHANGE_BEHIND_CHANGE, life, pending && changes);
    }

    /** Sees a member after a turn. */
    public void turned(Life life) {
        LocalMember member = life.member();
        Seen seen = seen(life);
        Membership.State members = member.membership();
        if (!members.equals(seen.members)
                && (members.members().size() != seen.members.members().size()
                        || members.voters() != seen.members.voters())) {
            boolean byEntry = seen.installed == life.snapshotsInstalled();
            note(Situation.CHANGE_UNDER_SNAPSHOT, life, byEntry && installs(life));
            note(Situation.BACK_TO_SOLE_VOTER, life, members.voters() == 1 && seen.members.voters() > 1);
            note(Situation.LEADER_APPLIES_OWN_REMOVAL, life, seen.led && members.member(member.id()) == null);
        }
        seen.members = members;
        seen.installed = life.snapshotsInstalled();
        seen.led = member.raft().leadership().local();
        boolean ahead = member.published().appliedIndex() > member.applying().durableIndex();
        note(Situation.APPLY_AHEAD_OF_LOG, life, ahead && member.agents().logIsAside());
        MemberState state = member.health().state();
        note(Situation.QUARANTINE, life, state instanceof MemberState.OnCopy);
        boolean elects = !state.electable().equals(LogEnd.UNREACHABLE);
        note(Situation.ELECTION_AMONG_STALE, life, elects && state instanceof MemberState.OnCopy);
        note(Situation.POD_HELD, life, state instanceof MemberState.Held);
        note(Situation.FENCED, life, state instanceof MemberState.Fenced);
        note(Situation.STAND_IN, life, state instanceof MemberState.StandIn);
        note(Situation.DISK_STALLED, life, state instanceof MemberState.Stalled);
    }

    /** Sees a process exit by itself. */
    public void died(Life life, Throwable why) {
        note(Situation.LOG_LOST, life, why instanceof Amnesia);
        note(Situation.LEADER_APPLIES_OWN_REMOVAL, life, why instanceof Life.Removed && seen(life).led);
    }

    private Seen seen(Life life) {
        return lives.computeIfAbsent(life, Seen::new);
    }
}

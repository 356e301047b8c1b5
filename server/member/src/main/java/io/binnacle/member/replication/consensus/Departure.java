package io.binnacle.member.replication.consensus;

import io.binnacle.io.Clock;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.core.RaftNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a member stop without losing a proposal that was sent to it as the leader. Part of the consensus agent.
 *
 * <ol>
 *   <li>It transfers leadership. If the heir does not take over, it asks the next at once. So its log grows no more,
 *       and an heir that campaigns late still has all of it.
 *   <li>Members send it proposals until they hear of the new term. No log has taken those, so it forwards them.
 *   <li>It sends each connected member a heartbeat of its old term. A member in a later term, etcd too, answers that
 *       with its own term. The answer follows that member's last proposal on the same stream.
 *   <li>A read follows the forwarded proposals to the new leader, and its answer shows that they have arrived.
 * </ol>
 */
public final class Departure {

    /** How long after its leadership has ended a member still waits for the others. */
    public static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);

    private final RaftNode raft;
    private final Transport transport;
    private final Peers peers;
    private final PeerInbox inbox;
    private final ReadBarriers reads;
    private final Clock clock;
    private final MemberSetup.Timing timing;

    private volatile boolean leads;
    /** The last term in which this member led. */
    private long ledTerm;
    /** Once this member has stopped leading, the time from which it waits for nobody. */
    private volatile long lingerEndNanos;

    /** Null until the member is told to stop. */
    private @Nullable Stop stop;

    Departure(ConsensusContext context, ReadBarriers reads) {
        this.raft = context.raft();
        this.transport = context.transport();
        this.peers = context.peers();
        this.inbox = context.inbox();
        this.reads = reads;
        this.clock = context.world().clock();
        this.timing = context.setup().timing();
        this.lingerEndNanos = clock.nanoTime();
    }

    /** Whether others may take this member for the leader. If not, its stop need not wait for the core. Thread-safe. */
    public boolean isNeeded() {
        return leads || clock.nanoTime() - lingerEndNanos < 0;
    }

    /** Completes {@code done} when the member may stop, on any agent's thread. Only eligible voters become heirs. */
    public void begin(LongPredicate eligible, CompletableFuture<Void> done) {
        stop = new Stop(eligible, done);
    }

    /** Sees a peer's message, and returns whether the core may. A member that is stopping is nobody's heir. */
    boolean passes(Message message) {
        if (stop == null) return true;
        boolean answers = message.type() == MessageType.APP_RESP && message.term() > ledTerm;
        if (answers && peers.urls().containsKey(message.from())) stop.answered.add(message.from());
        return message.type() != MessageType.TIMEOUT_NOW;
    }

    /** Call in each turn between the ticks, which end a transfer that took too long, and the proposals. */
    void advance() {
        if (raft.role() == Role.LEADER) {
            if (!leads) leads = true;
            ledTerm = raft.term();
        } else if (leads) {
            lingerEndNanos = clock.nanoTime() + LINGER_NANOS;
            leads = false;
        }
        if (stop == null || stop.done.isDone()) return;
        if (leads) {
            stop.handOver(clock.nanoTime());
        } else {
            stop.linger(clock.nanoTime());
        }
    }

    private boolean isConnected(long id) {
        return transport.activeSince(id) != Transport.INACTIVE;
    }

    private boolean reachesQuorum() {
        List<Long> voters = raft.confState().voters();
        return voters.stream().filter(id -> id == raft.id() || isConnected(id)).count() > voters.size() / 2;
    }

    /** The progress of the stop. */
    private final class Stop implements LinearizableRead {
        private final LongPredicate eligible;
        private final CompletableFuture<Void> done;
        private final long beganNanos = clock.nanoTime();
        /** The heirs that were asked in this round. */
        private final Set<Long> asked = new HashSet<>();
        /** The members that have answered in a term after {@link #ledTerm}. */
        private final Set<Long> answered = new HashSet<>();

        /** {@link NodeId#NONE} unless a transfer awaits its new leader. */
        private long heir = NodeId.NONE;

        private long heartbeatNanos = beganNanos;
        /** Cleared by whichever agent refuses the read. */
        private volatile boolean reading;

        Stop(LongPredicate eligible, CompletableFuture<Void> done) {
            this.eligible = eligible;
            this.done = done;
        }

        void handOver(long nowNanos) {
            answered.clear();
            if (raft.confState().voters().size() < 2) {
                done.complete(null);
            } else if (nowNanos - beganNanos >= timing.requestTimeoutNanos()) {
                fail(Refusal.TIMEOUT_LEADER_TRANSFER);
            } else if (!raft.handsOver() || !isConnected(heir)) {
                askNextHeir();
            }
        }

        private void askNextHeir() {
            heir = Succession.heir(raft, transport, voter -> eligible.test(voter) && !asked.contains(voter));
            if (heir == NodeId.NONE) {
                asked.clear();
                heir = Succession.heir(raft, transport, eligible);
            }
            if (heir == NodeId.NONE) {
                fail(Refusal.UNHEALTHY);
                return;
            }
            asked.add(heir);
            LOG.atInfo()
                    .addKeyValue("local-member-id", Member.hex(raft.id()))
                    .addKeyValue("current-leader-member-id", Member.hex(raft.id()))
                    .addKeyValue("transferee-member-id", Member.hex(heir))
                    .log("leadership transfer starting");
            raft.transferLeader(heir);
        }

        void linger(long nowNanos) {
            if (heir != NodeId.NONE && raft.leader() != NodeId.NONE) transferred(nowNanos);
            if (nowNanos - lingerEndNanos >= 0 || !reachesQuorum()) {
                if (heir != NodeId.NONE) fail(Refusal.TIMEOUT_LEADER_TRANSFER);
                done.complete(null);
                return;
            }
            if (raft.leader() == NodeId.NONE || reading) return;
            List<Long> awaited = peers.urls().keySet().stream()
                    .filter(id -> isConnected(id) && !answered.contains(id))
                    .toList();
            if (awaited.isEmpty() && !inbox.hasProposals()) {
                reading = true;
                reads.add(this, nowNanos + timing.requestTimeoutNanos());
            } else if (nowNanos - heartbeatNanos >= 0) {
                heartbeatNanos = nowNanos + timing.tickNanos() / 2; // so at the next tick, even if that is early
                transport.send(awaited.stream()
                        .map(id -> Message.heartbeat(MessageType.HEARTBEAT, id, raft.id(), ledTerm, 0, null))
                        .toList());
            }
        }

        private void transferred(long nowNanos) {
            heir = NodeId.NONE;
            LOG.atInfo()
                    .addKeyValue("local-member-id", Member.hex(raft.id()))
                    .addKeyValue("old-leader-member-id", Member.hex(raft.id()))
                    .addKeyValue("new-leader-member-id", Member.hex(raft.leader()))
                    .addKeyValue("took", TimeUnit.NANOSECONDS.toMillis(nowNanos - beganNanos) + "ms")
                    .log("leadership transfer finished");
        }

        private void fail(Refusal why) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", Member.hex(raft.id()))
                    .addKeyValue("error", why.text())
                    .log("leadership transfer failed");
            done.complete(null);
        }

        @Override
        public void ready() {
            done.complete(null);
        }

        @Override
        public void refused(Refusal why) {
            reading = false;
        }
    }
}

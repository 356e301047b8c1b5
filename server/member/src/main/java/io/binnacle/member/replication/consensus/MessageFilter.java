package io.binnacle.member.replication.consensus;

import io.binnacle.io.Waker;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.state.health.LogEnd;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.core.RaftNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands between the peers' messages and the core, so that a member which may have lost its memory can be kept from
 * acting on them. Part of the consensus agent, and confined to the core thread.
 */
public final class MessageFilter {

    private static final int HELD_MAX = 64;

    /** Whose messages the member takes. Asked on the core thread. */
    public interface Policy {

        /** Whether to take a message from this member now. */
        boolean admits(long sender);

        /** Whether to take what this member forwards. That can do harm only if it has another history. */
        default boolean admitsProposals(long sender) {
            return true;
        }

        /** Whether the member may raise its term and vote for itself before any peer has granted it a pre-vote. */
        default boolean allowsSelfVote() {
            return true;
        }

        /** Whether to stop because the sender says that this member was removed. If ignored, it will say so again. */
        default boolean believesRemoval(long sender) {
            return true;
        }

        /**
         * Stops the member by throwing: a leader holds its acknowledgement of entries that its log lacks.
         *
         * @param index the last of them
         */
        void logLost(long leader, long index);
    }

    /** Admits everything. */
    public static final Policy TRUSTING = new Policy() {
        @Override
        public boolean admits(long sender) {
            return true;
        }

        @Override
        public void logLost(long leader, long index) {
            throw new IllegalStateException(StepResult.LOG_LOST.text());
        }
    };

    private final RaftNode raft;
    private final PeerInbox inbox;
    private final Peers peers;
    private final Waker waker;
    private final boolean hadSnapshot;
    private final boolean preVote;
    private final Health health;
    private final Supplier<Policy> policy;
    /** The last short message of each sender that is not admitted. A lost vote request costs an election timeout. */
    private final Map<Long, Message> held = new LinkedHashMap<>();

    private long lastIndexMax = Long.MAX_VALUE;

    MessageFilter(ConsensusContext context, boolean hadSnapshot, Supplier<Policy> policy) {
        this.health = context.health();
        this.raft = context.raft();
        this.inbox = context.inbox();
        this.peers = context.peers();
        this.waker = context.world().coreWaker();
        this.hadSnapshot = hadSnapshot;
        this.preVote = context.setup().timing().preVote();
        this.policy = policy;
    }

    /** Acts on a policy or a state that has become more permissive. */
    public void reconsider() {
        List<Message> waiting = List.copyOf(held.values());
        held.clear();
        waiting.forEach(this::step);
        campaignIfAlone();
        waker.wake();
    }

    /** Refuses further entries once the log has reached this index. Votes and heartbeats still pass. */
    public void limitLog(long index) {
        lastIndexMax = index;
    }

    public long lastIndex() {
        return raft.lastIndex();
    }

    public LogEnd logEnd() {
        return new LogEnd(raft.lastTerm(), raft.lastIndex());
    }

    /** Whether the log holds nothing that a leader wrote. No leader writes in term 1. */
    public boolean isBlank() {
        return raft.lastTerm() <= 1;
    }

    /** Whether the log is blank and did not come from a restored snapshot. */
    public boolean isEmpty() {
        return isBlank() && !hadSnapshot;
    }

    public boolean isSoleVoter() {
        return raft.isSoleVoter();
    }

    /** Whether the leader lacks entries that are committed here, so that this member cannot follow it. */
    public boolean disownsLeader() {
        return raft.disownsLeader();
    }

    /** The next caller, or null. */
    public @Nullable DiallingPeer nextCaller() {
        return inbox.nextCaller();
    }

    /** The URLs of the members that this one dials, by id. A joining member knows them before it has a membership. */
    public Map<Long, List<String>> peers() {
        return peers.urls();
    }

    /** Passes a peer's message to the core, if the policy allows. */
    void step(Message message) {
        if (isUsurper(message.from()) || wouldOverrunLeader(message)) return;
        if (raft.lastIndex() >= lastIndexMax && !message.entries().isEmpty()) return;
        if (!policy.get().admits(message.from())) {
            boolean isShort = message.entries().isEmpty() && message.snapshot() == null;
            if (isShort && held.size() < HELD_MAX) held.put(message.from(), message);
            return;
        }
        if (message.type() == MessageType.TIMEOUT_NOW && !isFitHeir()) return;
        if (asksForVote(message)) {
            if (!health.state().mayVote(new LogEnd(message.logTerm(), message.index()))) return;
            if (!mayCampaign()) raft.forgetLeader(); // without ticks, it would wait for a dead leader for ever
        }
        if (raft.step(message) == StepResult.LOG_LOST) policy.get().logLost(message.from(), message.commit());
    }

    /** This member's own proposal comes back to it if the leader has handed over to it meanwhile. */
    boolean admitsProposal(Message forwarded) {
        return forwarded.from() == raft.id() || policy.get().admitsProposals(forwarded.from());
    }

    /** Nobody joins a sole voter's cluster without its consent, so a sender that it does not know is no member. */
    private boolean isUsurper(long sender) {
        return raft.role() == Role.LEADER && raft.match(sender) == RaftNode.NO_MATCH && raft.isSoleVoter();
    }

    /**
     * The answer to an old append names the commit index. A leader on a disk that was rolled back can win the same term
     * again with a shorter log, and etcd then panics. Any other leader soon sends its higher commit index.
     */
    private boolean wouldOverrunLeader(Message message) {
        return message.type() == MessageType.APP
                && Math.max(message.index(), message.commit()) < raft.committed()
                && message.term() == raft.lastTerm()
                && inbox.gate().applies();
    }

    private static boolean asksForVote(Message message) {
        return message.type() == MessageType.VOTE || message.type() == MessageType.PRE_VOTE;
    }

    /**
     * A member that installs a snapshot can renew no lease. It leads if it wins an election, but takes no hand-over.
     */
    private boolean isFitHeir() {
        return mayCampaign() && raft.snapshotStage() == SnapshotStage.INSTALLED;
    }

    private boolean mayCampaign() {
        return health.state().mayVote(logEnd()) && (preVote || policy.get().allowsSelfVote());
    }

    /** Advances the core's clock. A member that may not campaign has no use for it. */
    void tick() {
        // A leader repeats itself. Its old message must not pass once another process answers under its id.
        held.values().removeIf(message -> !asksForVote(message));
        if (mayCampaign()) raft.tick();
    }

    /** A sole voter need not wait for an election timeout. */
    public void campaignIfAlone() {
        boolean idle = raft.role() == Role.FOLLOWER && raft.leader() == NodeId.NONE;
        if (idle && raft.isSoleVoter() && mayCampaign()) raft.campaign();
    }
}

package io.binnacle.member.consensus;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.membershippb.Attributes;
import io.binnacle.api.membershippb.ClusterMemberAttrSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.raft.NodeId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the other members through the log how this one is called and where clients reach it, until that is applied. */
final class Publication implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(Publication.class);

    private final LocalMember member;
    private final Attributes attributes;
    /** The state that there was at the last proposal; null before, and once nothing is to be learned from another. */
    private volatile @Nullable MvccStore asked;
    /**
     * The term of the leader that has the proposal; 0 as long as there is no leader, negative before there is a
     * proposal.
     */
    private long givenTerm = -1;
    /** Whether there is something to propose now. */
    private volatile boolean due;

    private volatile long notBeforeNanos;

    Publication(LocalMember member) {
        this.member = member;
        this.attributes = Attributes.newBuilder()
                .setName(member.setup().name())
                .addAllClientUrls(member.setup().advertiseClientUrls())
                .build();
    }

    /** From now on. Any thread that wakes the agent afterwards. */
    void begin() {
        notBeforeNanos = member.clock().nanoTime();
        due = true;
    }

    @Override
    public String name() {
        return "publication";
    }

    @Override
    public int doWork() {
        MvccStore before = asked;
        if (before != null && member.store() != before) takenOver();
        if (!due && !member.isReady()) followLeader();
        if (!due || member.clock().nanoTime() - notBeforeNanos < 0) return 0;
        due = false;
        asked = member.store();
        givenTerm = 0;
        Bytes request = Bytes.of(ClusterMemberAttrSetRequest.newBuilder()
                .setMemberID(member.id())
                .setMemberAttributes(attributes)
                .build()
                .toByteArray());
        member.proposals().propose(Kind.CLUSTER_MEMBER_ATTR_SET, request, Identity.NONE, outcome -> {
            if (outcome instanceof Outcome.Refused(Refusal why)) {
                again(why);
            } else {
                succeeded();
            }
        });
        return 1;
    }

    /** What a leader had that leads no more may be lost, and would be given up only after the whole request timeout. */
    private void followLeader() {
        Leadership now = member.consensus().leadership();
        if (givenTerm < 0 || now.leader() == NodeId.NONE || now.term() == givenTerm) return;
        if (givenTerm != 0) begin();
        givenTerm = now.term();
    }

    /**
     * A database came from the leader. Where it holds what was proposed, that entry will not be applied here, and
     * nobody answers.
     */
    private void takenOver() {
        asked = null;
        Member known = member.membership().member(member.id());
        if (known != null
                && known.name().equals(attributes.getName())
                && known.clientUrls().equals(attributes.getClientUrlsList())) {
            succeeded();
        }
    }

    private void succeeded() {
        if (member.isReady()) return;
        asked = null;
        due = false;
        member.published(attributes);
    }

    /** Most refusals take the whole request timeout; those that come at once must not be met at once. */
    private void again(Refusal why) {
        if (member.isReady() || why == Refusal.STOPPED) return;
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("error", why.toString())
                .log("failed to publish local member to cluster through raft");
        notBeforeNanos = member.clock().nanoTime() + member.setup().electionNanos();
        due = true;
    }

    @Override
    public long nextDeadlineNanos() {
        return due ? notBeforeNanos : Long.MAX_VALUE;
    }
}

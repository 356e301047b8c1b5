package io.binnacle.member.replication.ports;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.membershippb.Attributes;
import io.binnacle.api.membershippb.ClusterMemberAttrSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.StandbyNames;
import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Agent;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.raft.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes this member's name and client URLs through the log, retrying until the entry is applied. */
final class Publication implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(Publication.class);

    private final LocalMember member;

    /**
     * The store at the time of the last proposal. Null before the first proposal and once a store replacement no longer
     * matters.
     */
    private volatile @Nullable MvccStore asked;
    /**
     * The term of the leader that received the proposal; 0 while there is no leader, negative before the first
     * proposal.
     */
    private long givenTerm = -1;
    /** When a proposal that was handed to a leader counts as lost. Raft's ticks wake this agent often enough. */
    private long overdueNanos;
    /** Whether the last proposal was that of a standby. */
    private boolean marked;
    /** Whether a proposal is due. */
    private volatile boolean due;

    private volatile long notBeforeNanos;
    private volatile boolean bySnapshot;

    Publication(LocalMember member) {
        this.member = member;
    }

    private Attributes attributes() {
        String name = member.setup().attributes().name();
        List<String> urls = member.setup().attributes().advertiseClientUrls();
        return member.isStandby()
                ? Attributes.newBuilder()
                        .setName(StandbyNames.marked(name, urls))
                        .build()
                : Attributes.newBuilder().setName(name).addAllClientUrls(urls).build();
    }

    /** Starts publishing. May be called from any thread, which must then wake the agent. */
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
        if (before != null && member.database().store() != before) takenOver();
        if (!due && !member.health().isReady()) followLeader();
        if (!due && marked && !member.isStandby()) begin(); // it was promoted, and clients may now use it
        if (!isDue() || member.clock().nanoTime() - notBeforeNanos < 0) return 0;
        due = false;
        asked = member.database().store();
        givenTerm = 0;
        marked = member.isStandby();
        Bytes request = Bytes.of(ClusterMemberAttrSetRequest.newBuilder()
                .setMemberID(member.id())
                .setMemberAttributes(attributes())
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

    /**
     * A member with peers first stores an entry from a leader. A blank log under an id that has been published is then
     * proof that the member has lost its data.
     */
    private boolean isDue() {
        return due && (member.published().appliedTerm() > 1 || isAlone());
    }

    /** A founder whose own addition comes first is the only member until it has applied the next. */
    private boolean isAlone() {
        Published now = member.published();
        List<Member> members = now.membership().members();
        boolean knowsAll = now.appliedIndex() >= member.raft().committed();
        return knowsAll && members.size() == 1 && members.getFirst().id() == member.id();
    }

    /**
     * Proposes again after a leader change, or if another member leads and stays silent. The proposal may be lost, and
     * would otherwise fail only after the full request timeout. Applying it twice does no harm.
     */
    private void followLeader() {
        Leadership now = member.raft().leadership();
        if (givenTerm < 0 || now.leader() == NodeId.NONE) return;
        long nowNanos = member.clock().nanoTime();
        if (givenTerm == 0) {
            givenTerm = now.term();
            overdueNanos = nowNanos + 2 * member.setup().timing().electionNanos();
        } else if (now.term() != givenTerm || (now.leader() != member.id() && nowNanos - overdueNanos >= 0)) {
            begin();
        }
    }

    /**
     * Handles a snapshot from the leader. If it already includes the proposal, that entry is never applied locally and
     * no response will arrive.
     */
    private void takenOver() {
        asked = null;
        if (!isListed()) return;
        bySnapshot = !member.health().isReady();
        succeeded();
    }

    boolean isBySnapshot() {
        return bySnapshot;
    }

    private boolean isListed() {
        Member known = member.membership().member(member.id());
        return known != null
                && known.name().equals(attributes().getName())
                && known.clientUrls().equals(attributes().getClientUrlsList());
    }

    private void succeeded() {
        if (member.health().isReady()) return;
        asked = null;
        due = false;
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue(
                        "local-member-attributes",
                        "{Name:" + attributes().getName() + " ClientURLs:"
                                + attributes().getClientUrlsList() + "}")
                .addKeyValue("cluster-id", Member.hex(member.clusterId()))
                .addKeyValue(
                        "publish-timeout",
                        GoDuration.format(member.setup().timing().requestTimeoutNanos()))
                .log("published local member to cluster through raft");
        member.database().caughtUp();
        member.health().caughtUp(member.published().appliedIndex());
    }

    /**
     * Retries after a delay. Most failures take the full request timeout, but immediate ones must not be retried
     * immediately.
     */
    private void again(Refusal why) {
        if ((member.health().isReady() && isListed()) || why == Refusal.STOPPED) return;
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("error", why.toString())
                .log("failed to publish local member to cluster through raft");
        notBeforeNanos = member.clock().nanoTime() + member.setup().timing().electionNanos();
        due = true;
    }

    @Override
    public long nextDeadlineNanos() {
        return isDue() ? notBeforeNanos : Long.MAX_VALUE;
    }
}

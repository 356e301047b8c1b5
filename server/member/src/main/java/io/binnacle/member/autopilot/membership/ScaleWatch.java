package io.binnacle.member.autopilot.membership;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.cluster.Duty;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.setup.Pod;
import io.binnacle.member.transport.Transport;
import io.binnacle.raft.NodeId;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the StatefulSet's {@code replicas}, and lets a pod leave that it excludes.
 *
 * <ol>
 *   <li>The leader reads it all the time. If it is excluded itself, it hands over to a pod that stays.
 *   <li>That leader removes the excluded members one by one, as {@link MembershipRules#departure} says.
 *   <li>A pod that is told to stop reads it too. If it is excluded, it goes on voting until it has been removed.
 *   <li>A pod that stays delays its stop until the excluded have left, and while the quorum depends on it. Kubernetes
 *       waits for neither before it replaces a pod.
 * </ol>
 */
public final class ScaleWatch extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(ScaleWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The period while a pod waits to leave or to join. A mesh's sidecar may give a stopping pod only 5 s. */
    private static final long HURRIED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Nothing is decided on a reading that was asked for longer ago. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** How long a stop may be delayed. It must end within the pod's grace period. */
    public static final long LEAVE_NANOS = TimeUnit.SECONDS.toNanos(40);

    /** How often a stop tries to read the StatefulSet. */
    private static final int STOP_READS_MAX = 3;

    private final Pod pod;
    private final Scale.Source source;
    private final PeerCalls calls;
    private final CompletableFuture<Void> mayStop = new CompletableFuture<>();
    private Scale scale = Scale.Unknown.UNREAD;
    private long askedNanos;
    private boolean failing;
    private boolean advises;
    private long roundNanos;
    private volatile boolean prompted;
    private volatile boolean stopping;
    private boolean delayed;
    private int stopReads;

    public ScaleWatch(LocalMember member, Pod pod, Scale.Source source, PeerCalls calls) {
        super("scale-watch", member, PERIOD_NANOS);
        this.pod = pod;
        this.source = source;
        this.calls = calls;
        repeatIn(0);
    }

    /** The latest reading, unless it is stale. Core thread only. */
    Scale scale() {
        return member.clock().nanoTime() - askedNanos < FRESH_NANOS ? scale : Scale.Unknown.UNREAD;
    }

    /** Announces a stop. The result completes once the cluster does not need this member's vote. Thread-safe. */
    public CompletableFuture<Void> stop() {
        onCore(Runnable::run).accept(() -> {
            stopping = true;
            repeatIn(0);
        });
        return mayStop;
    }

    /** Thread-safe. */
    boolean isStopping() {
        return stopping;
    }

    /** Brings the next reading forward, since another pod may have seen a change. Thread-safe. */
    void prompt() {
        prompted = true;
    }

    /** Takes the news that the member was removed, and returns whether it was stopping anyway. Core thread only. */
    public boolean removed() {
        mayStop.complete(null);
        return stopping;
    }

    @Override
    protected boolean isNeeded() {
        Leadership now = member.raft().leadership();
        return stopping || now.local() || now.leader() == NodeId.NONE || scale.excludes(pod.ordinal());
    }

    @Override
    protected void turn() {
        if (advises && member.raft().leadership().leader() != NodeId.NONE) report("");
        if (prompted && !failing && member.clock().nanoTime() - roundNanos >= HURRIED_NANOS) repeatIn(0);
    }

    @Override
    protected void round() {
        roundNanos = member.clock().nanoTime();
        prompted = false;
        boolean forStop = stopping; // an earlier request may have missed the change that the signal follows
        source.read(await(read -> {
            take(read);
            if (forStop && (!failing || ++stopReads >= STOP_READS_MAX)) considerStop();
        }));
    }

    /** A pod that must wait asks the others how they are, which also prompts the leader to read {@code replicas}. */
    private void considerStop() {
        Membership.State cluster = member.membership();
        List<Member> up = cluster.members().stream()
                .filter(each -> each.id() == member.id() || member.raft().activeSince(each.id()) != Transport.INACTIVE)
                .toList();
        long spareVotes = up.stream().filter(each -> !each.learner()).count() - (cluster.voters() / 2 + 1);
        boolean shrinks = scale.excludes(pod.ordinal())
                || (spareVotes >= 0 && ordinals(cluster.members()).anyMatch(scale::excludes));
        boolean votes = up.stream().anyMatch(each -> each.id() == member.id() && !each.learner());
        boolean expectsThird = cluster.voters() > 2 || scale.includes(2); // fewer never have a vote to spare
        boolean holdsQuorum = votes && spareVotes == 0 && expectsThird;
        if (!shrinks && !holdsQuorum) {
            mayStop.complete(null);
            return;
        }
        prompt();
        PodSurvey.take(calls, pod, ordinals(up), await(others -> {
            if (shrinks) {
                delay("pods that replicas leaves out are still members");
            } else if (others.silent().isEmpty()
                    && others.reports().values().stream().allMatch(PodReport::stopping)) {
                mayStop.complete(null); // no pod would serve a client with that quorum
            } else {
                delay("the others would have no quorum");
            }
        }));
    }

    private IntStream ordinals(List<Member> members) {
        return members.stream().flatMapToInt(each -> pod.ordinalAt(each.peerUrls()).stream());
    }

    private void delay(String reason) {
        if (!delayed) LOG.atInfo().addKeyValue("reason", reason).log("this pod delays its stop");
        delayed = true;
    }

    @Override
    public void onClose() {
        mayStop.complete(null);
    }

    private void take(Scale read) {
        if (read instanceof Scale.Unknown(String why) && !failing) {
            LOG.atWarn().addKeyValue("error", why).log("failed to read the StatefulSet; the cluster keeps its size");
        }
        failing = read instanceof Scale.Unknown;
        if (!(read instanceof Scale.Known known)) return;
        Scale.Known next = known.seenBy(pod);
        if (!(scale instanceof Scale.Known before) || next.replicas() != before.replicas())
            LOG.atInfo().addKeyValue("replicas", known.replicas()).log("read the StatefulSet");
        scale = next;
        askedNanos = roundNanos;
        report(member.raft().leadership().leader() == NodeId.NONE ? shortfall(known) : "");
        if (scale.excludes(pod.ordinal()) && leads())
            member.raft().heir(this::stays, this.<Long>await(this::handOver)::accept);
    }

    private void report(String advice) {
        if (!advises && !advice.isEmpty())
            LOG.atWarn().addKeyValue("reason", advice).log("this member waits");
        advises = !advice.isEmpty();
        member.health().scaled(scale.excludes(pod.ordinal()), advice);
    }

    /** What to do if the missing votes are those of pods that were scaled away; otherwise empty. */
    private String shortfall(Scale read) {
        List<Member> voters = member.membership().members().stream()
                .filter(each -> !each.learner())
                .toList();
        OptionalInt last = ordinals(voters).filter(read::excludes).max();
        if (last.isEmpty()) return "";
        return "it has no leader, and replicas leaves out pods that still vote. Scale up to " + (last.getAsInt() + 1)
                + ", wait until all are ready, and scale down again";
    }

    private boolean stays(long id) {
        Member other = member.membership().member(id);
        return other != null && pod.ordinalAt(other.peerUrls()).stream().anyMatch(scale::includes);
    }
}

package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.safety.autopilot.membership.PodReport.Holds;
import io.binnacle.member.safety.autopilot.membership.PodReport.Stop;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.config.Pod;
import io.binnacle.raft.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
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
 *   <li>Without volume claims, a lost quorum would never return. A pod then relies on no other that stops too. If it
 *       waits in vain, it asks to leave, and a leader that stays follows {@link StopRules}.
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

    /** How long a pod waits for other votes before it asks to leave. The rest of its delay is for the removals. */
    private static final long PATIENCE_NANOS = LEAVE_NANOS / 2;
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
    private volatile boolean leaving;
    private long signalNanos;
    private boolean delayed;
    private int stopReads;
    /** The other pods that were stopping when this one, as the leader, last asked them. */
    private Map<Integer, Stop> stops = Map.of();

    private long stopsAskedNanos;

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

    /** The other pods' stops, by ordinal. Empty unless they are fresh, and this pod stays. Core thread only. */
    Map<Integer, Stop> stops() {
        boolean fresh = member.clock().nanoTime() - stopsAskedNanos < FRESH_NANOS;
        return fresh && !stopping && scale().includes(pod.ordinal()) ? stops : Map.of();
    }

    /** Whether this is that member, or has a connection to it. Core thread only. */
    boolean isUp(long id) {
        return id == member.id() || member.raft().activeSince(id) != Transport.INACTIVE;
    }

    /** Announces a stop. The result completes once the cluster does not need this member's vote. Thread-safe. */
    public CompletableFuture<Void> stop() {
        onCore(Runnable::run).accept(() -> {
            stopping = true;
            signalNanos = member.clock().nanoTime();
            repeatIn(0);
        });
        return mayStop;
    }

    /** Thread-safe. */
    Stop ownStop() {
        if (!stopping) return Stop.NONE;
        return leaving && !mayStop.isDone() ? Stop.LEAVING : Stop.SIGNALLED;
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
        boolean othersMayWait = prompted || !stops.isEmpty();
        prompted = false;
        boolean forStop = stopping; // an earlier request may have missed the change that the signal follows
        source.read(await(read -> {
            take(read);
            if (forStop && (!failing || ++stopReads >= STOP_READS_MAX)) considerStop();
            if (!forStop && othersMayWait) askForStops();
        }));
    }

    private void askForStops() {
        if (!leads() || !scale.isEphemeral()) {
            stops = Map.of();
            return;
        }
        PodSurvey.take(calls, pod, ordinals(membersUp()), await(others -> {
            stops = others.stops();
            stopsAskedNanos = roundNanos;
        }));
    }

    /** A pod that must wait asks the others how they are, which also prompts the leader to read {@code replicas}. */
    private void considerStop() {
        Membership.State cluster = member.membership();
        List<Member> up = membersUp();
        long spareVotes = up.stream().filter(each -> !each.learner()).count() - (cluster.voters() / 2 + 1);
        boolean shrinks = scale.excludes(pod.ordinal())
                || (spareVotes >= 0 && ordinals(cluster.members()).anyMatch(scale::excludes));
        boolean votes = up.stream().anyMatch(each -> each.id() == member.id() && !each.learner());
        boolean expectsThird = cluster.voters() > 2 || scale.includes(2); // fewer never have a vote to spare
        boolean holdsQuorum = votes && spareVotes == 0 && expectsThird;
        boolean losesVote = votes && spareVotes >= 0 && scale.isEphemeral();
        if (!shrinks && !holdsQuorum && !losesVote) {
            mayStop.complete(null);
            return;
        }
        prompt();
        PodSurvey.take(calls, pod, ordinals(up), await(others -> {
            if (shrinks) {
                delay("pods that replicas leaves out are still members", others);
            } else if (others.silent().isEmpty()
                    && others.reports().values().stream().allMatch(PodReport::stopping)) {
                mayStop.complete(null); // no pod would serve a client with that quorum
            } else if (losesVote && hasQuorumThatGoesOn(others)) {
                mayStop.complete(null);
            } else {
                delay("the others would have no quorum", others);
            }
        }));
    }

    /** Each pod shows its signal before it asks the others, so two that stop together never count on each other. */
    private boolean hasQuorumThatGoesOn(PodSurvey others) {
        long votes = membersUp().stream()
                .filter(each -> !each.learner() && goesOn(each.id(), others))
                .count();
        return 2 * votes > member.membership().voters();
    }

    private boolean goesOn(long id, PodSurvey others) {
        return ordinal(id)
                .mapToObj(others.reports()::get)
                .anyMatch(report -> report != null && report.holds() == Holds.MEMBER && !report.stopping());
    }

    private List<Member> membersUp() {
        return member.membership().members().stream()
                .filter(each -> isUp(each.id()))
                .toList();
    }

    private IntStream ordinals(List<Member> members) {
        return members.stream().flatMapToInt(each -> pod.ordinalAt(each.peerUrls()).stream());
    }

    private void delay(String reason, PodSurvey others) {
        if (!delayed) LOG.atInfo().addKeyValue("reason", reason).log("this pod delays its stop");
        delayed = true;
        if (!scale.isEphemeral()) return;
        handOverTo(id -> stays(id) && goesOn(id, others)); // at once, since the heir must first see who is silent
        if (leaving || member.clock().nanoTime() - signalNanos < PATIENCE_NANOS) return;
        LOG.atWarn().addKeyValue("reason", reason).log("this pod has no volume claim, and asks to leave the cluster");
        leaving = true;
    }

    private void handOverTo(LongPredicate eligible) {
        if (leads()) member.raft().heir(eligible, this.<Long>await(this::handOver)::accept);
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
        if (scale.excludes(pod.ordinal())) handOverTo(this::stays);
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
        return ordinal(id).anyMatch(scale::includes);
    }

    /** Empty unless the id is that of a pod's member. */
    private IntStream ordinal(long id) {
        Member other = member.membership().member(id);
        return other == null ? IntStream.empty() : pod.ordinalAt(other.peerUrls()).stream();
    }
}

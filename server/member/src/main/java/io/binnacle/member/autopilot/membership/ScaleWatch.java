package io.binnacle.member.autopilot.membership;

import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.Duty;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.setup.Pod;
import io.binnacle.raft.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the StatefulSet's {@code replicas}, and lets a pod leave that it excludes.
 *
 * <ol>
 *   <li>The leader reads it all the time. If it is excluded itself, it hands over to a pod that stays.
 *   <li>That leader removes the excluded members one by one, as {@link MembershipRules#departure} says.
 *   <li>A pod that is told to stop reads it too. If it is excluded, it goes on voting until it has been removed.
 * </ol>
 */
public final class ScaleWatch extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(ScaleWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Nothing is decided on a reading that was asked for longer ago. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** How long a stop waits for its turn to leave. It must end within the pod's grace period. */
    public static final long LEAVE_NANOS = TimeUnit.SECONDS.toNanos(40);

    /** How often a stop tries to read the StatefulSet. */
    private static final int STOP_READS_MAX = 3;

    private final Pod pod;
    private final Scale.Source source;
    private final CompletableFuture<Void> mayStop = new CompletableFuture<>();
    private Scale scale = Scale.Unknown.UNREAD;
    private long askedNanos;
    private boolean failing;
    private boolean advises;
    private boolean stopping;
    private int stopReads;

    public ScaleWatch(LocalMember member, Pod pod, Scale.Source source) {
        super("scale-watch", member, PERIOD_NANOS);
        this.pod = pod;
        this.source = source;
        repeatIn(0);
    }

    /** The latest reading, unless it is stale. Core thread only. */
    Scale scale() {
        return member.clock().nanoTime() - askedNanos < FRESH_NANOS ? scale : Scale.Unknown.UNREAD;
    }

    /**
     * Announces a stop. The result completes once the cluster does not need this member's vote to let it go.
     * Thread-safe.
     */
    public CompletableFuture<Void> stop() {
        onCore(Runnable::run).accept(() -> {
            stopping = true;
            repeatIn(0);
        });
        return mayStop;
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
    }

    @Override
    protected void round() {
        long nowNanos = member.clock().nanoTime();
        boolean forStop = stopping; // an earlier request may have missed the change that the signal follows
        source.read(await(read -> {
            take(read, nowNanos);
            boolean settled = forStop && (!failing || ++stopReads >= STOP_READS_MAX);
            if (settled && !scale.excludes(pod.ordinal())) mayStop.complete(null);
        }));
    }

    @Override
    public void onClose() {
        mayStop.complete(null);
    }

    private void take(Scale read, long sinceNanos) {
        if (read instanceof Scale.Unknown(String why) && !failing) {
            LOG.atWarn().addKeyValue("error", why).log("failed to read the StatefulSet; the cluster keeps its size");
        }
        failing = read instanceof Scale.Unknown;
        if (!(read instanceof Scale.Known known)) return;
        if (!(scale instanceof Scale.Known before) || known.replicas() != before.replicas())
            LOG.atInfo().addKeyValue("replicas", known.replicas()).log("read the StatefulSet");
        scale = read;
        askedNanos = sinceNanos;
        report(member.raft().leadership().leader() == NodeId.NONE ? shortfall() : "");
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
    private String shortfall() {
        List<Integer> gone = member.membership().members().stream()
                .filter(each -> !each.learner())
                .flatMap(each -> pod.ordinalAt(each.peerUrls()).stream().boxed())
                .filter(scale::excludes)
                .toList();
        if (gone.isEmpty()) return "";
        return "it has no leader, and replicas leaves out pods that still vote. Scale up to "
                + (Collections.max(gone) + 1) + ", wait until all are ready, and scale down again";
    }

    private boolean stays(long id) {
        Member other = member.membership().member(id);
        return other != null && pod.ordinalAt(other.peerUrls()).stream().anyMatch(scale::includes);
    }
}

package io.binnacle.member.replication.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.AppliedWait;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.core.RaftNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Linearizable reads waiting for a read index. Concurrent reads share one round. Part of the consensus agent. */
public final class ReadBarriers {

    private static final Logger LOG = LoggerFactory.getLogger(ReadBarriers.class);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private record Waiting(LinearizableRead reader, long deadlineNanos) {}

    private final RaftNode raft;
    private final Clock clock;
    private final MemberCounts counts;
    private final long timeoutNanos;
    private final int waitingMax;
    /** Reads waiting for the next round. */
    private List<Waiting> gathering = new ArrayList<>();
    /** Reads in the current round, which none may join later; empty if no round is in flight. */
    private List<Waiting> asked = new ArrayList<>();

    private long context;
    /** The current round's first context; later contexts are its retries. */
    private long firstContext;

    private long askedNanos;
    private long leaderAsked;

    /** Readers that may proceed once the index is applied. */
    record Released(long index, List<LinearizableRead> readers) {
        void await(ApplyLoop apply, long deadlineNanos) {
            Runnable ready = () -> readers.forEach(LinearizableRead::ready);
            if (!apply.whenApplied(new AppliedWait(index, deadlineNanos, ready, this::refuse))) {
                refuse(Refusal.TOO_MANY_REQUESTS);
            }
        }

        private void refuse(Refusal why) {
            readers.forEach(reader -> reader.refused(why));
        }
    }

    ReadBarriers(RaftNode raft, Clock clock, MemberCounts counts, long timeoutNanos, int waitingMax) {
        this.waitingMax = waitingMax;
        this.raft = raft;
        this.clock = clock;
        this.counts = counts;
        this.timeoutNanos = timeoutNanos;
        // Contexts must not collide at the leader with those of other members, or with any still in flight from before
        // a restart.
        this.context = new RequestIds(raft.id(), clock.wallMillis()).next();
    }

    /** Adds a reader to the next round. */
    public void add(LinearizableRead reader, long deadlineNanos) {
        if (gathering.size() >= waitingMax) {
            reader.refused(Refusal.TOO_MANY_REQUESTS);
        } else {
            gathering.add(new Waiting(reader, deadlineNanos));
        }
    }

    /** Starts a round if reads are waiting and none is in flight, or retries a round that got no response. */
    void request() {
        long now = clock.nanoTime();
        if (!asked.isEmpty() && raft.leader() != leaderAsked && leaderAsked != NodeId.NONE) {
            counts.failedReadIndexes.increment();
            for (Waiting waiting : asked) waiting.reader().refused(Refusal.LEADER_CHANGED);
            asked = new ArrayList<>();
        }
        if (asked.isEmpty()) {
            if (gathering.isEmpty()) return;
            asked = gathering;
            gathering = new ArrayList<>();
            firstContext = context + 1;
        } else if (now - askedNanos >= RETRY_NANOS) {
            LOG.atWarn()
                    .addKeyValue("sent-request-id", Long.toUnsignedString(context))
                    .addKeyValue("retry-timeout", GoDuration.format(RETRY_NANOS))
                    .log("waiting for ReadIndex response took too long, retrying");
        } else if (leaderAsked != NodeId.NONE || raft.leader() == NodeId.NONE) {
            return;
        }
        context++;
        askedNanos = now;
        leaderAsked = raft.leader();
        raft.readIndex(Bytes.of(ByteBuffer.allocate(8).putLong(context).array()));
    }

    /**
     * Handles a read index result. Returns the round's readers, to be released once the index is applied, or null if
     * none has to wait for that, or the round is stale.
     */
    @Nullable
    Released answered(ReadState answer) {
        long id = answer.context().length() == 8 ? answer.context().longAt(0) : 0;
        if (asked.isEmpty()) return null;
        if (id < firstContext) {
            counts.slowReadIndexes.increment();
            LOG.atWarn()
                    .addKeyValue("received-request-id", Long.toUnsignedString(id))
                    .log("ignored out-of-date read index response; local node read indexes queueing up and waiting"
                            + " to be in sync with leader");
        }
        // Every attempt of this round was sent after its last reader arrived, so any of their indexes is recent enough.
        if (id - firstContext < 0 || id - context > 0) return null;
        List<LinearizableRead> readers = new ArrayList<>(asked.size());
        List<Waiting> round = asked;
        asked = new ArrayList<>();
        for (Waiting waiting : round) {
            if (waiting.reader().readsState()) {
                readers.add(waiting.reader());
            } else {
                waiting.reader().ready();
            }
        }
        return readers.isEmpty() ? null : new Released(answer.index(), readers);
    }

    void expire(long nowNanos) {
        boolean waited = !asked.isEmpty();
        expire(asked, nowNanos);
        if (waited && asked.isEmpty()) {
            counts.slowReadIndexes.increment();
            LOG.atWarn()
                    .addKeyValue("timeout", GoDuration.format(timeoutNanos))
                    .log("timed out waiting for read index response (local node might have slow network)");
        }
        expire(gathering, nowNanos);
    }

    private static void expire(List<Waiting> list, long nowNanos) {
        if (list.isEmpty() || list.getFirst().deadlineNanos() - nowNanos > 0) return;
        list.removeIf(waiting -> {
            boolean over = waiting.deadlineNanos() - nowNanos <= 0;
            if (over) waiting.reader().refused(Refusal.TIMEOUT);
            return over;
        });
    }

    int size() {
        return asked.size() + gathering.size();
    }

    void refuseAll(Refusal why) {
        for (Waiting waiting : asked) waiting.reader().refused(why);
        for (Waiting waiting : gathering) waiting.reader().refused(why);
        asked = new ArrayList<>();
        gathering = new ArrayList<>();
    }
}

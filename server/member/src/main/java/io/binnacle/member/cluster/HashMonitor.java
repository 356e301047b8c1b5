package io.binnacle.member.cluster;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.LinearizableRead;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.mvcc.CompactionHashes;
import io.binnacle.mvcc.HashAnswer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core agent that compares all members' key hashes on the leader and raises an alarm for each member that the
 * majority outvotes, the leader included, which then hands over. It checks either all keys
 * ({@code --corrupt-check-time}) or the hashes computed during compactions (feature CompactHashCheck). Full store scans
 * are offloaded.
 */
public final class HashMonitor implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(HashMonitor.class);
    private static final int INBOX_MAX = 64;
    /** Checks in a row that find a difference but no majority, before the alarm is raised without a name. */
    private static final int UNDECIDED_MAX = 3;

    private final LocalMember member;
    private final Offload offload;
    private final HashSurvey survey;
    private final long keysNanos;
    private final long compactionsNanos;
    private final Queue<Runnable> inbox = new MpscVarHandleArrayQueue<>(INBOX_MAX);
    private long keysDueNanos;
    private long compactionsDueNanos;
    private long handOverNanos;
    private int undecided;
    private boolean checkingKeys;
    private boolean checkingCompactions;
    /** Compactions up to this revision have been verified to match on all members. */
    private long checkedRevision;

    /**
     * Creates the monitor for a member.
     *
     * @param keysNanos interval between checks of all keys, 0 to disable
     * @param compactionsNanos interval between compaction hash checks, 0 to disable
     */
    public HashMonitor(
            LocalMember member, OtherMembers others, Offload offload, long keysNanos, long compactionsNanos) {
        this.member = member;
        this.offload = offload;
        this.survey = new HashSurvey(member, others);
        this.keysNanos = keysNanos;
        this.compactionsNanos = compactionsNanos;
        long now = member.clock().nanoTime();
        this.handOverNanos = now;
        this.keysDueNanos = keysNanos == 0 ? Long.MAX_VALUE : now + keysNanos;
        this.compactionsDueNanos = compactionsNanos == 0 ? Long.MAX_VALUE : now + compactionsNanos;
        if (keysNanos > 0) {
            LOG.atInfo()
                    .addKeyValue("local-member-id", Member.hex(member.id()))
                    .addKeyValue("interval", seconds(keysNanos))
                    .log("enabled corruption checking");
        }
    }

    private static String seconds(long nanos) {
        return nanos / (double) TimeUnit.SECONDS.toNanos(1) + "s";
    }

    @Override
    public String name() {
        return "hash-monitor";
    }

    @Override
    public int doWork() {
        int work = 0;
        for (Runnable told = inbox.poll(); told != null; told = inbox.poll()) {
            told.run();
            work++;
        }
        long now = member.clock().nanoTime();
        boolean leads = member.consensus().leadership().local();
        if (leads && now - handOverNanos >= 0 && member.alarms().active().blames(member.id())) handOver(now);
        if (keysNanos > 0 && now - keysDueNanos >= 0) {
            keysDueNanos = now + keysNanos;
            if (leads && !checkingKeys) checkKeys();
            work++;
        }
        if (compactionsNanos > 0 && now - compactionsDueNanos >= 0) {
            compactionsDueNanos = now + compactionsNanos;
            if (leads && !checkingCompactions) checkCompactions();
            work++;
        }
        return work;
    }

    @Override
    public long nextDeadlineNanos() {
        if (compactionsNanos == 0) return keysDueNanos;
        return keysNanos == 0 || compactionsDueNanos - keysDueNanos < 0 ? compactionsDueNanos : keysDueNanos;
    }

    /** Queues a task to run on this agent. */
    private void tell(Runnable told) {
        Check.that(inbox.offer(told), "more responses than requests");
        member.agents().wakeCore();
    }

    private void checkKeys() {
        checkingKeys = true;
        offload.run(() -> {
            KeysHash first = ownHash(member);
            survey.ask(first.revision(), peers -> lookAgain(first, peers));
        });
    }

    /** Confirms leadership after the peers have responded; only then is it certain that none may be ahead. */
    private void lookAgain(KeysHash first, List<PeerHash> peers) {
        member.readBarrier(new LinearizableRead() {
            @Override
            public void ready() {
                offload.run(() -> {
                    KeysHash second = ownHash(member);
                    tell(() -> {
                        checkingKeys = false;
                        judgeKeys(HashComparison.of(member).ofKeys(first, peers, second));
                    });
                });
            }

            @Override
            public void refused(Refusal why) {
                LOG.atWarn().addKeyValue("error", why.toString()).log("failed to check hash KV");
                tell(() -> checkingKeys = false);
            }
        });
    }

    /** Without a majority, a peer that could not be compared just now may decide the matter in a moment. */
    private void judgeKeys(HashComparison.Verdict verdict) {
        if (verdict.equals(HashComparison.Verdict.Damaged.UNIDENTIFIED) && ++undecided < UNDECIDED_MAX) {
            keysDueNanos = member.clock().nanoTime()
                    + Math.min(keysNanos, member.setup().timing().electionNanos());
            return;
        }
        undecided = 0;
        if (verdict instanceof HashComparison.Verdict.Damaged(List<Long> damaged)) damaged.forEach(this::raise);
    }

    /** A damaged leader sends no database, so a member that replaces another could not catch up under it. */
    private void handOver(long now) {
        handOverNanos = now + 2 * member.setup().timing().electionNanos();
        Member successor = LeadershipHandover.successor(member);
        if (successor != null) member.raft().transferLeadership(successor.id());
    }

    /** Hashes all local keys at the current revision. Scans the whole store, so do not call from an agent. */
    static KeysHash ownHash(LocalMember member) {
        return switch (member.database().hash(0)) {
            case HashAnswer.Hash(int hash, long revision, long compacted, long current) ->
                new KeysHash(current, hash, compacted, revision);
            case HashAnswer.Refused(var why) ->
                throw new IllegalStateException("cannot hash the latest revision: " + why);
        };
    }

    private void checkCompactions() {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("timeout", seconds(member.setup().timing().requestTimeoutNanos()))
                .log("starting compact hash check");
        checkingCompactions = true;
        List<CompactionHashes.Stored> newestFirst = member.store().compactionHashes().all().reversed().stream()
                // a peer that has yet to compact reports the hash as it was before
                .filter(stored -> stored.revision() > checkedRevision && stored.asBefore())
                .toList();
        checkCompaction(newestFirst, 0);
    }

    private void checkCompaction(List<CompactionHashes.Stored> newestFirst, int at) {
        boolean alone = member.membership().members().size() < 2;
        if (alone || at == newestFirst.size()) {
            finishCompactions(newestFirst.size());
            return;
        }
        CompactionHashes.Stored stored = newestFirst.get(at);
        KeysHash own = new KeysHash(stored.revision(), stored.hash(), stored.compactRevision(), stored.revision());
        survey.ask(
                stored.revision(),
                peers -> tell(() -> {
                    switch (HashComparison.of(member).ofCompaction(own, peers)) {
                        case HashComparison.Verdict.Unclear() -> checkCompaction(newestFirst, at + 1);
                        case HashComparison.Verdict.Consistent() -> {
                            checkedRevision = Math.max(checkedRevision, stored.revision());
                            finishCompactions(at + 1);
                        }
                        case HashComparison.Verdict.Damaged(List<Long> damaged) -> {
                            damaged.forEach(this::raise);
                            finishCompactions(at + 1);
                        }
                    }
                }));
    }

    private void finishCompactions(int checked) {
        checkingCompactions = false;
        LOG.atInfo().addKeyValue("number-of-hashes-checked", checked).log("finished compaction hash check");
    }

    private void raise(long damaged) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setMemberID(damaged)
                .setAlarm(AlarmType.CORRUPT)
                .build();
        member.proposals().propose(Kind.ALARM, Bytes.of(request.toByteArray()), Identity.NONE, outcome -> {});
    }
}

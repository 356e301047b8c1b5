package io.binnacle.member.cluster;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.Alarms;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.LeaderDuty.Round;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LinearizableRead;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.mvcc.CompactionHashes;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.raft.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
    /** Checks in a row that find a difference but no majority, before the alarm is raised without a name. */
    private static final int UNDECIDED_MAX = 3;

    private final LocalMember member;
    private final Offload offload;
    private final HashSurvey survey;
    private final long keysNanos;
    private final LeaderDuty keys;
    private final LeaderDuty compactions;

    private long handOverNanos;
    private int undecided;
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
        this.keys = new LeaderDuty("keys-check", member, keysNanos, this::checkKeys);
        this.compactions = new LeaderDuty("compactions-check", member, compactionsNanos, this::checkCompactions);
        this.handOverNanos = member.clock().nanoTime();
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
        Leadership now = member.consensus().leadership();
        if (now.local()
                && (member.soundness().isDamaged() || member.alarms().active().blames(member.id()))) {
            handOver(now.term());
        }
        return keys.doWork() + compactions.doWork();
    }

    @Override
    public long nextDeadlineNanos() {
        return Math.min(keys.nextDeadlineNanos(), compactions.nextDeadlineNanos());
    }

    private void checkKeys(Round round) {
        Consumer<Runnable> onCore = round.await(Runnable::run);
        offload.run(() -> {
            KeysHash first = ownHash(member);
            survey.ask(first.revision(), peers -> lookAgain(round, first, peers, onCore));
        });
    }

    /** Confirms leadership after the peers have responded; only then is it certain that none may be ahead. */
    private void lookAgain(Round round, KeysHash first, List<PeerHash> peers, Consumer<Runnable> onCore) {
        member.readBarrier(new LinearizableRead() {
            @Override
            public void ready() {
                offload.run(() -> {
                    KeysHash second = ownHash(member);
                    onCore.accept(
                            () -> judgeKeys(round, HashComparison.of(member).ofKeys(first, peers, second)));
                });
            }

            @Override
            public void refused(Refusal why) {
                onCore.accept(
                        () -> LOG.atWarn().addKeyValue("error", why.toString()).log("failed to check hash KV"));
            }
        });
    }

    /** Without a majority, a peer that could not be compared just now may decide the matter in a moment. */
    private void judgeKeys(Round round, HashComparison.Verdict verdict) {
        if (verdict.equals(HashComparison.Verdict.Damaged.UNIDENTIFIED) && ++undecided < UNDECIDED_MAX) {
            round.repeatIn(Math.min(keysNanos, member.setup().timing().electionNanos()));
            return;
        }
        undecided = 0;
        if (verdict instanceof HashComparison.Verdict.Damaged(List<Long> damaged)) raise(round, damaged);
    }

    /** A damaged leader sends no database, so a member that replaces another could not catch up under it. */
    private void handOver(long term) {
        long now = member.clock().nanoTime();
        if (now - handOverNanos < 0) return;
        handOverNanos = now + 2 * member.setup().timing().electionNanos();
        LeadershipHandover.successor(member, heir -> {
            if (heir != NodeId.NONE) member.raft().transferLeadership(heir, term);
        });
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

    private void checkCompactions(Round round) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("timeout", seconds(member.setup().timing().requestTimeoutNanos()))
                .log("starting compact hash check");

        List<CompactionHashes.Stored> newestFirst = member.store().compactionHashes().all().reversed().stream()
                // a peer that has yet to compact reports the hash as it was before
                .filter(stored -> stored.revision() > checkedRevision && stored.asBefore())
                .toList();
        checkCompaction(round, newestFirst, 0);
    }

    private void checkCompaction(Round round, List<CompactionHashes.Stored> newestFirst, int at) {
        boolean alone = member.membership().members().size() < 2;
        if (alone || at == newestFirst.size()) {
            finishCompactions(newestFirst.size());
            return;
        }
        CompactionHashes.Stored stored = newestFirst.get(at);
        KeysHash own = new KeysHash(stored.revision(), stored.hash(), stored.compactRevision(), stored.revision());
        survey.ask(stored.revision(), round.await(peers -> {
            switch (HashComparison.of(member).ofCompaction(own, peers)) {
                case HashComparison.Verdict.Unclear() -> checkCompaction(round, newestFirst, at + 1);
                case HashComparison.Verdict.Consistent() -> {
                    checkedRevision = Math.max(checkedRevision, stored.revision());
                    finishCompactions(at + 1);
                }
                case HashComparison.Verdict.Damaged(List<Long> damaged) -> {
                    raise(round, damaged);
                    finishCompactions(at + 1);
                }
            }
        }));
    }

    private static void finishCompactions(int checked) {
        LOG.atInfo().addKeyValue("number-of-hashes-checked", checked).log("finished compaction hash check");
    }

    private static void raise(Round round, List<Long> damaged) {
        for (long id : damaged) {
            round.propose(Kind.ALARM, Alarms.request(AlarmAction.ACTIVATE, AlarmType.CORRUPT, id), outcome -> {});
        }
    }
}

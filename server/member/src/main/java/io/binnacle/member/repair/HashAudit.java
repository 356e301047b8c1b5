package io.binnacle.member.repair;

import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.LinearizableRead;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberClosed;
import io.binnacle.member.consensus.MemberWorld;
import io.binnacle.member.consensus.Published;
import io.binnacle.member.guard.GuardFile;
import io.binnacle.member.repair.Finding.Kind;
import io.binnacle.member.repair.HashPoll.Role;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.MvccStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core agent that compares this member's keys with those of its peers, again and again. It asks etcd members only
 * to break a tie, and one at a time.
 */
final class HashAudit implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(HashAudit.class);

    /**
     * The wait after the start, after an unclear round, and after a CORRUPT alarm has named this member. An operator
     * who has asked for that alarm must be able to see it.
     */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int ROUNDS_PER_PATIENCE = 5;

    /** A member reads its keys once for each member's round, and spends no more than this part of its time on that. */
    private static final int SHARE = 20;

    /** One comparison. Any thread fills it; the core thread reads it once it has ended. */
    private static final class Round {
        final MvccStore store;
        final boolean asksEtcd;
        volatile Map<Long, Role> roles = Map.of();
        volatile boolean unanimous;
        volatile long scanNanos;
        volatile @Nullable Finding finding;

        Round(MvccStore store, boolean asksEtcd) {
            this.store = store;
            this.asksEtcd = asksEtcd;
        }

        boolean isEtcd(Member peer) {
            return roles.get(peer.id()) == Role.ETCD;
        }
    }

    private final LocalMember member;
    private final HashPoll poll;
    private final MemberWorld world;
    private final GuardFile file;
    private final long periodNanos;

    private @Nullable Round round;
    private long dueNanos;
    private boolean blamed;
    private int outvoted;
    private String obstacle = "";
    private volatile Finding finding = Finding.NONE;

    HashAudit(LocalMember member, HashPoll poll, MemberWorld world, GuardFile file) {
        this.member = member;
        this.poll = poll;
        this.world = world;
        this.file = file;
        this.periodNanos = Math.max(PAUSE_NANOS, member.setup().autopilot().patienceNanos() / ROUNDS_PER_PATIENCE);
        this.dueNanos = member.clock().nanoTime() + PAUSE_NANOS;
    }

    /** What the last round found. Thread-safe. */
    Finding finding() {
        return finding;
    }

    /** In how many rounds the member was outvoted since it last was not. Unclear rounds do not count. */
    int outvoted() {
        return outvoted;
    }

    /** Whether nothing stood in the way of a repair when the member was last outvoted. */
    boolean isRepairable() {
        return obstacle.isEmpty();
    }

    /** Whether a CORRUPT alarm names this member. The finding is younger than the alarm. */
    boolean isBlamed() {
        return blamed;
    }

    /** The time between two rounds on a small database. */
    long periodNanos() {
        return periodNanos;
    }

    @Override
    public String name() {
        return "hash-audit";
    }

    @Override
    public int doWork() throws IOException {
        long now = member.clock().nanoTime();
        if (!member.isReady()) {
            dueNanos = member.soundness().isDamaged() ? now : now + PAUSE_NANOS;
            return 0;
        }
        if (blamed != member.alarms().active().blames(member.id())) blame(now);
        Round running = round;
        if (running != null) {
            Finding found = running.finding;
            if (found == null) return 0;
            round = null;
            end(running, found, now);
            return 1;
        }
        if (now - dueNanos < 0) return 0;
        dueNanos = now + member.setup().timing().electionNanos();
        boolean alone =
                member.membership().members().size() < 2 && !member.soundness().isDamaged();
        if (alone || member.consensus().leadership().leader() == 0) return 0;
        Round begun = new Round(
                member.store(),
                blamed
                        || member.soundness().isDamaged()
                        || (!finding.isSound() && !finding.dissenters().isEmpty()));
        round = begun;
        poll.roles(member.membership().members(), roles -> {
            begun.roles = roles;
            world.offload().run(() -> run(begun));
        });
        return 1;
    }

    @Override
    public long nextDeadlineNanos() {
        return round != null || !member.isReady() ? Long.MAX_VALUE : dueNanos;
    }

    private void blame(long now) {
        blamed = !blamed;
        if (!blamed || member.soundness().isDamaged()) return;
        round = null;
        finding = Finding.NONE;
        dueNanos = now + PAUSE_NANOS;
    }

    private void run(Round begun) {
        long began = member.clock().nanoTime();
        KeysHash keys = ownHash();
        long ownNanos = member.clock().nanoTime() - began;
        List<Member> present = member.membership().members().stream()
                .filter(each -> begun.roles.containsKey(each.id()))
                .toList();
        List<Member> ours = present.stream().filter(each -> !begun.isEtcd(each)).toList();
        List<Member> etcd = present.stream()
                .filter(each -> begun.asksEtcd && begun.isEtcd(each))
                .toList();
        long bytes = member.backend().sizeInUseBytes();
        poll.ask(ours, keys.revision(), bytes, first -> {
            long asked = member.clock().nanoTime();
            poll.askInTurn(etcd, keys.revision(), bytes, first, peers -> {
                begun.scanNanos = Math.max(ownNanos, member.clock().nanoTime() - asked);
                catchUp(begun, keys, peers);
            });
        });
    }

    private KeysHash ownHash() {
        try {
            HashAnswer.Hash own = Check.present(member.database().rehash(0, () -> true));
            return new KeysHash(own.currentRevision(), own.hash(), own.compactRevision(), own.hashRevision());
        } catch (RuntimeException failed) {
            if (failed instanceof MemberClosed || StoreDamage.in(failed) != null) throw failed;
            throw new StoreDamage.BadRecord(failed); // a scan depends on nothing but the stored bytes
        }
    }

    /** No peer can be ahead of a member that has caught up after that peer's answer. */
    private void catchUp(Round begun, KeysHash keys, List<PeerHash> peers) {
        member.readBarrier(new LinearizableRead() {
            @Override
            public void ready() {
                Published now = member.published();
                var own = new HashVote.Own(
                        member.id(),
                        keys,
                        member.soundness().isSecondHand(),
                        now.kv().revision(),
                        now.kv().compactRevision());
                HashVote vote = new HashVote(now.membership().members(), peers);
                begun.unanimous = vote.allAgree(own, peer -> begun.asksEtcd || !begun.isEtcd(peer));
                found(vote.judge(own));
            }

            @Override
            public void refused(Refusal why) {
                found(Finding.NONE);
            }

            private void found(Finding found) {
                begun.finding = found;
                member.agents().wakeCore();
            }
        });
    }

    private void end(Round ended, Finding found, long now) throws IOException {
        if (member.store() != ended.store || member.agents().installsSnapshot()) {
            finding = Finding.NONE; // it was about another database
            outvoted = 0;
            return;
        }
        finding = found;
        if (found.kind() == Kind.CONFIRMED) member.soundness().confirmed();
        if (found.kind() != Kind.UNCLEAR) outvoted = found.kind() == Kind.OUTVOTED ? outvoted + 1 : 0;
        if (ended.unanimous) file.agreed();
        if (found.kind() == Kind.OUTVOTED) obstacle = obstacle(ended);
        if (!found.dissenters().isEmpty()) log(found);
        dueNanos = now + waitNanos(found, ended);
    }

    /** Why the member cannot be repaired, and so had better serve on; empty if it can. */
    private String obstacle(Round ended) throws IOException {
        if (!file.hasAgreed() && !blamed) return "they never had the same keys, so the others may share one bad copy";
        if (!ended.roles.containsValue(Role.DONOR)) return "no peer gives its database without peer certificates";
        return DatabaseFetch.lackOfRoom(member, world, member.backend().sizeBytes());
    }

    private long waitNanos(Finding found, Round ended) {
        long electionNanos = member.setup().timing().electionNanos();
        boolean sparedEtcd = !ended.asksEtcd && ended.roles.containsValue(Role.ETCD);
        if (sparedEtcd && found.kind() == Kind.DISPUTED) return electionNanos;
        boolean unclear = found.kind() == Kind.UNCLEAR;
        if (outvoted == 1 && !unclear) return electionNanos;
        long restNanos = ended.scanNanos * member.membership().members().size();
        if (member.soundness().isDamaged() && unclear) return Math.max(electionNanos, restNanos);
        return Math.max(unclear && !sparedEtcd ? PAUSE_NANOS : periodNanos, SHARE * restNanos);
    }

    private void log(Finding found) {
        String what = switch (found.kind()) {
            case OUTVOTED ->
                "the majority has other keys than this member"
                        + (obstacle.isEmpty() ? "" : "; repairing nothing, since " + obstacle);
            case CONFIRMED, IN_MAJORITY -> "members have other keys than the majority";
            case DISPUTED, UNCLEAR -> "members have different keys, and nothing shows who is right; repairing nothing";
        };
        (found.isSound() ? LOG.atWarn() : LOG.atError())
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("revision", found.revision())
                .addKeyValue(
                        "differing-members",
                        found.dissenters().stream().map(Member::hex).toList())
                .log(what);
    }
}

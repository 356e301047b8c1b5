package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Check;
import io.binnacle.io.DataLayout;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.cluster.Countdown;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.MemberClosed;
import io.binnacle.member.replication.ports.MemberDatabase;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.guard.GuardFile;
import io.binnacle.member.safety.hashes.HashPoll;
import io.binnacle.member.safety.hashes.HashVerdict;
import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import io.binnacle.member.safety.hashes.HashVote;
import io.binnacle.member.safety.hashes.KeysHash;
import io.binnacle.member.safety.hashes.PeerHash;
import io.binnacle.member.safety.hashes.RecordsVote;
import io.binnacle.member.state.commands.Member;
import io.binnacle.mvcc.HashSlice;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's keys with those of its peers, in rounds. Each round also covers users, roles, leases and
 * members, in a {@link RecordsVote}.
 *
 * <ol>
 *   <li>It finds out which peers run etcd, and hashes its own keys.
 *   <li>It asks the Binnacle peers for their hash at the same revision. Hashing blocks an etcd member's writes, so
 *       those are asked only to settle a dispute, and one at a time.
 *   <li>After a linearizable read, {@link HashVote} counts the hashes. {@link RepairPilot} acts on the result.
 * </ol>
 *
 * <p>In a large store a round covers one {@link HashSlice}, and an {@link AuditPass} adds them up. Only a member under
 * suspicion, or in a dispute that etcd must settle, has the whole of a large store hashed at once.
 */
final class HashAudit extends Duty {

    private static final Logger LOG = LoggerFactory.getLogger(HashAudit.class);

    /**
     * The wait after the start, after an unclear round, and after a CORRUPT alarm has named this member. An operator
     * who has asked for that alarm must be able to see it.
     */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A member must be outvoted in two rounds, and a round may be unclear, so one patience has room for several. */
    private static final int ROUNDS_PER_PATIENCE = 5;

    /**
     * Every member's round makes all members scan their keys. Rounds are spaced so that scans take 1/SHARE of the time.
     */
    private static final int SHARE = 20;
    /** The same for slices. There is always a next one, so they must stay out of the requests' 99th percentile. */
    private static final int SLICE_SHARE = 50;

    /** A slice that took longer has met a pause of the machine. */
    private static final long SLICE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** A larger store is compared in slices, since hashing it at once would get in the way of requests. */
    private static final long WHOLE_BYTES_MAX = 64 << 20;

    /** A store that was found sound and has not changed is scanned at 100 KB a second: 250 MB once in 42 minutes. */
    private static final long UNCHANGED_NANOS_PER_BYTE = 10_000;

    /** Even a large store is scanned again after this long, since a disk can damage what nobody writes. */
    private static final long UNCHANGED_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    /** One comparison. Any thread fills it; the core thread reads it once it has ended. */
    private static final class Round {
        final MvccStore store;
        final boolean asksEtcd;
        final boolean suspect;
        final long from;
        volatile Map<Long, PeerRole> roles = Map.of();
        volatile boolean unanimous;
        volatile long scanNanos;
        volatile OptionalInt records = OptionalInt.empty();
        volatile boolean recordsDiffer;

        /** The revision at which the next slice begins, or the greatest one if the round covers the whole store. */
        volatile long reached = Long.MAX_VALUE;

        Round(MvccStore store, boolean suspect, boolean disputed, long from) {
            this.store = store;
            this.asksEtcd = suspect || disputed;
            this.suspect = suspect;
            this.from = from;
        }

        /** Keeps the longest scan. Called by one thread at a time. */
        void scanned(long nanos) {
            if (nanos > scanNanos) scanNanos = nanos;
        }

        boolean isSlice() {
            return reached != Long.MAX_VALUE;
        }

        boolean isEtcd(Member peer) {
            return roles.get(peer.id()) == PeerRole.ETCD;
        }
    }

    private final PeerCalls calls;
    private final MemberWorld world;
    private final GuardFile file;
    private final long periodNanos;

    /** The round under way; null if there is none, or an alarm has overtaken it. */
    private @Nullable Round round;

    /** Null between two passes. */
    private @Nullable AuditPass pass;

    private boolean blamed;
    private volatile int outvoted; // written by the core thread alone
    private long restsUntilNanos;
    private String obstacle = "";
    private volatile long comparedMillis;
    private volatile long keptBytes;
    private volatile HashVerdict verdict = HashVerdict.NONE;

    HashAudit(LocalMember member, PeerCalls calls, MemberWorld world, GuardFile file) {
        super("hash-audit", member, PAUSE_NANOS);
        this.calls = calls;
        this.world = world;
        this.file = file;
        this.periodNanos = Math.max(PAUSE_NANOS, member.setup().autopilot().patienceNanos() / ROUNDS_PER_PATIENCE);
    }

    /** What the last round found. Thread-safe. */
    HashVerdict verdict() {
        return verdict;
    }

    /** When a pass last ended well or a difference was seen, by the wall clock; 0 if never. Thread-safe. */
    long comparedMillis() {
        return comparedMillis;
    }

    /** The size of the file that the last repair has put aside, as of the last round. Thread-safe. */
    long keptBytes() {
        return keptBytes;
    }

    private long readKeptBytes() {
        try {
            return world.disk().size(member.setup().storage().dataDir().resolve(DataLayout.DAMAGED));
        } catch (IOException absent) {
            return 0;
        }
    }

    /** In how many rounds the member was outvoted since it last was not. Unclear rounds do not count. Thread-safe. */
    int outvoted() {
        return outvoted;
    }

    /** Whether nothing stood in the way of a repair when the member was last outvoted. */
    boolean isRepairable() {
        return obstacle.isEmpty();
    }

    /** Whether a CORRUPT alarm names this member. Unless it is fenced, a new alarm discards the last verdict. */
    boolean isBlamed() {
        return blamed;
    }

    /** The time between two rounds on a small database. */
    long periodNanos() {
        return periodNanos;
    }

    @Override
    protected void turn() {
        if (!member.health().isReady()) {
            repeatIn(isFenced() ? 0 : PAUSE_NANOS);
        } else if (blamed != member.published().alarms().blames(member.id())) {
            blamed = !blamed;
            if (!blamed || isFenced()) return;
            round = null;
            verdict = HashVerdict.NONE;
            repeatIn(PAUSE_NANOS);
        }
    }

    private boolean isFenced() {
        return member.health().state().isDamaged();
    }

    @Override
    protected boolean isNeeded() {
        return member.health().isReady()
                && member.raft().leadership().leader() != 0
                && (member.membership().members().size() > 1 || isFenced())
                && !rests();
    }

    private boolean rests() {
        return verdict.isSound()
                && verdict.revision() == member.published().kv().revision()
                && !member.health().isSuspect()
                && member.clock().nanoTime() - restsUntilNanos < 0;
    }

    @Override
    protected void round() {
        Check.that(round == null, "a round begins before the last one has its verdict");
        boolean disputed = !verdict.isSound() && !verdict.dissenters().isEmpty();
        MvccStore store = member.database().store();
        if (pass == null || !pass.isOf(store))
            pass = new AuditPass(store, member.published().kv().revision());
        Round begun = new Round(store, member.health().isSuspect(), disputed, pass.next());
        round = begun;
        Consumer<HashVerdict> ended = await(this::end);
        PeerRole.ask(member, calls, roles -> {
            begun.roles = roles;
            world.offload().run(() -> compare(begun, ended));
        });
    }

    private void compare(Round begun, Consumer<HashVerdict> then) {
        keptBytes = readKeptBytes();
        List<Member> present = member.membership().members().stream()
                .filter(each -> begun.roles.containsKey(each.id()))
                .toList();
        List<Member> ours = present.stream().filter(each -> !begun.isEtcd(each)).toList();
        List<Member> etcd = present.stream()
                .filter(each -> begun.asksEtcd && begun.isEtcd(each))
                .toList();
        long bytes = member.database().backend().sizeInUseBytes();
        if (bytes > WHOLE_BYTES_MAX && !begun.suspect && etcd.isEmpty()) {
            compareSlice(begun, ours, then);
        } else {
            compareWhole(begun, poll(begun, bytes), ours, etcd, then);
        }
    }

    private HashPoll poll(Round begun, long bytes) {
        Published now = member.published();
        begun.records = now.recordsHash(now.appliedIndex());
        return HashPoll.audit(member, calls, bytes, now.appliedIndex());
    }

    private void compareWhole(
            Round begun, HashPoll poll, List<Member> ours, List<Member> etcd, Consumer<HashVerdict> then) {
        AtomicReference<@Nullable KeysHash> own = new AtomicReference<>();
        List<PeerHash> first = new CopyOnWriteArrayList<>();
        Countdown both = new Countdown(2, () -> {
            KeysHash keys = Check.present(own.get());
            long asked = member.clock().nanoTime();
            poll.askInTurn(etcd, keys.revision(), first, peers -> {
                begun.scanned(member.clock().nanoTime() - asked);
                judgeLater(begun, keys, peers, then);
            });
        });
        long began = member.clock().nanoTime();
        MvccView view = member.database().hold().kv();
        try {
            // The peers begin now. After a long scan here, a compaction might have made their hashes incomparable.
            poll.ask(ours, view.revision(), answers -> {
                first.addAll(answers);
                both.arrived();
            });
            own.set(KeysHash.of(Check.present(scan(() -> MemberDatabase.rehash(view)))));
        } finally {
            view.release();
        }
        begun.scanned(member.clock().nanoTime() - began);
        both.arrived();
    }

    private void compareSlice(Round begun, List<Member> ours, Consumer<HashVerdict> then) {
        long began = member.clock().nanoTime();
        HashSlice slice = scan(() -> member.database().hashSlice(0, begun.from));
        begun.scanned(member.clock().nanoTime() - began);
        begun.reached = slice == null ? begun.from : slice.next();
        if (slice == null) {
            then.accept(HashVerdict.NONE);
            return;
        }
        KeysHash keys = KeysHash.of(slice.hash());
        long asked = member.clock().nanoTime();
        poll(begun, 0).askSlice(ours, keys.revision(), begun.from, peers -> {
            begun.scanned(member.clock().nanoTime() - asked);
            judgeLater(begun, keys, peers, then);
        });
    }

    private static <T> @Nullable T scan(Supplier<@Nullable T> hashing) {
        try {
            return hashing.get();
        } catch (RuntimeException failed) {
            if (failed instanceof MemberClosed || StoreDamage.in(failed) != null) throw failed;
            throw new StoreDamage.BadRecord(failed); // a scan depends on nothing but the stored bytes
        }
    }

    /** No peer can be ahead of a member that has caught up after that peer's answer. */
    private void judgeLater(Round begun, KeysHash keys, List<PeerHash> peers, Consumer<HashVerdict> then) {
        member.raft().readBarrier(() -> then.accept(judge(begun, keys, peers)), why -> then.accept(HashVerdict.NONE));
    }

    private HashVerdict judge(Round begun, KeysHash keys, List<PeerHash> peers) {
        Published now = member.published();
        var own = new HashVote.Own(
                member.id(),
                keys,
                member.database().origin().isSecondHand(),
                now.kv().revision(),
                now.kv().compactRevision());
        HashVote vote = new HashVote(now.membership().members(), peers);
        HashVerdict records =
                new RecordsVote(vote.members(), peers).judge(member.id(), begun.records, own.secondHand());
        begun.recordsDiffer = !records.dissenters().isEmpty();
        begun.unanimous = !begun.recordsDiffer && vote.allAgree(own, peer -> begun.asksEtcd || !begun.isEtcd(peer));
        return RecordsVote.combine(vote.judge(own), records, begun.suspect);
    }

    private void end(HashVerdict found) throws IOException {
        Round ended = round;
        if (ended == null) return;
        round = null;
        if (member.database().store() != ended.store || member.agents().installsSnapshot()) {
            verdict = HashVerdict.NONE; // it was about another database
            outvoted = 0;
            repeatIn(member.setup().timing().electionNanos());
            return;
        }
        if (ended.isSlice() && member.health().isSuspect()) { // a part must not clear the whole
            repeatIn(0);
            return;
        }
        verdict = found;
        if (found.kind() != Kind.UNCLEAR) outvoted = found.kind() == Kind.OUTVOTED ? outvoted + 1 : 0;
        addToPass(found, ended);
        if (found.kind() == Kind.OUTVOTED) obstacle = obstacle(ended);
        if (!found.dissenters().isEmpty()) log(found, ended);
        repeatIn(waitNanos(found, ended));
    }

    private void addToPass(HashVerdict found, Round ended) throws IOException {
        AuditPass all = ended.isSlice() ? Check.present(pass) : new AuditPass(ended.store, 0);
        if (outvoted == 0) all.take(found.kind(), ended.unanimous, ended.reached);
        if (all.hasEnded()) pass = null;
        if (all.isConfirmed()) member.database().origin().confirmed();
        if (all.isSound() || !found.dissenters().isEmpty())
            comparedMillis = member.clock().wallMillis();
        if (all.isUnanimous()) file.agreed();
        long restNanos =
                Math.min(member.database().backend().sizeInUseBytes() * UNCHANGED_NANOS_PER_BYTE, UNCHANGED_NANOS_MAX);
        restsUntilNanos = member.clock().nanoTime() + (all.isUnanimous() ? restNanos : 0);
    }

    /** Why the member cannot be repaired, and so had better serve on; empty if it can. */
    private String obstacle(Round ended) throws IOException {
        if (!file.hasAgreed() && !blamed) return "they never had the same keys, so the others may share one bad copy";
        if (!ended.roles.containsValue(PeerRole.DONOR)) return "no peer gives its database without peer certificates";
        return DatabaseFetch.lackOfRoom(
                member, world, member.database().backend().sizeBytes());
    }

    private long waitNanos(HashVerdict found, Round ended) {
        long electionNanos = member.setup().timing().electionNanos();
        boolean sparedEtcd = !ended.asksEtcd && ended.roles.containsValue(PeerRole.ETCD);
        if (sparedEtcd && found.kind() == Kind.DISPUTED) return electionNanos;
        boolean unclear = found.kind() == Kind.UNCLEAR;
        if (outvoted == 1 && !unclear) return electionNanos;
        if (ended.isSlice()) {
            // A slice takes longer when requests keep the disk or the processors busy, and so does the rest.
            long restNanos = SLICE_SHARE
                    * Math.min(ended.scanNanos, SLICE_NANOS_MAX)
                    * member.membership().members().size();
            return Math.max(restNanos, pass != null && (found.isSound() || unclear) ? 0 : periodNanos);
        }
        // A scan that took longer than any peer would wait has met a pause of the machine.
        long scanNanosMax =
                HashPoll.timeoutNanos(member, member.database().backend().sizeInUseBytes());
        long restNanos = Math.min(ended.scanNanos, scanNanosMax)
                * member.membership().members().size();
        if (isFenced() && unclear) return Math.max(electionNanos, restNanos);
        return Math.max(unclear && !sparedEtcd ? PAUSE_NANOS : periodNanos, SHARE * restNanos);
    }

    private void log(HashVerdict found, Round ended) {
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
                .addKeyValue("users-roles-leases-or-members-differ", ended.recordsDiffer)
                .addKeyValue(
                        "differing-members",
                        found.dissenters().stream().map(Member::hex).toList())
                .log(what);
    }
}

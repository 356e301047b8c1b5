package io.binnacle.member.safety.hashes;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Member;
import io.binnacle.mvcc.CompactionHashes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * etcd's two periodic checks: of all keys ({@code --corrupt-check-time}), and of the hashes that compactions take
 * (feature CompactHashCheck). The leader raises an alarm for each member that the majority outvotes, itself included.
 */
public abstract class HashMonitor extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(HashMonitor.class);

    final HashCheckLog log;
    private final HashPoll poll;

    private HashMonitor(String name, LocalMember member, PeerCalls calls, long periodNanos) {
        super(name, member, periodNanos);
        this.poll = HashPoll.plain(member, calls);
        this.log = new HashCheckLog(member.id());
    }

    /** The checks whose interval is not 0. {@code offload} runs the scans. */
    public static List<Agent> duties(
            LocalMember member, PeerCalls calls, Offload offload, long keysNanos, long compactionsNanos) {
        List<Agent> all = new ArrayList<>();
        if (keysNanos > 0) all.add(new OfKeys(member, calls, offload, keysNanos));
        if (compactionsNanos > 0) all.add(new OfCompactions(member, calls, compactionsNanos));
        return all;
    }

    final void ask(KeysHash own, Handler<List<PeerHash>> then) {
        poll.ask(member.membership().members(), own.revision(), await(then));
    }

    final HashVote vote(List<PeerHash> peers) {
        return new HashVote(member.membership().members(), peers);
    }

    final void raise(List<Long> blamed) {
        for (long id : blamed)
            propose(Kind.ALARM, Alarms.request(AlarmAction.ACTIVATE, AlarmType.CORRUPT, id), outcome -> {});
    }

    private static String seconds(long nanos) {
        return nanos / (double) TimeUnit.SECONDS.toNanos(1) + "s";
    }

    private static final class OfKeys extends HashMonitor {
        /** Checks in a row that find a difference but no majority, before the alarm is raised without a name. */
        private static final int UNDECIDED_MAX = 3;

        private final Offload offload;
        private final long retryNanos;
        private int undecided;

        OfKeys(LocalMember member, PeerCalls calls, Offload offload, long periodNanos) {
            super("keys-check", member, calls, periodNanos);
            this.offload = offload;
            this.retryNanos = Math.min(periodNanos, member.setup().timing().electionNanos());
            LOG.atInfo()
                    .addKeyValue("local-member-id", Member.hex(member.id()))
                    .addKeyValue("interval", seconds(periodNanos))
                    .log("enabled corruption checking");
        }

        @Override
        protected void round() {
            if (leads()) hash(first -> ask(first, peers -> hashAgain(first, peers)));
        }

        private void hash(Handler<KeysHash> then) {
            Consumer<KeysHash> hashed = await(then);
            offload.run(() -> hashed.accept(KeysHash.of(member.database().hash(0))));
        }

        /** Catches up after the peers have answered. Only then is it certain that none may be ahead. */
        private void hashAgain(KeysHash first, List<PeerHash> peers) {
            Consumer<Runnable> next = await(Runnable::run);
            member.raft()
                    .readBarrier(
                            () -> next.accept(() -> hash(second -> judge(first, peers, second))),
                            why -> next.accept(() -> LOG.atWarn()
                                    .addKeyValue("error", why.toString())
                                    .log("failed to check hash KV")));
        }

        /** Without a majority, a peer that could not be compared just now may decide the matter in a moment. */
        private void judge(KeysHash first, List<PeerHash> peers, KeysHash second) {
            log.ofKeys(first, peers, second);
            List<Long> blamed = vote(peers).blamed(member.id(), first, second);
            if (blamed.equals(HashVerdict.UNIDENTIFIED) && ++undecided < UNDECIDED_MAX) {
                repeatIn(retryNanos);
                return;
            }
            undecided = 0;
            raise(blamed);
        }
    }

    private static final class OfCompactions extends HashMonitor {
        /** Compactions up to this revision have been verified to match on all members. */
        private long checkedRevision;

        OfCompactions(LocalMember member, PeerCalls calls, long periodNanos) {
            super("compactions-check", member, calls, periodNanos);
            member.database().store().compactionHashes().want();
        }

        @Override
        protected void round() {
            member.database().store().compactionHashes().want();
            if (!leads()) return;
            LOG.atInfo()
                    .addKeyValue("local-member-id", Member.hex(member.id()))
                    .addKeyValue("timeout", seconds(member.setup().timing().requestTimeoutNanos()))
                    .log("starting compact hash check");
            List<CompactionHashes.Stored> newestFirst =
                    member.database().store().compactionHashes().all().reversed().stream()
                            // a peer that has yet to compact reports the hash as it was before
                            .filter(stored -> stored.revision() > checkedRevision && stored.asBefore())
                            .toList();
            check(newestFirst, 0);
        }

        /** Goes back through the compactions until all members agree on one, or some differ. */
        private void check(List<CompactionHashes.Stored> newestFirst, int at) {
            if (member.membership().members().size() < 2 || at == newestFirst.size()) {
                finish(newestFirst.size());
                return;
            }
            CompactionHashes.Stored stored = newestFirst.get(at);
            KeysHash own = new KeysHash(stored.revision(), stored.hash(), stored.compactRevision(), stored.revision());
            ask(own, peers -> {
                List<Long> blamed =
                        vote(peers).judge(new HashVote.Own(member.id(), own)).blamed();
                log.ofCompaction(own, peers, blamed);
                raise(blamed);
                boolean allAgree = peers.stream().allMatch(peer -> peer.matches(own));
                if (allAgree) checkedRevision = stored.revision();
                if (allAgree || !blamed.isEmpty()) {
                    finish(at + 1);
                } else {
                    check(newestFirst, at + 1);
                }
            });
        }

        private static void finish(int checked) {
            LOG.atInfo().addKeyValue("number-of-hashes-checked", checked).log("finished compaction hash check");
        }
    }
}

package io.binnacle.member.safety.standby;

import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.safety.hashes.HashPoll;
import io.binnacle.member.safety.hashes.KeysHash;
import io.binnacle.member.state.commands.Member;
import io.binnacle.mvcc.HashAnswer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a standby whose voters were rolled back. They then use terms and indexes again, so Raft takes the entries that
 * were undone for the leader's own. Only the keys can tell.
 *
 * <ol>
 *   <li>A leader that does not know the standby yet puts the revisions up to then in doubt, and so does a start. The
 *       standby is not current meanwhile.
 *   <li>It asks the leader for the hash of its newest revision, catches up, and hashes that revision too.
 *   <li>The doubt ends if they agree, and that revision is not below those in doubt. If they cannot be compared, it
 *       asks again, less and less often, since each answer costs a pass over the store.
 *   <li>If they differ, the leader may be damaged, so it asks the other voters. Unless one agrees, it stops.
 * </ol>
 */
public final class RollbackWatch extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /** Voters cannot be rolled back while this lasts. */
    private record Contact(long leader, long term, long strangers) {}

    private final Freshness freshness;
    private final PeerCalls calls;
    private final Offload offload;
    private final Consumer<String> stop;

    private @Nullable Contact contact;
    /** The last revision in doubt; 0 for none. */
    private long doubted;

    private long pauseNanos = PERIOD_NANOS;
    private volatile boolean closed;

    /** {@code stop} takes the verdict, and throws what ends the member. */
    public RollbackWatch(
            LocalMember member, Freshness freshness, PeerCalls calls, Offload offload, Consumer<String> stop) {
        super("rollback-watch", member, PERIOD_NANOS);
        this.freshness = freshness;
        this.calls = calls;
        this.offload = offload;
        this.stop = stop;
    }

    @Override
    protected void turn() {
        Leadership leadership = member.raft().leadership();
        Contact now = new Contact(
                leadership.leader(),
                leadership.term(),
                member.gate().acquaintance().strangers());
        if (!now.equals(contact)) {
            contact = now;
            long revision = member.published().kv().revision();
            doubted = revision > 1 ? revision : 0; // the first revision has no keys
            pauseNanos = PERIOD_NANOS;
            repeatIn(0);
        }
        freshness.doubt(doubted > 0 && member.isStandby());
    }

    @Override
    protected boolean isNeeded() {
        return doubted > 0
                && member.isStandby()
                && member.health().isReady()
                && !member.health().state().isDamaged()
                && member.gate().isOpen();
    }

    @Override
    protected void round() {
        Member leader = member.membership().member(member.raft().leadership().leader());
        if (leader != null) afterRead(new Comparison(leader)::begin);
    }

    @Override
    public void onClose() {
        closed = true;
    }

    /** One round. It is void once the contact has changed. */
    private final class Comparison {
        private final @Nullable Contact began = contact;
        private final Queue<Member> voters = new ArrayDeque<>();
        /** The revision at which the leader has other keys; 0 unless it has. */
        private long differing;

        Comparison(Member leader) {
            voters.add(leader);
            voters.addAll(member.membership().otherVoters(leader.id()));
        }

        private boolean isVoid() {
            return began == null || !began.equals(contact);
        }

        void begin() {
            if (isVoid()) return;
            repeatIn(pauseNanos);
            pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
            ask(voters.remove());
        }

        private void ask(Member voter) {
            HashPoll.audit(member, calls, member.database().backend().sizeBytes(), 0)
                    .ask(List.of(voter), 0, await(answers -> {
                        KeysHash theirs =
                                answers.isEmpty() ? null : answers.getFirst().keys();
                        if (theirs == null) {
                            next();
                        } else {
                            afterRead(() -> hashOwn(theirs));
                        }
                    }));
        }

        private void hashOwn(KeysHash theirs) {
            long revision = theirs.revision() == 0 ? theirs.current() : theirs.revision(); // 0 from etcd
            var own = member.published().kv();
            if (own.revision() < revision || Math.max(0, own.compactRevision()) < theirs.compacted()) {
                differs(revision); // it has applied every entry that the voter had
                return;
            }
            Consumer<@Nullable HashAnswer> hashed = RollbackWatch.this.<@Nullable HashAnswer>await(answer -> {
                if (!(answer instanceof HashAnswer.Hash hash)
                        || hash.hashRevision() != revision
                        || hash.compactRevision() != theirs.compacted()) {
                    next();
                } else if (hash.hash() != theirs.hash()) {
                    differs(revision);
                } else {
                    agrees(revision);
                }
            });
            offload.run(() -> hashed.accept(member.database().rehash(revision, () -> !closed)));
        }

        private void agrees(long revision) {
            if (!member.gate().acquaintance().isKnown()) return; // its successor could not be told from it yet
            if (isVoid() || revision < doubted) {
                next();
                return;
            }
            doubted = 0;
            LOG.atInfo().addKeyValue("revision", revision).log("this standby has the voters' keys");
        }

        private void differs(long revision) {
            if (differing == 0) differing = revision;
            next();
        }

        private void next() {
            if (isVoid()) return;
            if (differing == 0) {
                LOG.atWarn()
                        .addKeyValue("revision", doubted)
                        .log("this standby could not compare its keys with the leader's; if this lasts, the voters"
                                + " may have been rolled back");
            } else if (!voters.isEmpty()) {
                ask(voters.remove());
            } else {
                stop.accept("this standby has other keys than the voters at revision " + differing
                        + ". Either they were rolled back, and it holds writes that they have lost, or one side is"
                        + " damaged. " + Remedy.replace(member.id(), member.setup()));
            }
        }
    }
}

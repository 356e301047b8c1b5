package io.binnacle.member.safety.hashes;

import io.binnacle.io.DataPart;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.startup.RepairingStart;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.commands.Member;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a restarting member's keys with those of its peers before its agents run and before it serves clients
 * (feature InitialCorruptCheck). Blocks the startup thread.
 */
public final class InitialHashCheck {

    private static final Logger LOG = LoggerFactory.getLogger(InitialHashCheck.class);

    private InitialHashCheck() {}

    /**
     * Runs the check. A refusal is stored, since a compaction soon leaves nothing to compare. It stands until a
     * majority confirms this member's keys.
     *
     * @param before the stored refusal, or empty; it stands if the peers' answers decide nothing
     * @param store takes what replaces it
     * @throws StartError if a peer's keys differ and no majority has this member's, now or at an earlier start
     */
    public static void run(LocalMember member, PeerCalls calls, String before, Consumer<String> store)
            throws StartError, InterruptedException {
        String damage = damage(member, calls, before);
        if (!damage.equals(before)) store.accept(damage);
        if (!damage.isEmpty()) {
            String repair = RepairingStart.repairs(member.setup())
                    ? "Started again, it fetches a database that the majority confirms, if there is one. "
                    : "";
            String why = damage + ". " + repair + Remedy.replace(member.id(), member.setup())
                    + ". If its keys are known to be right, run: "
                    + DataPart.GUARD.command(member.setup().storage().dataDir());
            LOG.atError().addKeyValue("error", why).log("checkInitialHashKV failed");
            throw new StartError(why);
        }
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .log("initial corruption checking passed; no corruption");
    }

    /** Why this member's keys count as damaged; empty if they do not. */
    private static String damage(LocalMember member, PeerCalls calls, String before) throws InterruptedException {
        String id = Member.hex(member.id());
        long limitNanos = member.setup().timing().requestTimeoutNanos();
        LOG.atInfo()
                .addKeyValue("local-member-id", id)
                .addKeyValue("timeout", limitNanos / (double) TimeUnit.SECONDS.toNanos(1) + "s")
                .log("starting initial corruption check");
        KeysHash own = KeysHash.of(member.database().hash(0));
        BlockingQueue<List<PeerHash>> answers = new ArrayBlockingQueue<>(1);
        List<Member> members = member.membership().members();
        HashPoll.plain(member, calls).ask(members, own.revision(), answers::add);
        List<PeerHash> peers = answers.poll(2 * limitNanos, TimeUnit.NANOSECONDS);
        if (peers == null) peers = List.of(); // unresponsive members do not prevent startup
        new HashCheckLog(member.id()).atStart(own, peers);
        HashVerdict verdict = new HashVote(members, peers).judge(new HashVote.Own(member.id(), own));
        if (verdict.kind() == HashVerdict.Kind.UNCLEAR) return before;
        return verdict.isSound() ? "" : id + " found data inconsistency with peers at revision " + own.revision();
    }
}

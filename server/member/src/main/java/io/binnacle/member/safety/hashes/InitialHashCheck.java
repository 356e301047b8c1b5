package io.binnacle.member.safety.hashes;

import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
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
     * Returns why this member's keys count as damaged, or an empty text if they do not.
     *
     * @param before the result of the last check, which stands if the peers' answers decide nothing
     */
    public static String damage(LocalMember member, PeerCalls calls, String before) throws InterruptedException {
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

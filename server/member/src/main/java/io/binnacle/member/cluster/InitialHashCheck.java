package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.HashComparison.Verdict;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.LocalMember;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
    public static String damage(LocalMember member, OtherMembers others, String before) throws InterruptedException {
        String id = Member.hex(member.id());
        long limitNanos = member.setup().timing().requestTimeoutNanos();
        LOG.atInfo()
                .addKeyValue("local-member-id", id)
                .addKeyValue("timeout", limitNanos / (double) TimeUnit.SECONDS.toNanos(1) + "s")
                .log("starting initial corruption check");
        KeysHash own = HashMonitor.ownHash(member);
        CompletableFuture<List<PeerHash>> answers = new CompletableFuture<>();
        new HashSurvey(member, others).ask(own.revision(), answers::complete);
        return switch (HashComparison.of(member).atStart(own, await(answers, 2 * limitNanos))) {
            case Verdict.Unclear() -> before;
            case Verdict.Damaged damaged
            when damaged.equals(Verdict.Damaged.UNIDENTIFIED)
                    || damaged.members().contains(member.id()) ->
                id + " found data inconsistency with peers at revision " + own.revision();
            case Verdict.Consistent unused -> "";
            case Verdict.Damaged unused -> "";
        };
    }

    /** Unresponsive members do not prevent startup. */
    private static List<PeerHash> await(CompletableFuture<List<PeerHash>> answers, long limitNanos)
            throws InterruptedException {
        try {
            return answers.get(limitNanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            return List.of();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("collecting the responses failed unexpectedly", impossible);
        }
    }
}

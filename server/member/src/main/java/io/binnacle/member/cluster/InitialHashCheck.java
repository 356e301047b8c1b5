package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.HashComparison.Verdict;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.guard.GuardFile;
import io.binnacle.member.start.Remedy;
import io.binnacle.member.start.RepairingStart;
import io.binnacle.member.start.StartError;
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
     * Runs the check. A refusal is stored, since a compaction soon leaves nothing to compare. It stands until a
     * majority confirms this member's keys.
     *
     * @throws StartError if a peer's keys differ and no majority has this member's, now or at an earlier start
     */
    public static void run(LocalMember member, OtherMembers others, GuardFile file)
            throws StartError, InterruptedException {
        String id = Member.hex(member.id());
        long limitNanos = member.setup().timing().requestTimeoutNanos();
        LOG.atInfo()
                .addKeyValue("local-member-id", id)
                .addKeyValue("timeout", limitNanos / (double) TimeUnit.SECONDS.toNanos(1) + "s")
                .log("starting initial corruption check");
        KeysHash own = HashMonitor.ownHash(member);
        CompletableFuture<List<PeerHash>> answers = new CompletableFuture<>();
        new HashSurvey(member, others).ask(own.revision(), answers::complete);
        switch (HashComparison.of(member).atStart(own, await(answers, 2 * limitNanos))) {
            case Verdict.Unclear() -> {}
            case Verdict.Damaged damaged
            when damaged.equals(Verdict.Damaged.UNIDENTIFIED)
                    || damaged.members().contains(member.id()) ->
                file.damage(id + " found data inconsistency with peers at revision " + own.revision());
            case Verdict.Consistent unused -> file.damage("");
            case Verdict.Damaged unused -> file.damage("");
        }
        if (!file.damage().isEmpty()) {
            String repair = RepairingStart.repairs(member.setup())
                    ? "Started again, it fetches a database that the majority confirms, if there is one. "
                    : "";
            String why = file.damage() + ". " + repair + Remedy.replace(member.id(), member.setup())
                    + ". If its keys are known to be right, delete " + file.path();
            LOG.atError().addKeyValue("error", why).log("checkInitialHashKV failed");
            throw new StartError(why);
        }
        LOG.atInfo().addKeyValue("local-member-id", id).log("initial corruption checking passed; no corruption");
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

package io.binnacle.member.safety.guard;

import io.binnacle.io.DataPart;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.startup.RepairingStart;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.hashes.InitialHashCheck;
import io.binnacle.member.state.commands.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses the start of a member that has failed the {@link InitialHashCheck}. Blocks the startup thread. */
public final class DamageGuard {

    private static final Logger LOG = LoggerFactory.getLogger(DamageGuard.class);

    private DamageGuard() {}

    /**
     * Runs the check. A refusal is stored, since a compaction soon leaves nothing to compare. It stands until a
     * majority confirms this member's keys.
     *
     * @throws StartError if a peer's keys differ and no majority has this member's, now or at an earlier start
     */
    public static void check(LocalMember member, PeerCalls calls, GuardFile file)
            throws StartError, InterruptedException {
        String damage = InitialHashCheck.damage(member, calls, file.damage());
        if (!damage.equals(file.damage())) file.damage(damage);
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
}

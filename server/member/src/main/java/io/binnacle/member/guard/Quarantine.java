package io.binnacle.member.guard;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.consensus.LocalMember;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back a member that runs on a copy of its directory. The copy may be current or old, and a peer that lagged
 * cannot tell which. So the member is silent until the others show a quorum without it, whose leader has every
 * committed entry. It then follows, and votes once it has caught up. Confined to the core thread.
 */
final class Quarantine {

    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
    private static final long REMINDER_NANOS = 10_000_000_000L;

    private enum Stage {
        SILENT,
        FOLLOWING,
        OVER
    }

    private final LocalMember member;
    private final GuardFile file;
    private final Questions questions;
    private final Witnesses witnesses;
    private final Set<Long> asked = new HashSet<>();
    private Stage stage;
    private long remindNanos;

    Quarantine(LocalMember member, GuardFile file, Questions questions, Witnesses witnesses) {
        this.member = member;
        this.file = file;
        this.questions = questions;
        this.witnesses = witnesses;
        this.stage = file.isCopy() ? Stage.SILENT : Stage.OVER;
        this.remindNanos = member.clock().nanoTime() + member.setup().timing().electionNanos();
    }

    boolean admitsMessages() {
        return stage != Stage.SILENT;
    }

    boolean isOver() {
        return stage == Stage.OVER;
    }

    /** Asks the peers again, and says from time to time what the member waits for. */
    void look() {
        if (stage == Stage.OVER) return;
        if (copiesAreNeeded()) {
            enter(Stage.OVER, "no quorum is left without copies of data directories; taking part on this one");
            return;
        }
        if (stage == Stage.SILENT) askForQuorum();
        if (member.clock().nanoTime() - remindNanos < 0) return;
        remindNanos = member.clock().nanoTime() + REMINDER_NANOS;
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue(
                        "remedy",
                        "start the other members. If they are lost, and the copy was made after this member last ran,"
                                + " delete " + file.path() + " and start it again")
                .log("the data directory is a copy and may be out of date; not voting until the other members have a"
                        + " leader without this one");
    }

    /** If the other voters are too few for a quorum, waiting cannot help: the operator has moved the cluster. */
    private boolean copiesAreNeeded() {
        Membership.State cluster = member.membership();
        long originals = cluster.members().stream()
                .filter(each -> !each.learner() && each.id() != member.id() && !witnesses.isCopy(each.id()))
                .count();
        return originals <= cluster.voters() / 2;
    }

    private void askForQuorum() {
        witnesses.urls().forEach((id, urls) -> {
            if (urls.isEmpty() || !asked.add(id)) return;
            questions.hasQuorum(urls, has -> {
                asked.remove(id);
                if (stage != Stage.SILENT || has == null || !has) return;
                enter(Stage.FOLLOWING, "the data directory is a copy; catching up with the leader before voting");
            });
        });
    }

    private void enter(Stage next, String why) {
        stage = next;
        LOG.atInfo().addKeyValue("local-member-id", Member.hex(member.id())).log(why);
        member.consensus().admission().reconsider();
    }
}

package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.bolt.BoltException;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.health.DamagedPage;
import java.util.concurrent.TimeUnit;

/**
 * Acts on a damaged page that has not stopped the member yet, such as one that the scrub has found. A member with peers
 * fails, which begins its repair. A sole member would not start again, so it serves on, and says so once a minute.
 */
final class DamageWatch extends Duty {

    private final Offload offload;

    DamageWatch(LocalMember member, Offload offload) {
        super("damage-watch", member, TimeUnit.MINUTES.toNanos(1));
        this.offload = offload;
        repeatIn(0);
    }

    /** Only a voter gives its database, so a standby or a learner is no help. */
    static boolean isAlone(LocalMember member) {
        return member.membership().isLastVoter(member.id());
    }

    @Override
    protected boolean isNeeded() {
        return member.database().backend().damage() != null;
    }

    @Override
    protected void round() {
        BoltException damage = member.database().backend().damage();
        if (damage == null) return;
        if (isAlone(member)) {
            DamagedPage.logRefusal(damage);
        } else {
            offload.run(
                    () -> { // not on the core, which a leader still needs to hand over
                        throw damage;
                    });
        }
    }
}

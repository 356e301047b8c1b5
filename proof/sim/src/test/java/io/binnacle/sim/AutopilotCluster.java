package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.member.state.commands.Member;
import io.binnacle.sim.world.Host;
import java.util.List;

/** A scripted cluster in mode {@code full}, which holds one key and whose first host leads. */
final class AutopilotCluster {

    static final long PATIENCE_NANOS = 20 * SECOND;
    static final AutopilotSettings FULL = new AutopilotSettings(Mode.FULL, PATIENCE_NANOS);
    static final AutopilotSettings OFF = new AutopilotSettings(Mode.OFF, SECOND);

    final Script script;

    AutopilotCluster(int members) {
        script = new Script(Seed.value(), members, 10_000, host -> host.autopilot = FULL);
        script.put(script.host(1), "k", "kept");
        script.lead(script.host(1));
        script.run(SECOND);
    }

    /** The members, as the leader lists them. */
    List<Member> members() {
        return script.members(script.leader());
    }

    List<Long> ids() {
        return members().stream().map(Member::id).toList();
    }

    /** A new machine among the script's hosts, with no process. */
    Host newHost() {
        Host host = script.newHost();
        host.autopilot = FULL;
        return host;
    }

    /** An operator adds a learner, and does not start it. */
    long addLearner(Host host) {
        script.run(6 * SECOND); // members must have been connected for five seconds
        return script.api.addMember(script.leader(), host.number(), true);
    }

    /** Returns the id that the host's member had. */
    long wipe(Host host) {
        long id = script.id(host);
        script.wipe(host);
        return id;
    }

    /** Waits until the host votes in place of this id, and has the key. */
    void awaitInPlaceOf(Host host, long old) {
        script.until("host " + host.number() + " votes", host::votes);
        assertThat(ids()).contains(script.id(host)).doesNotContain(old);
        assertThat(script.api.value(host, "k")).isEqualTo("kept");
    }

    /** Asserts that the membership stays the same for twice as long as the autopilot waits before it acts. */
    void assertNothingChanges() {
        List<Member> before = members();
        script.run(2 * PATIENCE_NANOS);
        assertThat(members()).as("the members").isEqualTo(before);
    }
}

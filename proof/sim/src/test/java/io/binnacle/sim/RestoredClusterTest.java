package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.SimDisk;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What members say and do while an operator restores them one by one, beside those that are still old. */
class RestoredClusterTest {
    private final Script script = new AutopilotCluster(3).script;
    private final List<Backup> saved = new ArrayList<>();

    /** A cluster in mode full that has gone through some terms and writes since its snapshot. */
    RestoredClusterTest() {
        Host leader = script.leader();
        script.puts(leader, "before", 3);
        Backup.save(script.world, leader, script.link(2, leader), saved::add, () -> {});
        script.until("a snapshot is saved", () -> !saved.isEmpty());
        script.hosts.forEach(script::lead);
        script.puts(script.leader(), "accident", 40);
        script.run(5 * SECOND);
        script.forkHistory();
    }

    @Test
    void anOldMemberWithALaterTermNeitherStopsNorUndoesARestore() {
        Host old = script.hosts.getLast();
        script.hosts.forEach(host -> host.kill(false));
        for (Host host : script.hosts.subList(0, 2)) restore(host);
        script.put(script.leader(), "since", "v");

        script.puts(script.leader(), "longer than the old log", 100);
        script.start(old);
        script.run(20 * SECOND);
        Host restarted = script.leader();
        script.restart(restarted, true);
        script.run(20 * SECOND);

        assertThat(script.deaths).isEmpty();
        assertThat(script.member(old).health().waitsFor()).contains("this member still has the data from before");
        restore(old);
        script.converged();
        assertThat(script.get(old, "since").getCount()).isOne();
        assertThat(script.get(old, "accident").getCount()).isZero();
    }

    @Test
    void aRollbackLongAfterARestoreIsNotTakenForAnother() {
        restore(script.host(1));
        script.run(10 * SECOND);
        assertThat(script.host(1).waitsFor()).contains("Restore that member too");
        for (Host host : script.others(script.host(1))) restore(host);
        script.converged();
        Host victim = script.follower();
        SimDisk image = victim.image();
        script.puts(script.leader(), "since", 5);
        script.run(5 * SECOND);
        script.hosts.forEach(host -> host.kill(false));
        victim.replaceDisk(image);

        script.hosts.forEach(script::start);

        script.converged();
        assertThat(script.get(victim, "since").getKvs(0).getVersion()).isEqualTo(5);
    }

    private void restore(Host host) {
        script.wipe(host);
        host.raisesAlarms(false); // as by default: etcd's checks would stop all writes on an old member's hash
        saved.getFirst().restore(host.disk(), "m" + host.number(), Script.naming(script.hosts), script.token, 1);
        script.start(host);
    }
}

package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.rangeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A scripted cluster with some keys in its databases, and the means to damage them. Members compare every 5 s. */
final class DamagedCluster {

    static final String VALUE = "x".repeat(500);
    static final int KEYS = 20;
    static final Path FETCHED = Path.of("/d/data/member/snap/db.fetched");
    static final Path KEPT = Path.of("/d/data/member/snap/db.damaged");

    /** Prepares a host that repairs itself, with etcd's hash checks off, as they are by default. */
    static final Consumer<Host> REPAIRING = host -> {
        host.autopilot = new AutopilotSettings(Mode.SELF, Script.SECOND);
        host.raisesAlarms(false);
    };

    final Script script;

    DamagedCluster(long seed, int members, long snapshotCount) {
        this(seed, members, snapshotCount, host -> {});
    }

    DamagedCluster(long seed, int members, long snapshotCount, Consumer<Host> more) {
        script = new Script(seed, members, snapshotCount, REPAIRING.andThen(more));
        for (int key = 0; key < KEYS; key++) script.put(script.leader(), "k" + key, VALUE);
        script.run(Script.SECOND); // the files have them
    }

    void flipValues(Host host, int bit) {
        script.damaged.add(host);
        DatabaseDamage.value(host, Host.DATABASE, VALUE, bit);
    }

    void breakPage(Host host) {
        script.damaged.add(host);
        SplittableRandom random = script.world.stream("rot");
        script.until("a page is hit", () -> DatabaseDamage.page(host, random));
    }

    /** Whether the host has put its damaged database aside for another. */
    static boolean isReplaced(Host host) {
        return exists(host, KEPT);
    }

    static boolean isFenced(Host host) {
        Life life = host.life();
        return life != null && life.member().health().state().isDamaged();
    }

    /** Damages a host and waits for its fence. Each fetch fails for lack of space until the disk's faults are reset. */
    void fence(Host host) {
        host.disk().faults(operation -> operation.path().equals(FETCHED) ? new DiskFault.NoSpace() : null);
        flipValues(host, 0);
        script.until("host " + host.number() + " is fenced", () -> isFenced(host));
    }

    /** Waits until the host serves on another database, and checks its keys. */
    void awaitRepair(Host host) {
        script.until(
                "host " + host.number() + " is repaired on seed " + script.world.seed(),
                () -> isReplaced(host) && script.isReady(host) && !isFenced(host));
        assertKeys(host);
        script.converged();
    }

    void assertKeys(Host host) {
        assertThat(script.api.range(host, rangeOf("k", "l")).getKvsList())
                .as("the keys of host %d", host.number())
                .hasSize(KEYS)
                .allMatch(pair -> pair.getValue().toStringUtf8().equals(VALUE));
    }

    void assertRefuses(Host host) {
        RangeRequest one = rangeOf("k0", "").setSerializable(true).build();
        assertThat(script.ask(host, Rpc.range(), one))
                .as("the answer of a damaged member")
                .isNotInstanceOf(Answer.Answered.class);
    }

    void assertUntouched(List<Host> hosts) {
        for (Host host : hosts) {
            assertThat(isReplaced(host)
                            || isFenced(host)
                            || script.core.actions(host).contains("fence"))
                    .as("host %d was touched on seed %d", host.number(), script.world.seed())
                    .isFalse();
        }
    }

    static boolean exists(Host host, Path file) {
        try {
            return host.disk().exists(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.status.AutopilotStatus.Taken;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.fault.Rot;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** A scripted cluster with some keys in its databases, and the means to damage them. Members compare every 5 s. */
final class Rotten {

    static final String VALUE = "x".repeat(500);
    static final int KEYS = 20;
    static final Path FETCHED = Path.of("/d/data/member/snap/db.fetched");
    static final Path KEPT = Path.of("/d/data/member/snap/db.damaged");

    final Script script;

    /** Without etcd's checks, as by default. */
    Rotten(long seed, int members, long snapshotCount) throws IOException {
        this(seed, members, snapshotCount, host -> {});
    }

    Rotten(long seed, int members, long snapshotCount, Script.Preparation more) throws IOException {
        script = new Script(seed, members, snapshotCount, Bounds.WIDE, host -> {
            host.autopilot(new AutopilotSettings(Mode.SELF, Script.SECOND));
            host.raisesAlarms(false);
            more.prepare(host);
        });
        for (int key = 0; key < KEYS; key++) script.put(script.leader(), "k" + key, VALUE);
        script.run(Script.SECOND); // the files have them
    }

    void flipValues(Host host, int bit) {
        script.damaged.add(host);
        Rot.value(host, Rot.DATABASE, VALUE, bit);
    }

    void breakPage(Host host) {
        script.damaged.add(host);
        SplittableRandom random = script.world.stream("rot");
        script.until("a page is hit", () -> Rot.page(host, random));
    }

    /** No fetch succeeds until the host's disk gets other faults. */
    static void blockFetches(Host host) {
        host.disk().faults(operation -> operation.path().equals(FETCHED) ? new DiskFault.NoSpace() : null);
    }

    List<Host> others(Host host) {
        return script.hosts.stream().filter(each -> each != host).toList();
    }

    static boolean isFenced(Host host) {
        Life life = host.life();
        return life != null && life.member().health().state().isDamaged();
    }

    void awaitFence(Host host) {
        script.until("host " + host.number() + " is fenced", () -> isFenced(host));
    }

    /** Waits until the host serves on another database, and checks its keys. */
    void awaitRepair(Host host) {
        script.until(
                "host " + host.number() + " is repaired on seed " + script.world.seed(),
                () -> exists(host, KEPT) && script.member(host).health().isReady() && !isFenced(host));
        assertKeys(host);
        script.converged();
    }

    void assertKeys(Host host) {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(Script.utf8("k"))
                .setRangeEnd(Script.utf8("l"))
                .build();
        assertThat(script.must(host, "KV/Range", all, RangeResponse.parser()).getKvsList())
                .as("the keys of host %d", host.number())
                .hasSize(KEYS)
                .allMatch(pair -> pair.getValue().toStringUtf8().equals(VALUE));
    }

    void assertRefuses(Host host) {
        RangeRequest one = RangeRequest.newBuilder()
                .setKey(Script.utf8("k0"))
                .setSerializable(true)
                .build();
        assertThat(script.ask(host, "KV/Range", one, RangeResponse.parser()))
                .as("the answer of a damaged member")
                .isNotInstanceOf(Rpc.Answered.class);
    }

    void assertUntouched(List<Host> hosts) {
        for (Host host : hosts) {
            assertThat(exists(host, KEPT) || isFenced(host) || actions(host).contains("fence"))
                    .as("host %d was touched on seed %d", host.number(), script.world.seed())
                    .isFalse();
        }
    }

    List<String> actions(Host host) {
        return script.member(host).autopilot().recent().stream()
                .map(Taken::action)
                .toList();
    }

    static boolean exists(Host host, Path file) {
        try {
            return host.disk().exists(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

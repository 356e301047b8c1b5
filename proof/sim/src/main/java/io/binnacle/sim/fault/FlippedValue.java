package io.binnacle.sim.fault;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Check;
import io.binnacle.base.json.Json;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.client.Workload;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A bit flips in a value in one member's memory, and reaches its database with a matching checksum. A member serves
 * such a value until it is found, so the key is one that no client reads, unlike those that {@link FaultKind#ROT} hits.
 * The victim must repair itself, or be named by an alarm if the autopilot is off. No sound member may be fenced or
 * named.
 *
 * <p>A member that gets a snapshot meanwhile may share the damage, so it has no say. Then there may be no majority, and
 * nothing is repaired on a guess. An alarm that names nobody is left to a person too. Wherever the damage or an alarm
 * stays, an operator restores a backup.
 */
final class FlippedValue {

    private static final String NAME = "repair";
    private static final long SECOND = 1_000_000_000L;
    /** How long the members have to mend it, once the other faults have ended. */
    private static final long REPAIR_NANOS = 30 * SECOND;
    /** A snapshot with the damage, or an alarm, may still be on its way. So all must be sound this often in a row. */
    private static final int SOUND_ROUNDS = 3;

    private final Disaster disaster;
    private final World world;
    private final Cluster cluster;
    private final Host victim;
    private final Backup backup;
    /** The victim, and those who may have received its damage. */
    private final Set<Host> suspects = new HashSet<>();

    private PutRequest canary = PutRequest.getDefaultInstance();
    private long faultsEndedNanos;
    private int snapshotsBefore;
    private boolean over;

    FlippedValue(Disaster disaster, Host victim, Backup backup) {
        this.disaster = disaster;
        this.world = disaster.world();
        this.cluster = disaster.cluster();
        this.victim = victim;
        this.backup = backup;
    }

    /** Each attempt has its own key, since an earlier put may still take effect. */
    void begin() {
        ByteString key = ByteString.copyFromUtf8("!canary-" + world.now() + "-" + "x".repeat(40));
        canary = PutRequest.newBuilder().setKey(key).setValue(key.concat(key)).build();
        Workload workload = cluster.workload();
        workload.put(canary, revision -> {
            Runnable next = revision == 0 ? this::begin : this::flip;
            world.await(() -> workload.knownRevision() >= revision && victim.votes(), () -> world.after(SECOND, next));
        });
    }

    private void flip() {
        world.note("a value flips on host " + victim.number());
        world.corrupt();
        suspects.add(victim);
        snapshotsBefore = cluster.net.snapshots();
        DatabaseDamage.value(victim, Host.DATABASE, canary.getValue().toStringUtf8(), 0);
        watch();
        inspect(0);
    }

    /** Looks often enough to see a member that has received a snapshot, before a majority confirms it. */
    private void watch() {
        if (over) return;
        if (!disaster.faults().isOver() || faultsEndedNanos == 0) faultsEndedNanos = world.now();
        for (Host host : cluster.hosts()) {
            Life life = host.life();
            if (life == null) continue;
            boolean unrecorded = !host.repairs() && cluster.net.snapshots() > snapshotsBefore;
            if (unrecorded || life.member().database().origin().isSecondHand()) suspects.add(host);
            boolean blamed = life.member().health().state().isDamaged() || isNamed(life);
            if (blamed && !suspects.contains(host) && suspects.size() == 1) {
                throw new Violation(NAME, "host " + host.number() + " is blamed for host " + victim.number());
            }
        }
        world.after(SECOND / 10, this::watch);
    }

    private static boolean isNamed(Life life) {
        return life.member().published().alarms().blames(life.member().id());
    }

    /** Reads the value from one host after another. {@code sound} counts the right answers in a row. */
    private void inspect(int sound) {
        List<Host> hosts = cluster.hosts();
        if (sound >= SOUND_ROUNDS * hosts.size() && disaster.faults().isOver()) {
            over = true;
            disaster.done().run();
        } else if (sound == 0 && world.now() - faultsEndedNanos > REPAIR_NANOS) {
            giveUp();
        } else {
            Host host = hosts.get(sound % hosts.size());
            var read = RangeRequest.newBuilder().setKey(canary.getKey()).setSerializable(true);
            Consumer<Boolean> then = right -> world.after(SECOND / 2, () -> inspect(right ? sound + 1 : 0));
            Consumer<RangeResponse> found = answer -> then.accept(isSound(host, answer));
            cluster.ask(host, Rpc.range(), read.build(), found, _ -> then.accept(false));
        }
    }

    private boolean isSound(Host host, RangeResponse answer) {
        return host.life() != null
                && !host.member().published().alarms().corrupt()
                && answer.getKvsCount() == 1
                && answer.getKvs(0).getValue().equals(canary.getValue());
    }

    private void giveUp() {
        over = true;
        Json guard = AmnesiaFault.guardFile(victim.image());
        boolean owesRepair =
                victim.repairs() && guard != null && guard.get("agreed").isTrue();
        boolean owesAlarm = !victim.repairs() && victim.checksKeys && !isNamed(Check.present(victim.life()));
        boolean undecided = victim.member().published().alarms().blames(0);
        if (suspects.size() == 1 && !undecided && (owesRepair || owesAlarm)) {
            throw new Violation(NAME, "host " + victim.number() + " is not " + (owesRepair ? "repaired" : "named"));
        }
        disaster.restore(backup);
    }
}

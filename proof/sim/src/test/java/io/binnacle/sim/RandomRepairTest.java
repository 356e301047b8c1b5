package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * A value or a page of any member goes bad, amid writes, compactions, crashes, power cuts, slow disks and partitions.
 * A flipped value is served until it is found, so it cannot be a fault of a whole simulation.
 *
 * <p>In every run, no acknowledged write is lost and no sound member is touched. The victim must also replace its
 * database, with two exceptions:
 *
 * <ul>
 *   <li>A leader's snapshot, or a power cut that undoes a commit, can remove the damage first. Nothing is left to
 *       repair then, and the victim must have the right keys in a sound file.
 *   <li>A member that gets a snapshot before the repair may share a flipped value, so it has no say. Then there may be
 *       no majority, and no database is replaced on a guess.
 * </ul>
 */
class RandomRepairTest {

    private static final int SEEDS = 12;
    private static final int STEPS = 120;

    @Test
    void theDamagedMemberIsRepairedNoOtherIsTouchedAndNoWriteIsLost() throws IOException {
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(SEEDS); seed++) new Run(seed).play();
    }

    private static final class Run {
        final SplittableRandom random;
        final DamagedCluster cluster;
        final Script script;
        final Host victim;
        /** Whether a value is flipped, not a page. */
        final boolean value;
        /** The other members, except those that may have received the damage. */
        final List<Host> sound;

        boolean mayBeOverwritten;
        final List<String> acknowledged = new ArrayList<>();

        Run(long seed) throws IOException {
            random = new SplittableRandom(seed);
            long snapshotCount = random.nextBoolean() ? 10_000 : random.nextInt(5, 40);
            cluster = new DamagedCluster(seed, random.nextInt(3, 6), snapshotCount);
            script = cluster.script;
            victim = random.nextBoolean() ? script.leader() : script.follower();
            value = random.nextBoolean();
            sound = new ArrayList<>(script.others(victim));
        }

        void play() {
            if (value) {
                script.damaged.addAll(script.hosts); // its snapshot may pass the damage on
                cluster.flipValues(victim, 0);
            } else {
                victim.kill(false);
                cluster.breakPage(victim);
            }
            for (int step = 0; step < STEPS; step++) {
                write("w" + step);
                if (random.nextInt(8) == 0) disturb(any());
                script.run(random.nextLong(SECOND / 4));
                judge();
                Host host = any();
                if (host.life() == null) script.start(host);
            }
            heal();
            if (sound.equals(script.others(victim))) awaitCure();
            cluster.assertUntouched(sound);
            for (Host host : script.hosts) {
                if (!DamagedCluster.isFenced(host)) assertWrites(host);
            }
        }

        void awaitCure() {
            if (mayBeOverwritten) {
                script.until(
                        "the victim serves",
                        () -> script.member(victim).health().isReady() && !DamagedCluster.isFenced(victim));
                cluster.assertKeys(victim);
                script.converged();
            } else {
                cluster.awaitRepair(victim);
            }
            assertThat(DatabaseDamage.isWellFormed(victim))
                    .as("the file on seed %d", script.world.seed())
                    .isTrue();
        }

        void assertWrites(Host host) {
            for (String key : acknowledged) {
                assertThat(script.get(host, key).getCount())
                        .as("%s at host %d on seed %d", key, host.number(), script.world.seed())
                        .isOne();
            }
        }

        boolean isSecondHand(Host host) {
            return host.life() != null
                    && script.member(host).database().origin().isSecondHand();
        }

        Host any() {
            return script.hosts.get(random.nextInt(script.hosts.size()));
        }

        void write(String key) {
            Host through = any();
            var pending = script.api.sendPut(through, key, "", SECOND);
            script.run(SECOND / 20);
            if (!(pending.answer instanceof Rpc.Answered<PutResponse>(PutResponse response))) return;
            acknowledged.add(key);
            if (random.nextInt(20) > 0) return;
            CompactionRequest compaction = CompactionRequest.newBuilder()
                    .setRevision(response.getHeader().getRevision())
                    .build();
            script.send(through, "KV/Compact", compaction, CompactionResponse.parser(), SECOND);
        }

        void disturb(Host host) {
            int[] left = {random.nextInt(60)};
            switch (random.nextInt(6)) {
                case 0 -> kill(host, random.nextBoolean());
                case 1 -> host.pause(random.nextLong(3 * SECOND));
                case 2 -> script.isolate(host, true);
                case 3 ->
                    victim.disk()
                            .faults(operation ->
                                    operation.kind().mutates() && left[0]-- == 0 ? new DiskFault.PowerLoss() : null);
                case 4 ->
                    host.disk()
                            .faults(operation -> operation.kind() == DiskOperation.Kind.SYNC && left[0]-- > 0
                                    ? new DiskFault.Delay(SECOND / 5)
                                    : null);
                default -> script.net.heal();
            }
            script.world.after(random.nextLong(4 * SECOND), () -> script.isolate(host, false));
        }

        /** Only a power cut may end a process. */
        void judge() {
            script.deaths.forEach((host, why) -> {
                assertThat(why)
                        .as("host %d on seed %d", host.number(), script.world.seed())
                        .hasStackTraceContaining(PowerLost.class.getName());
                kill(host, true);
            });
            script.deaths.clear();
            mayBeOverwritten |= isSecondHand(victim);
            if (value && !DamagedCluster.exists(victim, DamagedCluster.KEPT)) sound.removeIf(this::isSecondHand);
            cluster.assertUntouched(
                    sound.stream().filter(host -> host.life() != null).toList());
        }

        void kill(Host host, boolean powerCut) {
            mayBeOverwritten |= powerCut && host == victim;
            host.kill(powerCut);
        }

        void heal() {
            for (Host host : script.hosts) host.disk().faults(operation -> null);
            watch(4 * SECOND);
            for (Host host : script.hosts) {
                if (host.life() == null) script.start(host);
            }
            watch(20 * SECOND);
        }

        /** Looks often enough to see a member that has received a snapshot before a majority confirms it. */
        void watch(long nanos) {
            for (long left = nanos; left > 0; left -= SECOND / 10) {
                script.run(SECOND / 10);
                judge();
            }
        }
    }
}

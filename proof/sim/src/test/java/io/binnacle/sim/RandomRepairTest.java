package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A value or a page of any member goes bad, amid writes, compactions, crashes, power cuts, slow disks and partitions.
 * A flipped value is served until it is found, so it cannot be a fault of a whole simulation.
 */
class RandomRepairTest {

    private static final int SEEDS = 12;
    private static final int STEPS = 120;

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    @Test
    void theDamagedMemberIsRepairedNoOtherIsTouchedAndNoWriteIsLost() throws IOException {
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(SEEDS); seed++) new Run(seed).play();
    }

    private static final class Run {
        final SplittableRandom random;
        final Rotten cluster;
        final Script script;
        final Host victim;
        final List<String> acknowledged = new ArrayList<>();

        Run(long seed) throws IOException {
            random = new SplittableRandom(seed);
            long snapshotCount = random.nextBoolean() ? 10_000 : random.nextInt(5, 40);
            cluster = new Rotten(seed, random.nextInt(3, 6), snapshotCount);
            script = cluster.script;
            victim = random.nextBoolean() ? script.leader() : script.follower();
        }

        void play() {
            boolean value = random.nextBoolean();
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
                if (value && isUndecidable()) return;
                Host host = any();
                if (host.life() == null) script.start(host);
            }
            heal();
            if (value && isUndecidable()) return;
            // The leader's snapshot, or a power cut that undoes a commit, may have removed the damage too.
            script.until("the victim serves", () -> script.member(victim).isReady() && !Rotten.isFenced(victim));
            cluster.assertKeys(victim);
            script.converged();
            cluster.assertUntouched(cluster.others(victim));
            for (String key : acknowledged) {
                assertThat(script.get(victim, key).getCount())
                        .as("%s on seed %d", key, script.world.seed())
                        .isOne();
            }
        }

        /** A member that gets a snapshot before the repair has no say, so there may be no majority. */
        boolean isUndecidable() {
            return !Rotten.exists(victim, Rotten.KEPT)
                    && cluster.others(victim).stream()
                            .filter(host -> host.life() != null)
                            .anyMatch(host -> script.member(host).soundness().isSecondHand());
        }

        Host any() {
            return script.hosts.get(random.nextInt(script.hosts.size()));
        }

        void write(String key) {
            Host through = any();
            PutRequest put = PutRequest.newBuilder().setKey(Script.utf8(key)).build();
            var pending = script.send(through, "KV/Put", put, PutResponse.parser(), SECOND);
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
                case 0 -> host.kill(random.nextBoolean());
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
                host.kill(true);
            });
            script.deaths.clear();
            cluster.assertUntouched(cluster.others(victim).stream()
                    .filter(host -> host.life() != null)
                    .toList());
        }

        void heal() {
            for (Host host : script.hosts) host.disk().faults(operation -> null);
            script.run(4 * SECOND);
            judge();
            for (Host host : script.hosts) {
                if (host.life() == null) script.start(host);
            }
            script.run(20 * SECOND);
            judge();
        }
    }
}

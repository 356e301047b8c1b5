package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes write, verify, prune, pin and restart on a store that fails before and after any request. A process may
 * stall at any request while the others go on. One thread makes all choices, so a seed repeats a run.
 */
class RandomArchiveTest {
    private static final Retention RETENTION =
            new Retention(Retention.Policy.limit(2), Duration.ZERO, Duration.ZERO, Duration.ofDays(7));

    @TempDir
    Path temp;

    private static final class Outage extends IOException {
        private static final long serialVersionUID = 1;
    }

    @Test
    void nothingAcknowledgedIsLostAndNothingFalseIsListed() throws IOException {
        long first = Seed.value();
        for (long seed = first; seed < first + Seed.count(2); seed++) {
            System.out.println("RandomArchiveTest: -Dtest.seed=" + seed);
            new Run(seed).run();
        }
    }

    private final class Run {
        private final Random random;
        private final History history = new History(temp);
        private final MemoryStore store = new MemoryStore();
        private final Thread chooser = Thread.currentThread();
        private final List<Archive> waiting = new ArrayList<>();
        private final List<Item> acknowledged = new ArrayList<>();
        private final List<Plan> pins = new ArrayList<>();
        private int steps;

        Run(long seed) {
            random = new Random(seed);
            history.checkpointRecords = 1 + random.nextInt(5);
            history.codec = Codec.NONE;
        }

        void run() throws IOException {
            acknowledged.add(history.begin(history.open(store), 1));
            for (int i = 0; i < 4; i++) waiting.add(start());
            while (steps < 250) {
                step();
                check();
            }
        }

        private Archive start() {
            return history.open(new HookedStore(store, event -> {
                if (!Thread.currentThread().equals(chooser)) return;
                int odds = event.startsWith("create") ? 12 : 80;
                if (!waiting.isEmpty() && random.nextInt(odds) == 0) {
                    for (int left = 1 + random.nextInt(8); left > 0; left--) step();
                }
                if (random.nextInt(2 * odds) == 0) throw new Outage();
            }));
        }

        private void step() throws IOException {
            steps++;
            Archive archive = waiting.remove(random.nextInt(waiting.size()));
            try {
                act(archive);
            } catch (Outage failed) {
                if (random.nextBoolean()) archive = start();
            }
            waiting.add(archive);
        }

        private void act(Archive archive) throws IOException {
            Tip tip = Check.present(archive.tip());
            long ahead = tip.revision() + 1 + random.nextInt(3);
            // Like the real writer, go on only in a timeline that is known to be this cluster's.
            switch (tip.clusterId() == 0 || random.nextInt(60) == 0 ? -1 : random.nextInt(14)) {
                case -1 -> acknowledge(history.tryBegin(archive, 1 + random.nextLong(ahead)));
                case 0, 1 ->
                    acknowledge(archive.putBase(
                            tip.timeline(), history.file(tip.timeline(), ahead - 1, false), Observation.NONE));
                case 2, 3, 4 -> History.pruner(archive, RETENTION).prune();
                case 5, 6 -> verify(archive, tip.timeline());
                case 7 -> archive.adopt();
                default ->
                    acknowledge(history.delta(archive, tip.timeline(), tip.revision() + 1, ahead, Observation.NONE));
            }
        }

        private void acknowledge(@Nullable Item item) {
            if (item != null) acknowledged.add(item);
        }

        private void verify(Archive archive, long timeline) throws IOException {
            Plan plan = archive.plan(new Target.Latest(), timeline);
            try {
                archive.pin(plan, Duration.ofDays(1));
                pins.add(plan);
            } catch (Unrestorable prunedFirst) {
                return;
            }
            archive.verified(plan, "");
        }

        private void check() throws IOException {
            Archive fresh = history.open(store);
            Catalog catalog = fresh.catalog();
            assertThat(catalog.problems()).isEmpty();
            for (Timeline timeline : catalog.timelines()) {
                if (timeline.origin().clusterId() != 0) {
                    history.replay(fresh, fresh.plan(new Target.Latest(), timeline.id()));
                }
            }
            List<Item> listed = catalog.items();
            for (Item item : listed) fresh.reader().check(item);
            for (Item item : acknowledged) {
                boolean replaced = listed.stream()
                        .anyMatch(base -> catalog.verdict(base) != null
                                && base.timeline() == item.timeline()
                                && base.last() >= item.last());
                if (!replaced) assertThat(listed).contains(item);
            }
            for (Plan plan : pins) history.replay(fresh, plan);
            List<Fact.Pinned> held = catalog.facts(Fact.Pinned.class);
            if (held.size() < 4) return;
            for (Fact.Pinned pin : held) fresh.append(pin.released());
            pins.clear();
        }
    }
}

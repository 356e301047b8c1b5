package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.Archive;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Codec;
import io.binnacle.base.Check;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plays drills, recoveries and their mishaps on one to three hosts of a {@link World}. Every run of a cluster that
 * comes from the store must store a backup, and {@link Rulings} judges what a plain restore returns.
 */
final class Recoveries {
    private static final long BUMP = 1_000_000_000;

    private enum Action {
        WRITE(2),
        COMPACT(1),
        WAIT(2),
        BACK_UP_BY_HAND(3),
        START_OR_STOP_SERVICE(1),
        RESTORE(4),
        RESTORE_ITSELF(3),
        TRIAL_RESTORE(1),
        RETURN(4),
        RETURN_EMPTY(1),
        STOP(1),
        ACCEPT(2),
        DROP(1);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    private final World world;
    private final Random random;
    private final List<ModelSite> hosts = new ArrayList<>();
    /** When the hosts that have a timer are next backed up. */
    private final Map<ModelSite, Instant> timers = new LinkedHashMap<>();

    private final Duration period;
    private final ModelCluster first;
    private final Rulings rulings;
    /** The clusters that have data, whether or not they run or ever ran. */
    private final Map<Long, ModelCluster> clusters = new LinkedHashMap<>();

    private final Set<Long> sources = new HashSet<>();
    private long bumps;

    Recoveries(World world) {
        this.world = world;
        world.codec = Codec.NONE; // nothing here damages an object
        random = world.random;
        period = any(List.of(Duration.ofMinutes(4), Duration.ofHours(1), Duration.ofDays(1)));
        hosts.add(world.sites.getLast());
        first = hosts.getFirst().cluster;
        clusters.put(first.id, first);
        rulings = new Rulings(world, first.id);
        for (int more = random.nextInt(3); more > 0; more--) {
            hosts.add(world.elsewhere(first));
            hosts.getLast().down = true;
        }
        for (ModelSite host : hosts) {
            host.clockError = Duration.ofHours(any(List.of(0, 0, 0, 2, -2)));
            if (random.nextBoolean()) timers.put(host, world.now().plus(period));
        }
    }

    void act(int steps) throws IOException, InterruptedException {
        List<Action> deck = new ArrayList<>();
        for (Action action : Action.values()) deck.addAll(Collections.nCopies(action.weight, action));
        world.write(hosts.getFirst());
        backUp(hosts.getFirst());
        for (int step = 0; step < steps; step++) {
            Action action = any(deck);
            ModelSite host = any(hosts);
            world.log(action + " at " + host);
            perform(action, host);
            check();
        }
        // Twice, since a cluster that takes the trunk ends another's timeline there.
        for (int round = 0; round < 2; round++) {
            for (ModelSite host : hosts) {
                if (service(host) == null) backUp(host);
            }
            if (!world.services.isEmpty()) world.scheduler.pass(Duration.ofMinutes(4));
        }
        check();
        for (ModelSite host : hosts) {
            if (!host.down) Promises.requireOwn(world, host);
        }
    }

    private void perform(Action action, ModelSite host) throws IOException, InterruptedException {
        switch (action) {
            case WRITE -> world.write(host);
            case COMPACT -> {
                world.write(host);
                host.cluster.compactRevision = host.cluster.revision();
            }
            case WAIT ->
                pass(
                        random.nextBoolean() && world.services.isEmpty()
                                ? period
                                : Duration.ofMinutes(random.nextInt(15)));
            case BACK_UP_BY_HAND -> backUp(host);
            case START_OR_STOP_SERVICE -> startOrStop(host);
            case RESTORE -> start(host, restoreByHand());
            case RESTORE_ITSELF -> restoreItself(host);
            case TRIAL_RESTORE -> restoreByHand();
            case RETURN -> {
                ModelCluster back = any(List.copyOf(clusters.values()));
                if (!runs(back.id)) start(host, back);
            }
            case RETURN_EMPTY -> returnEmpty();
            case STOP -> host.down = true;
            case ACCEPT -> {
                Timeline head = anyHead();
                rulings.accept(head.origin().clusterId());
                new Approvals(world.archive()).accept(head.id(), head.origin().clusterId());
            }
            case DROP -> drop(anyHead());
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void pass(Duration time) throws IOException, InterruptedException {
        world.scheduler.pass(time);
        for (Map.Entry<ModelSite, Instant> timer : timers.entrySet()) {
            if (timer.getValue().isAfter(world.now())) continue;
            timer.setValue(world.now().plus(period));
            backUp(timer.getKey());
        }
    }

    private void backUp(ModelSite host) throws IOException, InterruptedException {
        if (host.down) return;
        World.Run run = world.run(host, world.keys, World.NO_FLAGS);
        Promises.require(run.once(false), "a living cluster's run has failed: " + run.failures);
        Timeline own = Check.present(run.ownBranch().catalog().current());
        Promises.require(
                own.origin().clusterId() == host.cluster.id && own.last() == host.cluster.revision(),
                "a run has not stored its cluster's newest revision");
    }

    private World.@Nullable Run service(ModelSite host) {
        return world.services.stream()
                .filter(run -> run.site.equals(host))
                .findFirst()
                .orElse(null);
    }

    private void startOrStop(ModelSite host) throws IOException {
        World.Run service = service(host);
        if (service == null) {
            world.run(host, world.keys, World.NO_FLAGS).serve();
        } else {
            service.close();
        }
    }

    private boolean runs(long cluster) {
        return hosts.stream().anyMatch(host -> !host.down && host.cluster.id == cluster);
    }

    private Timeline anyHead() throws IOException {
        return Check.present(any(world.archive().catalog().tree().open()).head());
    }

    /** With {@code --timeline}, and at times with {@code --accept}. */
    private ModelCluster restoreByHand() throws IOException {
        Timeline head = anyHead();
        ModelCluster restored = restore(head, world.archive().plan(new Target.Latest(), head.id()));
        if (random.nextInt(3) == 0) {
            world.log("  with --accept");
            rulings.accept(restored.id);
            new Approvals(world.archive()).acceptRestored(restored.id);
        }
        return restored;
    }

    /** As a sidecar does, with its old log or on an empty volume. */
    private void restoreItself(ModelSite host) throws IOException, InterruptedException {
        Archive own = world.archive().seenBy(random.nextBoolean() ? host.cluster.id : 0);
        Catalog catalog = own.catalog();
        if (catalog.ambiguity() != null) return;
        Timeline head = Check.present(catalog.current());
        ModelCluster restored = restore(head, own.plan(new Target.Latest(), 0));
        rulings.succeed(head.origin().clusterId(), restored.id);
        new Approvals(own).succeed(catalog.tree(), head.id(), restored.id);
        start(host, restored);
    }

    /** At times it leaves no record, as with read access only. */
    private ModelCluster restore(Timeline head, Plan plan) throws IOException {
        ModelCluster source = Check.present(clusters.get(head.origin().clusterId()));
        long start = random.nextBoolean() ? plan.revision() : ++bumps * BUMP;
        ModelCluster restored = source.restored(world.issueId(plan), plan.revision(), start);
        if (random.nextInt(4) != 0) world.archive().restored(plan, start, restored.id);
        world.log("  timeline %d becomes cluster %x".formatted(head.id(), restored.id));
        sources.add(source.id);
        clusters.put(restored.id, restored);
        return restored;
    }

    private void start(ModelSite host, ModelCluster cluster) throws IOException, InterruptedException {
        world.log("  cluster %x starts".formatted(cluster.id));
        world.replace(host, cluster);
        host.down = false;
        if (random.nextBoolean()) world.write(host);
        if (random.nextInt(4) != 0) backUp(host);
    }

    /** The first cluster's flags give its id again. A heartbeat carries it past the stored revisions. */
    private void returnEmpty() throws IOException, InterruptedException {
        ModelSite emptied = world.elsewhere(new ModelCluster(first.id, first.size));
        for (int round = 0; round < 2; round++) {
            Promises.require(
                    !world.run(emptied, world.keys, World.NO_FLAGS).once(false), "an emptied cluster is admitted");
            while (emptied.cluster.revision() <= first.revision()) emptied.cluster.beat();
            emptied.cluster.compactRevision = emptied.cluster.revision();
        }
    }

    /** Deletes the backups of a finished drill. */
    private void drop(Timeline head) throws IOException {
        long cluster = head.origin().clusterId();
        if (runs(cluster) || sources.contains(cluster) || rulings.wasNamed(cluster)) return;
        new Pruner(world.archive(), World.NO_FLAGS).drop(head.id(), false);
        rulings.drop(cluster);
    }

    private void check() throws IOException {
        if (!world.crashes.isEmpty()) throw new AssertionError("the writer crashed", world.crashes.getFirst());
        rulings.check();
    }
}

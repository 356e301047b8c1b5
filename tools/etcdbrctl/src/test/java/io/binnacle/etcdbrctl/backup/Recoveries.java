package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Consents;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.base.Check;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays drills, recoveries and their mishaps on one to three hosts of a {@link World}. Every run of a living cluster
 * must store a backup, and a plain restore must return the cluster that the operator means, or refuse.
 */
final class Recoveries {
    private static final long BUMP = 1_000_000_000;

    private enum Action {
        WRITE(3),
        COMPACT(1),
        WAIT(3),
        BACK_UP_BY_HAND(3),
        START_OR_STOP_SERVICE(1),
        DRILL(3),
        RECOVER(3),
        TRIAL_RESTORE(1),
        START_A_TRIAL(1),
        ORIGINAL_RETURNS(2),
        STOP_A_COPY(1),
        ACCEPT(1);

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
    private final List<ModelCluster> trials = new ArrayList<>();
    private final List<ModelCluster> lost = new ArrayList<>();
    private final Set<Long> everProduction = new HashSet<>();
    /**
     * The last stored revision of each lost cluster that was still the main one, since nobody had replaced it. If it
     * stores another, no fact tells it from production after a drill.
     */
    private final Map<Long, Long> unreplaced = new HashMap<>();

    private ModelSite production;
    /** The newest production cluster that has a backup. */
    private ModelCluster meant;

    private long bumps;

    Recoveries(World world) {
        this.world = world;
        random = world.random;
        period = any(List.of(Duration.ofMinutes(4), Duration.ofHours(1), Duration.ofDays(1)));
        production = world.sites.getLast();
        meant = production.cluster;
        hosts.add(production);
        for (int more = random.nextInt(3); more > 0; more--) {
            hosts.add(world.elsewhere(meant));
            hosts.getLast().down = true;
        }
        for (ModelSite host : hosts) {
            host.roaming = random.nextInt(4) == 0;
            host.clockError = Duration.ofHours(any(List.of(0, 0, 0, 2, -2)));
            if (random.nextBoolean()) timers.put(host, world.now().plus(period));
        }
    }

    void act(int steps) throws IOException, InterruptedException {
        List<Action> deck = new ArrayList<>();
        for (Action action : Action.values()) deck.addAll(Collections.nCopies(action.weight, action));
        everProduction.add(meant.id);
        world.write(production);
        backUp(production);
        for (int step = 0; step < steps; step++) {
            Action action = any(deck);
            ModelSite host = any(hosts);
            world.log(action + " at " + host);
            perform(action, host);
            check();
        }
        backUp(production); // first, since its move to the trunk ends its original's timeline there
        if (!world.services.isEmpty()) world.scheduler.pass(World.SETTLING);
        for (ModelSite host : hosts) {
            if (host.down) continue;
            if (service(host) == null && !host.equals(production)) backUp(host);
            Promises.requireOwn(world, host);
        }
        check();
    }

    private void perform(Action action, ModelSite host) throws IOException, InterruptedException {
        ModelSite living = host.down ? production : host;
        switch (action) {
            case WRITE -> world.write(living);
            case COMPACT -> {
                world.write(living);
                living.cluster.compactRevision = living.cluster.revision();
            }
            case WAIT ->
                pass(
                        random.nextBoolean() && world.services.isEmpty()
                                ? period
                                : Duration.ofMinutes(random.nextInt(15)));
            case BACK_UP_BY_HAND -> backUp(living);
            case START_OR_STOP_SERVICE -> startOrStop(living);
            case DRILL -> drill(host, restore());
            case RECOVER -> recover(host);
            case TRIAL_RESTORE -> {
                trials.add(restore());
                if (random.nextBoolean()) new Consents(world.archive()).acceptRestored(trials.getLast().id);
            }
            case START_A_TRIAL -> startTrial(host);
            case ORIGINAL_RETURNS -> {
                if (!lost.isEmpty() && !host.equals(production)) start(host, lost.remove(random.nextInt(lost.size())));
            }
            case STOP_A_COPY -> host.down |= !host.equals(production);
            case ACCEPT -> accept();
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
            if (!timer.getKey().down) backUp(timer.getKey());
        }
    }

    private void backUp(ModelSite host) throws IOException, InterruptedException {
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

    /** Restores production's newest backup by the number of its timeline, at times with read access only. */
    private ModelCluster restore() throws IOException {
        Archive archive = world.archive();
        Timeline own = archive.catalog().timelines().reversed().stream()
                .filter(timeline -> timeline.origin().clusterId() == meant.id)
                .findFirst()
                .orElseThrow(() -> new AssertionError("production's backups are gone"));
        Plan plan = archive.plan(new Target.Latest(), own.id());
        long start = random.nextBoolean() ? plan.revision() : ++bumps * BUMP;
        ModelCluster restored = meant.restored(world.issueId(plan), plan.revision(), start);
        if (random.nextInt(4) != 0) archive.restored(plan, start, restored.id);
        world.log("  timeline %d becomes cluster %x".formatted(own.id(), restored.id));
        return restored;
    }

    private void start(ModelSite host, ModelCluster cluster) throws IOException, InterruptedException {
        world.replace(host, cluster);
        host.down = false;
        if (random.nextBoolean()) world.write(host);
        if (random.nextInt(4) != 0) backUp(host);
    }

    /** A cluster at the addresses of production's last backup would be its replacement, and not a drill. */
    private void drill(ModelSite host, ModelCluster copy) throws IOException, InterruptedException {
        Lineage lineage = world.archive().catalog().lineage();
        boolean taken = Stream.of(lineage.trunk(), lineage.main())
                .anyMatch(each -> each.profile().place().equals(host.toString()));
        if (!host.equals(production) && !taken) start(host, copy);
    }

    /** Starts a trial restore as a drill, once production has gone on. Its consent, if it had one, is stale by then. */
    private void startTrial(ModelSite host) throws IOException, InterruptedException {
        if (trials.isEmpty()) return;
        world.write(production);
        backUp(production);
        if (world.archive().catalog().profile().clusterId() != production.cluster.id) accept();
        drill(host, trials.remove(random.nextInt(trials.size())));
    }

    private void recover(ModelSite host) throws IOException, InterruptedException {
        production.down = true;
        if (random.nextBoolean()) pass(Duration.ofMinutes(random.nextInt(15)));
        check();
        if (meant.equals(production.cluster)) lost.add(meant);
        ModelCluster recovered = restore();
        if (random.nextInt(3) == 0) new Consents(world.archive()).acceptRestored(recovered.id);
        everProduction.add(recovered.id);
        Timeline main = Check.present(world.archive().catalog().current());
        unreplaced.putIfAbsent(main.origin().clusterId(), main.last());
        production = host;
        start(host, recovered);
    }

    private void accept() throws IOException, InterruptedException {
        backUp(production);
        new Consents(world.archive()).accept(0, production.cluster.id);
        unreplaced.clear();
        Promises.require(world.archive().health().restorable(), "a consent has not ended the doubt");
    }

    private void check() throws IOException {
        if (!world.crashes.isEmpty()) throw new AssertionError("the writer crashed", world.crashes.getFirst());
        Archive archive = world.archive();
        Catalog catalog = archive.catalog();
        if (catalog.lineage().ofCluster(production.cluster.id) != null) meant = production.cluster;
        unreplaced.keySet().retainAll(Set.of(catalog.profile().clusterId()));
        for (Timeline timeline : catalog.lineage().trunk().timelines()) {
            Promises.require(
                    everProduction.contains(timeline.origin().clusterId()), "other programs would get a drill");
        }
        Timeline returned;
        try {
            Plan plan = archive.plan(new Target.Latest(), 0);
            returned = Check.present(catalog.timeline(plan.timeline()));
        } catch (Unrestorable refused) {
            Promises.require(!archive.health(catalog).restorable(), "status is green, but a restore refuses");
            Promises.require(catalog.lineage().open().size() > 1, "a sole cluster is refused: " + refused);
            world.log("  a restore refuses");
            return;
        }
        long id = returned.origin().clusterId();
        boolean isBack = returned.last() > unreplaced.getOrDefault(id, Long.MAX_VALUE);
        Promises.require(
                id == meant.id || isBack, "a plain restore returns cluster %x, not %x".formatted(id, meant.id));
    }
}

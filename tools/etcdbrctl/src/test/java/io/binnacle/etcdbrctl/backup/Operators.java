package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.Archive;
import io.binnacle.archive.Requests;
import io.binnacle.archive.RetentionRequest;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.restore.Verification;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Applies random operator actions, mistakes and accidents to a {@link World}. */
final class Operators {
    private static final Pattern ACCEPT = Pattern.compile("accept --timeline (\\d+) --cluster (\\p{XDigit}+)");
    private static final long BUMP = 1_000_000_000;
    private static final List<Duration> WINDOWS = List.of(Duration.ofHours(6), Duration.ofHours(72));
    private static final List<Duration> CLOCK_ERRORS =
            List.of(Duration.ofHours(2), Duration.ofDays(60), Duration.ofHours(-2), Duration.ofDays(-60));

    private enum Action {
        WRITE(3),
        COMPACT(2),
        WAIT(3),
        BACK_UP_BY_HAND(6),
        START_OR_STOP_SERVICE(3),
        RECREATE_CLUSTER(2),
        RESTORE(3),
        FOLLOW_REMEDIES(3),
        STEP_CLOCK(3),
        EMPTY_STORE(1),
        EXPIRE_OBJECTS(1),
        DAMAGE_OBJECT(2),
        DAMAGE_FOLLOWER(1),
        REMOVE_SCRATCH(1);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    private final World world;
    private final Random random;
    private final Promises promises;

    /** The keys that backups normally use. Some manual runs leave them out. */
    private final Keyring keys;

    /** The cluster that the archive certainly belongs to, and that must not be refused; null if that is unclear. */
    private @Nullable ModelCluster owner;

    private long bumps;

    Operators(World world) {
        this.world = world;
        this.random = world.random;
        this.promises = new Promises(world);
        this.keys = random.nextBoolean() ? world.keys : Keyring.NONE;
    }

    /** Ends by showing that the remedies which the writer names lead to a green state. */
    void act(int steps) throws IOException, InterruptedException {
        List<Action> deck = new ArrayList<>();
        for (Action action : Action.values()) deck.addAll(Collections.nCopies(action.weight, action));
        for (int step = 0; step < steps; step++) {
            Action action = deck.get(random.nextInt(deck.size()));
            ModelSite site = world.sites.get(random.nextInt(5) == 0 ? 1 : 0);
            world.log(action + " at " + site);
            perform(action, site);
            if (!world.services.isEmpty()) world.scheduler.pass(World.SETTLING);
            promises.check();
            for (World.Run service : world.services) {
                if (service.readiness.isGreen()) Promises.requireOwn(world, service.site);
            }
        }
        followRemedies(world.sites.getFirst());
    }

    private void perform(Action action, ModelSite site) throws IOException, InterruptedException {
        switch (action) {
            case WRITE -> write(site);
            case COMPACT -> {
                write(site);
                site.cluster.compactRevision = site.cluster.revision();
                world.write(site);
            }
            case WAIT ->
                world.scheduler.pass(Duration.ofMinutes(random.nextInt(world.services.isEmpty() ? 40 * 60 : 60)));
            case BACK_UP_BY_HAND -> backUpByHand(site);
            case START_OR_STOP_SERVICE -> startOrStop(site);
            case RECREATE_CLUSTER -> recreate(site);
            case RESTORE -> restore(site);
            case FOLLOW_REMEDIES -> {
                followRemedies(site);
                if (random.nextBoolean()) startOrStop(site);
            }
            case STEP_CLOCK -> stepClock(site);
            case EMPTY_STORE -> survive(() -> deleteObjects(Instant.MAX));
            case EXPIRE_OBJECTS -> survive(() -> deleteObjects(anyObjectsTime()));
            case DAMAGE_OBJECT -> survive(this::damageObject);
            case DAMAGE_FOLLOWER -> {
                world.write(site); // a compacted revision has no hash that could show the damage
                if (site.cluster.size == 3) site.cluster.damaged = random.nextInt(2);
            }
            case REMOVE_SCRATCH -> survive(world::removeScratch);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void write(ModelSite site) throws InterruptedException {
        for (int left = random.nextInt(3); left >= 0; left--) world.write(site);
    }

    /** With the manual's first command, with flags that keep little, or as a user who lacks the key. */
    private void backUpByHand(ModelSite site) throws IOException, InterruptedException {
        if (random.nextBoolean()) write(site);
        Retention little = new Retention(Retention.Policy.limit(1), Duration.ZERO, Duration.ZERO, Duration.ZERO);
        // Flags can only lengthen what is recorded, but the first run records its own.
        boolean recorded = world.archive().branchSettings().retention() != null;
        RetentionRequest retention = recorded && random.nextBoolean()
                ? Requests.of(little, RetentionRequest.Caller.ONE_OFF)
                : World.NO_FLAGS;
        once(world.run(site, random.nextInt(5) == 0 ? Keyring.NONE : keys, retention), random.nextInt(3) == 0);
    }

    private World.Run timer(ModelSite site) throws IOException {
        return world.run(site, keys, World.NO_FLAGS);
    }

    private boolean once(World.Run run, boolean full) throws IOException, InterruptedException {
        boolean succeeded = run.once(full);
        world.log("exit " + (succeeded ? 0 : 1));
        Promises.require(succeeded || !run.failures.isEmpty(), "a run failed without saying why");
        Promises.require(
                !run.site.cluster.equals(owner) || run.failures.stream().noneMatch(ACCEPT.asPredicate()),
                "the archive's own cluster was refused");
        if (succeeded) Promises.requireOwn(world, run.site);
        if (run.failures.stream().noneMatch(ACCEPT.asPredicate())) {
            owner = succeeded && world.services.isEmpty() ? run.site.cluster : null;
        }
        return succeeded;
    }

    private void startOrStop(ModelSite site) throws IOException, InterruptedException {
        for (World.Run service : world.services) {
            if (!service.site.equals(site)) continue;
            service.close();
            return;
        }
        owner = null;
        Duration window = any(WINDOWS);
        if (window.compareTo(promises.window) < 0) promises.window = window;
        Retention retention = new Retention(Retention.Policy.limit(2), window, window, Duration.ofDays(7));
        World.Run service = world.run(site, keys, Requests.of(retention, RetentionRequest.Caller.SERVICE))
                .serve();
        world.scheduler.pass(World.SETTLING);
        if (service.readiness.isGreen() && world.services.size() == 1) promises.window = window;
    }

    private long idByFlags(ModelSite site) {
        return world.clusters.get(world.sites.indexOf(site)).id;
    }

    /** Recreates a cluster empty, with its first id. It may overtake the old one and compact before the next backup. */
    private void recreate(ModelSite site) throws IOException, InterruptedException {
        long reached = Math.min(site.cluster.revision(), 20);
        world.replace(site, new ModelCluster(idByFlags(site), site.cluster.size));
        if (random.nextInt(3) == 0) return;
        while (site.cluster.revision() <= reached + 1) world.write(site);
        if (random.nextBoolean()) site.cluster.compactRevision = site.cluster.revision();
        once(timer(site), false);
    }

    /** Restores a random moment. Half of the restores leave no record, like those with read-only credentials. */
    private void restore(ModelSite site) throws IOException, InterruptedException {
        if (promises.moments().isEmpty()) return;
        Promises.Moment moment = any(promises.moments());
        long revision = moment.plan().revision();
        ModelCluster origin = world.clusters.stream()
                .filter(one -> one.size == site.cluster.size && moment.keys().equals(one.keys(revision)))
                .findFirst()
                .orElse(null);
        if (origin == null) return;
        boolean recorded = random.nextBoolean();
        boolean marked = random.nextBoolean(); // by etcdbrctl, and otherwise by etcdutl with the id of the flags
        long start = marked && random.nextBoolean() ? revision : ++bumps * BUMP;
        long id = marked ? world.issueId(moment.plan()) : idByFlags(site);
        world.log("revision " + revision + " becomes " + start + " of cluster " + id + ", recorded: " + recorded);
        ModelCluster restored = origin.restored(id, revision, start);
        world.replace(site, restored);
        Archive archive = world.archive();
        if (recorded) archive.restored(moment.plan(), start, id);
        if (marked && random.nextBoolean()) {
            new Approvals(archive).acceptRestored(id);
            promises.restored(restored);
        }
        owner = world.services.isEmpty() && marked ? restored : null;
        if (random.nextInt(4) != 0) once(timer(site), false);
    }

    private void followRemedies(ModelSite site) throws IOException, InterruptedException {
        for (World.Run service : List.copyOf(world.services)) service.close();
        for (int attempt = 0; attempt < 3; attempt++) {
            World.Run run = timer(site);
            if (once(run, attempt == 2)) return;
            Matcher accept = ACCEPT.matcher(String.join(" ", run.failures));
            if (!accept.find()) continue;
            new Approvals(world.archive())
                    .accept(Long.parseLong(accept.group(1)), Long.parseUnsignedLong(accept.group(2), 16));
            promises.accepted();
        }
        throw new AssertionError("the remedies that the writer names do not help");
    }

    /** The clock is wrong for a backup or two, or stays so. Once it is right, so are the times of new changes. */
    private void stepClock(ModelSite site) throws IOException, InterruptedException {
        if (world.clockError.isZero()) {
            world.clockError = any(CLOCK_ERRORS);
            world.log("the clock is off by " + world.clockError);
            write(site);
            once(timer(site), true);
            if (!world.services.isEmpty()) world.scheduler.pass(World.SETTLING);
            promises.check();
            if (random.nextInt(4) == 0) return;
        }
        world.clockError = Duration.ZERO;
        world.log("the clock is right");
        World.Run service = soleGreenService();
        if (service == null) return;
        world.write(service.site);
        world.scheduler.pass(World.SETTLING);
        Item last = Check.present(service.ownBranch().tip()).delta();
        Promises.require(last == null || !last.time().isAfter(world.now()), "a change is dated in the future");
    }

    private World.@Nullable Run soleGreenService() {
        boolean sole = world.services.size() == 1;
        return sole && world.services.getFirst().readiness.isGreen() ? world.services.getFirst() : null;
    }

    @FunctionalInterface
    private interface Accident {
        void happen() throws IOException;
    }

    /** Causes an accident, and requires that a service that was green recovers by itself. */
    private void survive(Accident accident) throws IOException, InterruptedException {
        World.Run service = soleGreenService();
        accident.happen();
        promises.check();
        if (service == null) return;
        world.write(service.site);
        world.scheduler.pass(World.SETTLING);
        Promises.require(service.readiness.isGreen(), "the service does not recover");
    }

    private Instant anyObjectsTime() throws IOException {
        List<StoredObject> objects = world.store.list("", "");
        return objects.isEmpty() ? Instant.EPOCH : any(objects).created();
    }

    private void deleteObjects(Instant before) throws IOException {
        for (StoredObject object : world.store.list("", "")) {
            if (object.created().isBefore(before)) world.store.delete(object.name());
        }
        promises.lost(true);
        owner = null;
    }

    /**
     * Empties an object, which a listing shows, or flips a bit, which only a verification shows. In that case the base
     * is then verified alone, which must not erase the failure.
     */
    private void damageObject() throws IOException {
        Archive archive = world.archive();
        Plan plan = archive.health().plan();
        if (plan == null) return;
        String path = any(plan.items()).path();
        byte[] bytes = world.store.bytes(path);
        if (bytes.length == 0) return;
        bytes[bytes.length / 2] ^= 1;
        boolean emptied = random.nextBoolean();
        world.log(path + (emptied ? " is emptied" : " has a changed byte"));
        world.store.put(path, emptied ? new byte[0] : bytes);
        promises.lost(false);
        if (emptied) return;
        for (Plan tried : List.of(plan, archive.plan(new Target.Base(plan.base().path()), plan.timeline()))) {
            archive.verified(
                    tried,
                    new Verification(archive, world.temp, _ -> {}).replay(tried).failure());
        }
    }
}

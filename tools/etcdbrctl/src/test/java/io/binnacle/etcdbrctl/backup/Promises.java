package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.RestorePlanner;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.base.Check;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What must hold of a {@link World}'s store after every step. It is judged as a new process sees it. */
final class Promises {
    /**
     * A state that was called restorable.
     *
     * @param written the true time of its last write
     */
    record Moment(Plan plan, long clusterId, Map<String, String> keys, Instant written) {}

    private final World world;
    private final List<Moment> moments = new ArrayList<>();
    private @Nullable Moment newest;

    /** The clusters that were restored with {@code --accept}. */
    private final Set<ModelCluster> restored = new HashSet<>();

    private boolean anyMayBegin;

    /** The least that the archive has been told to keep. */
    Duration window = Retention.DEFAULT.deltas();

    Promises(World world) {
        this.world = world;
    }

    List<Moment> moments() {
        return moments;
    }

    void restored(ModelCluster cluster) {
        restored.add(cluster);
    }

    void accepted() {
        anyMayBegin = true;
    }

    /** Objects were damaged or deleted from outside. If records were too, the archive may have lost its settings. */
    void lost(boolean records) {
        moments.clear();
        if (!records) return;
        newest = null;
        if (window.compareTo(Retention.DEFAULT.deltas()) > 0) window = Retention.DEFAULT.deltas();
    }

    void check() throws IOException {
        if (!world.crashes.isEmpty()) throw new AssertionError("the writer crashed", world.crashes.getFirst());
        Archive archive = world.archive();
        Catalog catalog = archive.catalog();
        checkWindow(archive, catalog);
        ArchiveHealth health = archive.health(catalog);
        if (!health.restorable()) {
            world.log("status: " + health.faults());
            return;
        }
        Plan plan = Check.present(health.plan());
        Map<String, String> keys = world.restore(archive, plan);
        List<ModelCluster> origins = world.clusters.stream()
                .filter(cluster -> keys.equals(cluster.keys(plan.revision())))
                .toList();
        require(!origins.isEmpty(), "what status calls restorable is no cluster's state: " + keys);
        Instant written = keys.keySet().stream()
                .map(key -> world.written.getOrDefault(key, Instant.EPOCH))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        Moment moment = new Moment(plan, catalog.settings().clusterId(), keys, written);
        if (newest != null) checkDescent(newest, moment, origins);
        if (moments.isEmpty() || !moments.getLast().keys.equals(keys)) moments.add(moment);
        newest = moment;
    }

    private void checkDescent(Moment before, Moment after, List<ModelCluster> origins) {
        require(
                after.plan.items().getLast().name().encrypted()
                        || !before.plan.items().getLast().name().encrypted(),
                "an encrypted archive was continued in the clear");
        boolean descends = after.keys.keySet().containsAll(before.keys.keySet());
        if (after.plan.timeline() == before.plan.timeline()) {
            require(descends, "one timeline holds two histories");
            return;
        }
        require(
                descends || anyMayBegin || origins.stream().anyMatch(restored::contains),
                "a stranger has displaced the archive's cluster");
        anyMayBegin &= world.services.size() > 1; // a timeline in between may have gone unseen
    }

    private void checkWindow(Archive archive, Catalog catalog) throws IOException {
        RestorePlanner planner = new RestorePlanner(
                catalog, archive.location(), item -> !catalog.missing(item), archive.reader()::openDelta);
        moments.removeIf(moment -> moment.written.isBefore(world.now().minus(window)));
        Moment sample = moments.isEmpty() ? null : moments.get(world.random.nextInt(moments.size()));
        for (Moment moment : moments) {
            long revision = moment.plan.revision();
            String lost = "revision " + revision + " of " + moment.written + " is lost from a window of " + window;
            try {
                Plan plan = planner.plan(new Target.Revision(revision), moment.plan.timeline());
                require(!plan.rewinds(), lost);
                if (moment.equals(sample)) require(world.restore(archive, plan).equals(moment.keys), lost);
            } catch (Unrestorable e) {
                throw new AssertionError(lost, e);
            }
        }
    }

    /** A writer has reported success, so a branch must restore its cluster's newest state. */
    static void requireOwn(World world, ModelSite site) throws IOException {
        Archive archive = world.archive();
        Map<String, String> keys = site.cluster.keys(site.cluster.revision());
        for (Branch branch : archive.catalog().tree().open()) {
            if (branch.settings().clusterId() != site.cluster.id) continue;
            ArchiveHealth health = archive.at(branch.number()).health();
            if (health.restorable()
                    && world.restore(archive, Check.present(health.plan())).equals(keys)) return;
        }
        throw new AssertionError("the writer is green, but no restore gives its cluster's keys");
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) throw new AssertionError(otherwise);
    }
}

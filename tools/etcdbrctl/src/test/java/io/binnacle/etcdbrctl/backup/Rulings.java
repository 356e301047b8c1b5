package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.base.Check;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The oracle of {@link Recoveries}: whose a store is, by what people and members have done. It asks the store only
 * which clusters have backups.
 */
final class Rulings {
    private final World world;
    /** Reads only the new records. The verdict on a restore comes from a new process. */
    private final Archive watched;

    private final Set<Long> everNamed = new HashSet<>();
    private Set<Long> passedOver = new HashSet<>();
    private long named;

    // A name counts from its cluster's first backup.
    private long accepted;
    private Set<Long> knownThen = new HashSet<>();
    private long heir;

    Rulings(World world, long first) {
        this.world = world;
        watched = world.archive();
        name(first);
    }

    private void name(long cluster) {
        named = cluster;
        everNamed.add(cluster);
        passedOver.remove(cluster);
        heir = 0;
    }

    /** Call before a person accepts a cluster. */
    void accept(long cluster) throws IOException {
        TimelineTree tree = observe(watched).tree();
        accepted = cluster;
        heir = 0;
        knownThen = new HashSet<>(tree.get(Setting.RESERVED_FOR));
        tree.origins().forEach(origin -> knownThen.add(origin.clusterId()));
        observe(watched);
    }

    /** Call before a member restores itself from the backups of {@code source}. */
    void succeed(long source, long cluster) throws IOException {
        observe(watched);
        if (source == named) heir = cluster;
    }

    /** The store forgets a dropped cluster. */
    void drop(long cluster) {
        passedOver.remove(cluster);
        knownThen.remove(cluster);
    }

    boolean wasNamed(long cluster) {
        return everNamed.contains(cluster);
    }

    private Catalog observe(Archive archive) throws IOException {
        Catalog catalog = archive.catalog();
        if (heir != 0 && catalog.tree().hasBegun(heir, 0)) name(heir);
        if (accepted != 0 && catalog.tree().hasBegun(accepted, 0)) {
            passedOver = new HashSet<>(knownThen);
            name(accepted);
            accepted = 0;
        }
        return catalog;
    }

    /** A plain restore refuses exactly while a ruling is owed, and otherwise returns the named cluster. */
    void check() throws IOException {
        Archive archive = world.archive();
        Catalog catalog = observe(archive);
        for (Timeline timeline : catalog.tree().trunk().timelines()) {
            Promises.require(wasNamed(timeline.origin().clusterId()), "other programs would get a drill");
        }
        List<String> owed = catalog.tree().open().stream()
                .map(Branch::head)
                .map(head -> Check.present(head).origin().clusterId())
                .filter(cluster -> cluster != named && !passedOver.contains(cluster))
                .map(Long::toHexString)
                .toList();
        long returned;
        try {
            long timeline =
                    archive.plan(catalog, new Target.Latest(), 0, Set.of()).timeline();
            returned = Check.present(catalog.timeline(timeline)).origin().clusterId();
        } catch (Unrestorable refused) {
            Promises.require(!archive.health(catalog).restorable(), "status is green, but a restore refuses");
            Promises.require(!owed.isEmpty(), "no ruling is owed, but " + refused.getMessage());
            world.log("  a restore refuses");
            return;
        }
        Promises.require(returned == named, "a plain restore returns cluster %x, not %x".formatted(returned, named));
        Promises.require(owed.isEmpty(), "a plain restore chooses, though nobody has ruled on " + owed);
    }
}

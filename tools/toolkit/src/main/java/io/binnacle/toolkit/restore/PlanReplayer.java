package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Prefetch;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Item;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.GradualOutput;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.WriteBehind;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.restore.Replay;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Builds a local database from a plan, in a directory of its own.
 *
 * <ol>
 *   <li>Pin the plan's objects against pruning, if the mode asks for that.
 *   <li>Download the base, unless an interrupted run has left its database in the directory.
 *   <li>Apply the deltas that follow the database's last confirmed revision.
 *   <li>If an object is damaged, {@link #reach} plans the same revision without it and starts again.
 * </ol>
 */
public final class PlanReplayer {
    /** How many deltas are downloaded at once by default. */
    public static final int FETCHERS = 6;
    /** The most damaged objects to plan around. */
    private static final int DETOURS_MAX = 16;

    /**
     * How to replay.
     *
     * @param fetchers the number of parallel downloads
     * @param skipHashCheck whether to accept a base with a wrong checksum or none
     * @param pinned whether to write a pin into the store
     * @param besideMember whether a member may be using the disk, which then gets the writes in small steps
     */
    public record Mode(int fetchers, boolean skipHashCheck, boolean pinned, boolean besideMember) {
        /** For a look at the past that leaves no trace. */
        public static final Mode LOOK = new Mode(FETCHERS, false, false, true);
        /** For a throwaway database whose objects must not vanish meanwhile. */
        public static final Mode PINNED = new Mode(FETCHERS, false, true, true);
    }

    private final Archive archive;
    private final Path directory;
    private final Mode mode;
    private final RestoreProgress progress;
    private final Consumer<String> warnings;
    private final Disk disk = new SystemDisk();

    /** A replayer that writes its progress and its warnings to a log. */
    public PlanReplayer(Archive archive, Path directory, Mode mode, Log log) {
        this(archive, directory, mode, RestoreProgress.logged(log::info), log::warn);
    }

    public PlanReplayer(
            Archive archive, Path directory, Mode mode, RestoreProgress progress, Consumer<String> warnings) {
        this.archive = archive;
        this.directory = directory.toAbsolutePath().resolve("objects");
        this.mode = mode;
        this.progress = progress;
        this.warnings = warnings;
    }

    /** Finds a moment, given the plan for its target. */
    public Plan locate(RestorePoint moment, Plan target) throws IOException {
        if (moment.beforeChangeOf().isEmpty()) return target;
        long changed = new LastChange(archive, this, moment.beforeChangeOf()).upTo(target);
        return archive.plan(new Target.Revision(changed - 1), target.timeline());
    }

    /** Replays up to a moment, given the plan for its target. Other objects may stand in for damaged ones. */
    public Replayed reach(RestorePoint moment, Plan target) throws IOException {
        Plan plan = locate(moment, target);
        plan.warnings().forEach(warnings);
        Set<String> damaged = new HashSet<>();
        while (true) {
            try {
                return replay(plan, moment.isLatest());
            } catch (DamagedObject e) {
                if (!damaged.add(e.object()) || damaged.size() > DETOURS_MAX) throw e;
                plan = around(plan, damaged, e);
            }
        }
    }

    /** Never settles for an earlier revision: losing changes is the operator's decision. */
    private Plan around(Plan plan, Set<String> damaged, DamagedObject damage) throws IOException {
        try {
            Plan other =
                    archive.plan(archive.catalog(), new Target.Revision(plan.revision()), plan.timeline(), damaged);
            boolean sameBase = other.base().equals(plan.base());
            warnings.accept(damage.getMessage() + "; going on without it"
                    + (sameBase
                            ? ""
                            : ", with the users and roles of " + other.base().path()));
            return other;
        } catch (Unrestorable e) {
            throw new IOException(damage.getMessage() + "; without it, " + e.getMessage(), damage);
        }
    }

    /** Replays just the plan's objects. */
    public Replayed exactly(Plan plan) throws IOException {
        return replay(plan, false);
    }

    private Replayed replay(Plan plan, boolean latest) throws IOException {
        try (BestEffortPin pin = new BestEffortPin(warnings)) {
            if (mode.pinned()) pin.begin(archive, plan);
            try (Replay replay = open(plan.base(), fetchBase(plan, pin))) {
                if (replay.compactRevision() > plan.revision() && !latest) {
                    throw new DamagedObject(
                            plan.base().path(),
                            "it is compacted at " + replay.compactRevision() + ", past revision " + plan.revision(),
                            null);
                }
                Instant time = applyDeltas(plan, replay, pin);
                if (replay.revision() < plan.revision()) {
                    throw new DamagedObject(plan.base().path(), "it ends at revision " + replay.revision(), null);
                }

                // A base of etcd-backup-restore may hold more than its name says.
                return new Replayed(plan, latest ? replay.revision() : plan.revision(), time, replay.finish());
            }
        }
    }

    private Path fetchBase(Plan plan, BestEffortPin pin) throws IOException {
        Item base = plan.base();
        String origin = List.of(
                        archive.location(), plan.timeline(), base.path(), base.storedBytes(), mode.skipHashCheck())
                .toString();
        String name = UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8)) + ".db";
        Path file = directory.resolve(name);
        disk.createDirectories(directory);
        if (!disk.exists(file)) {
            progress.begin(RestoreProgress.Phase.BASE, base.storedBytes(), plan.revision());
            Path part = directory.resolve("base");
            int stepBytes = mode.besideMember() ? GradualOutput.STEP_BYTES : WriteBehind.LARGE_STEP_BYTES;
            archive.reader().readBase(base, part, mode.skipHashCheck(), stepBytes, bytes -> {
                pin.renew();
                progress.add(bytes);
            });
            try (DiskFile written = disk.open(part, Disk.Open.WRITE)) {
                written.sync();
            }
            disk.rename(part, file);
        }
        for (String other : disk.list(directory)) {
            if (!other.equals(name)) disk.delete(directory.resolve(other));
        }
        return file;
    }

    private Replay open(Item base, Path file) throws IOException {
        try {
            // Synced even if it is thrown away, so that the disk gets the writes in small steps.
            return Replay.open(file, true, progress::note);
        } catch (MalformedDatabase e) {
            disk.delete(file);
            throw new DamagedObject(base.path(), Log.describe(e), e);
        }
    }

    /** Returns the time of the plan's revision. */
    private Instant applyDeltas(Plan plan, Replay replay, BestEffortPin pin) throws IOException {
        Instant time = plan.time();
        List<Item> deltas = plan.deltas().stream()
                .filter(delta -> delta.last() > replay.revision())
                .toList();
        progress.reached(Math.min(replay.revision(), plan.revision()));
        progress.begin(
                RestoreProgress.Phase.DELTAS,
                deltas.stream().mapToLong(Item::storedBytes).sum(),
                plan.revision());
        try (Prefetch prefetch = new Prefetch(archive.reader(), deltas, directory, mode.fetchers())) {
            for (Item delta : deltas) {
                try (DeltaReader reader = prefetch.next()) {
                    for (Change change; (change = reader.next()) != null; ) {
                        replay.add(change.delete(), change.pair());
                        if (change.revision() == plan.revision()) time = Instant.EPOCH.plusNanos(change.timeNanos());
                    }
                } catch (Replay.Mismatch e) {
                    throw new DamagedObject(delta.path(), Log.describe(e), e);
                }
                replay.confirm();
                pin.renew();
                progress.reached(Math.min(replay.revision(), plan.revision()));
                progress.add(delta.storedBytes());
            }
        }
        return time;
    }
}

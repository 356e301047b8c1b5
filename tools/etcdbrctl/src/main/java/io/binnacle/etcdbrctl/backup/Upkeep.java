package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Copier;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.format.ObjectName;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deletes old backups and keeps the secondary store up to date. */
record Upkeep(Context context, @Nullable Archive secondary) {
    /** Each upload has buffers of its own, and the deltas need their share of the heap. */
    private static final int COPIES_MAX = 2;

    /** The routines that the settings ask for. */
    List<Routine> routines() {
        List<Routine> routines = new ArrayList<>();
        Archive second = secondary;
        if (second != null) routines.add(new Routine(context, BackupEvent.Duty.SYNC, new Bell(), () -> sync(second)));
        if (prunes()) routines.add(new Routine(context, BackupEvent.Duty.PRUNE, new Bell(), this::prune));
        return routines;
    }

    private boolean prunes() {
        return context.settings().prunePeriod().isPositive();
    }

    private Instant prune() throws IOException, InterruptedException {
        List<ObjectName> deleted = new Pruner(
                        context.archive(), context.settings().retention())
                .prune()
                .deleted();
        if (!deleted.isEmpty()) {
            int bases = (int) deleted.stream().filter(ObjectName::base).count();
            context.report(new BackupEvent.Pruned(bases, deleted.size() - bases));
            context.survey();
        }
        return Instant.now().plus(context.settings().prunePeriod());
    }

    private Instant sync(Archive second) throws IOException, InterruptedException {
        Copier.Result result = new Copier(context.archive(), second, COPIES_MAX).copy(-1, Instant.MIN);
        if (!result.damaged().isEmpty()) {
            throw new IOException("damaged objects: " + result.damaged().size() + "; the first: "
                    + result.damaged().getFirst());
        }
        context.report(new BackupEvent.Synced(result.copied(), result.bytes()));
        if (prunes()) new Pruner(second, context.settings().retention()).prune();
        return Instant.now().plus(context.settings().syncPeriod());
    }
}

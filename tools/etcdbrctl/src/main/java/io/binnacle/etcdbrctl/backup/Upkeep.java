package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Copier;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.base.text.HumanBytes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Deletes old backups and keeps the secondary store up to date. Both wait until the cluster has proved to be the
 * archive's, so that a writer that was pointed at the wrong store cannot apply its retention flags there.
 */
record Upkeep(Context context, @Nullable Archive secondary) {
    private static final Duration ADMISSION_POLL = Duration.ofSeconds(1);

    /** Each upload has buffers of its own, and the deltas need their share of the heap. */
    private static final int COPIES_MAX = 2;

    List<Routine> routines() {
        List<Routine> routines = new ArrayList<>();
        Archive second = secondary;
        if (second != null) {
            Map<Long, Pruner> pruners = new HashMap<>();
            routines.add(routine(BackupEvent.Duty.SYNC, () -> sync(second, pruners)));
        }
        if (prunes()) {
            Map<Long, Pruner> pruners = new HashMap<>();
            routines.add(routine(BackupEvent.Duty.PRUNE, () -> prune(pruner(context.archive(), pruners))));
        }
        return routines;
    }

    /** Each branch that the cluster comes to gets the retention flags once. */
    private Pruner pruner(Archive archive, Map<Long, Pruner> pruners) {
        return pruners.computeIfAbsent(
                context.archive().branch(),
                branch -> new Pruner(archive.at(branch), context.settings().retention()));
    }

    private Routine routine(BackupEvent.Duty duty, Routine.Step step) {
        return new Routine(
                context,
                duty,
                new Wakeups.Wakeup(context.scheduler()),
                () -> context.admitted().get() ? step.run() : context.now().plus(ADMISSION_POLL));
    }

    private boolean prunes() {
        return context.settings().prunePeriod().isPositive();
    }

    private Instant prune(Pruner pruner) throws IOException {
        Pruner.Result result = pruner.prune();
        List<ObjectName> deleted = result.deleted();
        if (!deleted.isEmpty()) {
            int bases = (int) deleted.stream().filter(ObjectName::base).count();
            context.report(new BackupEvent.Pruned(bases, deleted.size() - bases));
        }
        judge(result);
        return context.now().plus(context.settings().prunePeriod());
    }

    private void judge(Pruner.Result result) throws IOException {
        for (String note : result.notes()) context.report(new BackupEvent.Warning(note));
        if (!result.failures().isEmpty()) throw new IOException(String.join("; ", result.failures()));
    }

    private Instant sync(Archive second, Map<Long, Pruner> pruners) throws IOException, InterruptedException {
        Copier.Result result = new Copier(context.archive(), second, COPIES_MAX).copyLine();
        if (!result.damaged().isEmpty()) {
            throw new IOException("damaged objects: " + result.damaged().size() + "; the first: "
                    + result.damaged().getFirst());
        }
        context.progress("objects copied to the secondary store: " + result.copied() + " ("
                + HumanBytes.format(result.bytes()) + ")");
        if (prunes()) judge(pruner(second, pruners).prune());
        return context.now().plus(context.settings().syncPeriod());
    }
}

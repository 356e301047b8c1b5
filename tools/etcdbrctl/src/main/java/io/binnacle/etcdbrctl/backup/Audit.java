package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks periodically that the newest state in the store can be restored, and requests a base if that would help.
 * Having stored an object is no proof: a mount may be lost, or a lifecycle rule may expire objects. Thread-safe.
 */
final class Audit implements Routine.Step {
    /** The time between audits if pruning is off. Otherwise they follow the pruning period. */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /** Why a base must be replaced, if it is still the newest. */
    record BadBase(Item base, String reason) {}

    private final Context context;
    private final Wakeups wakeups;
    private volatile @Nullable BadBase badBase;
    /** Guarded by this. */
    private boolean contested;

    Audit(Context context, Wakeups wakeups) {
        this.context = context;
        this.wakeups = wakeups;
    }

    @Nullable
    BadBase badBase() {
        return badBase;
    }

    /** Fails unless the newest state can be restored, or the first base is still to come. */
    @Override
    public Instant run() throws IOException {
        boolean expected = context.admitted().get();
        ArchiveHealth health = survey().health();
        List<String> faults = health.faults().stream()
                .filter(fault -> expected || fault.kind() != ArchiveHealth.Kind.EMPTY)
                .map(ArchiveHealth.Fault::toString)
                .toList();
        if (!faults.isEmpty()) {
            wakeups.verifier().wake(); // another writer may have left a base that only needs its verification
            throw new IOException(String.join("; ", faults));
        }
        Duration period = context.settings().prunePeriod();
        return context.now().plus(period.isPositive() ? period : PERIOD);
    }

    /** One look at the store. */
    record Survey(Catalog catalog, ArchiveHealth health) {}

    /** Lists the store and reports what it holds. Synchronized, so that an old result never replaces a newer one. */
    synchronized Survey survey() throws IOException {
        Archive archive = context.archive();
        Catalog catalog = archive.catalog();
        ArchiveHealth health = archive.health(catalog);
        Timeline timeline = catalog.current();
        BadBase found = null;
        if (timeline != null && !timeline.bases().isEmpty()) {
            Item base = timeline.bases().getLast();
            Fact.Verified verdict = catalog.lastVerdict();
            context.report(new BackupEvent.Surveyed(
                    base,
                    timeline.deltasAfter(base.last()),
                    catalog.storedBytes(),
                    verdict != null && verdict.passed() ? verdict.time() : null));
            // A base that awaits its verification may be the cure already.
            boolean pending = catalog.verdict(base) == null
                    && !catalog.missing(base)
                    && !health.has(ArchiveHealth.Kind.UNREADABLE);
            if (health.needsBase() && !pending) {
                found = new BadBase(base, health.faults().getFirst().what());
            }
        }
        badBase = found;
        context.report(new BackupEvent.Audited(health.restorable(), noteRivals(catalog.tree())));
        if (health.needsBase()) wakeups.bases().wake();
        return new Survey(catalog, health);
    }

    /** Counts the clusters that are refused or in doubt. They are no fault: a drill must not make a writer unready. */
    private int noteRivals(TimelineTree tree) {
        String objection = Ambiguity.objection(tree);
        if (!contested && objection != null) context.report(new BackupEvent.Warning(objection));
        contested = objection != null;
        return tree.unruled().size() + tree.get(Setting.ASKING).size();
    }
}

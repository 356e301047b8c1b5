package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Health;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks the store whether its newest state can be restored, and has a new base taken if that would help. What the writer
 * remembers is no proof: a mount may be lost, or a bucket's rule may expire objects. Thread-safe.
 */
final class Audit implements Routine.Step {
    /** How often to look if nothing is pruned. */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /** Why a base must be replaced, if it is still the newest. */
    record Distrust(Item base, String reason) {}

    private final Context context;
    private final Signals signals;
    private volatile @Nullable Distrust distrust;

    Audit(Context context, Signals signals) {
        this.context = context;
        this.signals = signals;
    }

    @Nullable
    Distrust distrust() {
        return distrust;
    }

    /** Fails unless the newest state can be restored, or the first base is still to come. */
    @Override
    public Instant run() throws IOException {
        boolean expected = context.admitted().get();
        Health health = survey().health();
        List<String> faults = health.faults().stream()
                .filter(fault -> expected || fault.kind() != Health.Kind.EMPTY)
                .map(Health.Fault::toString)
                .toList();
        if (!faults.isEmpty()) {
            signals.verifier().ring(); // another writer may have left a base that only needs its verification
            throw new IOException(String.join("; ", faults));
        }
        Duration period = context.settings().prunePeriod();
        return context.now().plus(period.isPositive() ? period : PERIOD);
    }

    /** One look at the store. */
    record Survey(Catalog catalog, Health health) {}

    /** Lists the store and reports what it holds. Callers take turns, so that no older finding comes last. */
    synchronized Survey survey() throws IOException {
        Catalog catalog = context.archive().catalog();
        Health health = context.archive().health(catalog);
        Timeline timeline = catalog.current();
        Distrust found = null;
        if (timeline != null && !timeline.bases().isEmpty()) {
            Item base = timeline.bases().getLast();
            Fact.Verified verdict = catalog.lastVerdict();
            context.report(new BackupEvent.Surveyed(
                    Stored.of(base),
                    timeline.deltasAfter(base.last()).stream().map(Stored::of).toList(),
                    catalog.storedBytes(),
                    verdict != null && verdict.passed() ? verdict.time() : null));
            // A base that awaits its verification may be the cure already.
            boolean pending = catalog.verdict(base) == null && !catalog.missing(base);
            if (health.needsBase() && !pending) {
                found = new Distrust(base, health.faults().getFirst().what());
            }
        }
        distrust = found;
        context.report(new BackupEvent.Audited(health.restorable()));
        if (health.needsBase()) signals.bases().ring();
        return new Survey(catalog, health);
    }
}

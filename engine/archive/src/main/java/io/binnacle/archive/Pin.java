package io.binnacle.archive;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps a plan's objects from being pruned. It expires, in case the reader is killed. Thread-safe. */
public final class Pin implements Closeable {
    private final Archive archive;
    private final Plan plan;
    private final Duration ttl;
    private final long id = new SecureRandom().nextLong();
    private Instant due = Instant.MIN;

    Pin(Archive archive, Plan plan, Duration ttl) {
        this.archive = archive;
        this.plan = plan;
        this.ttl = ttl;
    }

    /**
     * Extends the pin if a third of its time has passed.
     *
     * @throws Unrestorable if pruning came first
     */
    public synchronized void renewIfDue() throws IOException {
        Instant now = archive.now();
        if (now.isBefore(due)) return;
        due = now.plus(ttl.dividedBy(3));
        archive.append(until(now.plus(ttl)));
        // Pruning that follows the record respects it, and pruning that precedes it shows now.
        Set<ObjectName> doubtful = archive.journal()
                .known(ledger -> plan.items().stream()
                        .map(Item::name)
                        .filter(name -> ledger.item(name) == null)
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
        if (doubtful.isEmpty()) return;
        for (Item item : archive.catalog().items()) doubtful.remove(item.name());
        if (doubtful.isEmpty()) return;
        close();
        throw new Unrestorable(doubtful.iterator().next() + " has just been pruned; try again", false);
    }

    private Fact.Pinned until(Instant expires) {
        return new Fact.Pinned(id, plan.base().name(), plan.revision(), expires);
    }

    @Override
    public synchronized void close() throws IOException {
        if (due.equals(Instant.MAX)) return;
        due = Instant.MAX;
        archive.append(until(due).released());
    }
}

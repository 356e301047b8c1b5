package io.binnacle.archive;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An empty archive in memory for each test. */
abstract class ArchiveCase {
    static final Retention NEWEST =
            new Retention(Retention.Policy.limit(1), Duration.ZERO, Duration.ZERO, Duration.ofDays(7));

    final MemoryStore store = new MemoryStore();

    @TempDir
    Path temp;

    History history;
    Archive archive;

    @BeforeEach
    void open() {
        history = new History(temp);
        archive = history.open(store);
    }

    List<String> names(String prefix) {
        return store.names().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    void flip(String name, int offset) {
        byte[] bytes = store.bytes(name).clone();
        bytes[offset] ^= (byte) (1 << (offset % 8));
        store.put(name, bytes);
    }

    /** The latest plan as a new process makes it, replayed. */
    Plan restore() throws IOException {
        Archive fresh = history.open(store);
        Plan plan = History.latest(fresh);
        history.replay(fresh, plan);
        return plan;
    }

    Plan plan(long revision) throws IOException {
        return archive.plan(new Target.Revision(revision), 0);
    }

    void verify() throws IOException {
        archive.verified(History.latest(archive), "");
    }

    static Observation leases(Map<Long, Long> granted, Set<Long> ended, long compactRevision) {
        return new Observation(granted, ended, false, compactRevision, 0, null, Bytes.EMPTY);
    }
}

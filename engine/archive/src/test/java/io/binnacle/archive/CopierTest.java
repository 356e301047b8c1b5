package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A copy is an archive of its own, and stands in for the original's objects. */
class CopierTest extends ArchiveCase {
    private final MemoryStore second = new MemoryStore();

    private Copier.Result copy(Archive to, int basesMax) throws IOException {
        return new Copier(archive, to, 2).copy(basesMax, Instant.MIN);
    }

    @Test
    void aCopyInAnyOrderHasTheSameTimelinesLeasesAndVerdicts() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 1, 2, 9, leases(Map.of(7L, 70L), Set.of(), 2));
        archive.restored(plan(5), 5, History.CLUSTER);
        history.begin(archive, 5);
        history.delta(archive, 6, 7);
        verify();
        assertThat(copy(history.open(second), 1).copied()).isEqualTo(2);
        assertThat(copy(history.open(second), -1).present()).isEqualTo(2);
        Catalog copy = history.open(second).catalog();
        assertThat(copy.timelines()).isEqualTo(archive.catalog().timelines());
        assertThat(copy.lastVerdict()).isEqualTo(archive.catalog().lastVerdict());
        List<String> names = second.names();
        copy(history.open(second), -1);
        assertThat(second.names()).isEqualTo(names);
    }

    @Test
    void anInterruptedCopyResumesAndNeedsOnlyTheNewKey() throws IOException {
        history.begin(archive, 1);
        history.keys = History.keys("a");
        history.delta(archive, 2, 3);
        History rotated = new History(temp);
        rotated.keys = History.keys("b");
        assertThatThrownBy(() -> copy(rotated.open(HookedStore.crashing(second)), -1))
                .hasMessage("killed");
        Archive copy = rotated.open(second);
        assertThat(copy(copy, -1).copied()).isEqualTo(2);
        assertThat(copy.catalog().items())
                .hasSize(2)
                .allMatch(item -> item.keyId().equals(rotated.keys.currentId()));
        rotated.replay(copy, History.latest(copy));
    }

    @Test
    void aDamagedObjectIsNamedAndTheCopyKnowsWhatItLacks() throws IOException {
        history.begin(archive, 1);
        Item delta = history.delta(archive, 2, 3);
        flip(delta.path(), 20);
        Archive copy = history.open(second);
        assertThat(copy(copy, -1).damaged()).singleElement().asString().contains(delta.path());
        assertThat(second.names()).doesNotContain(delta.path());
        assertThatThrownBy(() -> History.latest(copy)).hasMessageContaining("revisions 2-3");
        flip(delta.path(), 20);
        copy(copy, -1);
        history.replay(copy, History.latest(copy));
    }

    @Test
    void theSecondStoreSuppliesWhatIsMissingOrDamaged() throws IOException {
        history.keys = History.keys("a");
        Item base = Check.present(
                archive.beginTimeline(History.inTrunk(archive, 1, ""), history.file(1, 1, true), Observation.NONE));
        Item lost = history.delta(archive, 2, 3);
        Item flipped = history.delta(archive, 4, 5);
        copy(history.open(second), -1);
        flip(base.path(), 60);
        flip(flipped.path(), 60);
        store.delete(lost.path());
        List<String> warnings = new ArrayList<>();
        Archive both = archive.backedBy(history.open(second), warnings::add);
        history.replay(both, History.latest(both));
        assertThat(warnings).hasSize(3);
        Path file = temp.resolve("delta");
        assertThat(History.changes(both.reader().openDelta(both.reader().fetch(flipped, file), file)))
                .hasSize(2);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> both.reader().check(flipped)).isInstanceOf(DamagedObject.class);
    }
}

package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.objects.ForwardingStore;
import io.binnacle.objects.MemoryStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Commits, fencing, checkpoints and damage to the journal. */
@Covers(seconds = 10, paths = "archive/journal/")
class JournalTest extends ArchiveCase {

    private void write(int checkpointRecords, int lastRevision) throws IOException {
        history.checkpointRecords = checkpointRecords;
        archive = history.open(store);
        history.begin(archive, 1);
        extend(2, lastRevision);
    }

    private void extend(long first, long last) throws IOException {
        for (long revision = first; revision <= last; revision++) {
            history.delta(archive, 1, revision, revision, leases(Map.of(revision, 60L), Set.of(revision - 1), 0));
        }
    }

    @Test
    void theLoserOfARaceRemovesItsObject() throws IOException {
        history.begin(archive, 1);
        Archive slow = history.open(HookedStore.once(store, "create binnacle", unused -> history.delta(archive, 2, 3)));
        assertThat(history.delta(slow, 1, 2, 5, Observation.NONE)).isNull();
        assertThat(names("v2/Incr")).hasSize(1);
        assertThat(slow.idle(1, 0, 1, Observation.NONE)).isFalse();
        assertThat(history.delta(slow, 1, 5, 5, Observation.NONE)).isNull();
        assertThat(history.delta(slow, Check.present(slow.tip()).revision() + 1, 5))
                .isNotNull();
    }

    @Test
    void theLoserLeavesAnObjectThatARestoreHasPinned() throws IOException {
        history.begin(archive, 1);
        Archive slow = history.open(HookedStore.once(store, "created v2", unused -> {
            archive.pin(plan(5), Duration.ofHours(1));
            history.delta(archive, 2, 3);
        }));
        assertThat(history.delta(slow, 1, 2, 5, Observation.NONE)).isNull();
        assertThat(restore().revision()).isEqualTo(5);
    }

    @Test
    void aRepeatedRequestThatFindsItsOwnObjectSucceeds() throws IOException {
        ObjectStore repeating = new ForwardingStore(store) {
            @Override
            public boolean create(String name, Content content) throws IOException {
                super.create(name, content);
                return false;
            }
        };
        archive = history.open(repeating);
        assertThat(history.begin(archive, 1)).isNotNull();
        assertThat(archive.idle(1, 0, 1, Observation.NONE)).isTrue();
        assertThat(store.names()).hasSize(3);
    }

    @Test
    void aStaleWriterCannotWinATrimmedNumber() throws IOException {
        write(3, 1);
        Archive stale = history.open(HookedStore.once(store, "create binnacle", event -> {
            extend(2, 12);
            History.trim(archive);
            assertThat(store.names()).doesNotContain(event.substring("create ".length()));
        }));
        Archive bystander = history.open(store);
        bystander.tip();
        assertThat(history.delta(stale, 1, 2, 20, Observation.NONE)).isNull();
        assertThat(Check.present(bystander.tip()).revision()).isEqualTo(12);
        assertThat(restore().revision()).isEqualTo(12);
    }

    @Test
    void aWinnerThatIsOvertakenByACheckpointStillWins() throws IOException {
        write(3, 1);
        Archive slow = history.open(HookedStore.once(store, "created binnacle", unused -> extend(3, 12)));
        assertThat(history.delta(slow, 2, 2)).isNotNull();
        assertThat(restore().revision()).isEqualTo(12);
    }

    @Test
    void openingReadsOneCheckpointAndIdleRecordsTakeNoMemory() throws IOException {
        write(10, 2);
        for (int i = 0; i < 200; i++) archive.idle(1, 0, 2, Observation.NONE);
        AtomicInteger reads = new AtomicInteger();
        Archive fresh =
                history.open(new HookedStore(store, event -> reads.addAndGet(event.startsWith("read") ? 1 : 0)));
        assertThat(Check.present(fresh.catalog().current()).seen()).hasSize(3);
        assertThat(reads.getAndSet(0)).isEqualTo(4);
        extend(3, 3);
        assertThat(fresh.tip()).isEqualTo(archive.tip());
        assertThat(reads).hasValue(1);
        History.pruner(archive, NEWEST).prune();
        assertThat(names("binnacle")).hasSize(2 + 14);
    }

    @LongTest
    @Test
    void everyChangedByteOfTheJournalIsNamedAndCostsNoRevision() throws IOException {
        write(2, 4);
        for (String name : names("binnacle")) {
            for (int at = 0; at < store.bytes(name).length; at++) {
                flip(name, at);
                Archive fresh = history.open(store);
                assertThat(fresh.checkJournal(fresh.catalog().own()))
                        .singleElement()
                        .asString()
                        .startsWith(name + " is damaged");
                assertThat(History.latest(fresh).revision()).isEqualTo(4);
                flip(name, at);
            }
        }
    }

    @Test
    void aWriterForgetsAJournalThatIsGoneHoweverLongItsSuccessorIs() throws IOException {
        for (int records = 0; records < 5; records++) {
            for (String name : store.names()) store.delete(name);
            write(100, 3);
            for (String name : store.names()) store.delete(name);
            Archive other = history.open(store);
            if (records > 0) history.begin(other, 50);
            for (int i = 1; i < records; i++) history.delta(other, 50 + i, 50 + i);
            assertThat(archive.idle(1, 0, 3, Observation.NONE)).isFalse();
            assertThat(archive.tip()).isEqualTo(other.tip());
        }
    }

    @Test
    void theNextRecordReplacesALostOne() throws IOException {
        write(100, 4);
        String lost = names("binnacle").get(2);
        store.delete(lost);
        Catalog catalog = history.open(store).catalog();
        assertThat(catalog.problems()).containsExactly(lost + " is missing");
        assertThat(catalog.timelines()).isEqualTo(archive.catalog().timelines());
    }

    @Test
    void whicheverRecordsAreLostTheDataRestoresAndWritingGoesOn() throws IOException {
        for (int lost = 1; lost < 32; lost++) {
            for (String name : store.names()) store.delete(name);
            write(100, 5);
            List<String> records = names("binnacle");
            for (int i = 0; i < records.size(); i++) {
                if (((lost >> i) & 1) != 0) store.delete(records.get(i));
            }
            assertThat(restore().revision()).isEqualTo(5);
            archive = history.open(store);
            archive.adopt();
            extend(6, 6);
            assertThat(restore().revision()).isEqualTo(6);
        }
    }

    @Test
    void aCrashedWritersDeltaIsAdoptedButNotItsBase() throws IOException {
        history.begin(archive, 1);
        assertThatThrownBy(() -> history.delta(history.open(HookedStore.crashing(store)), 2, 3))
                .hasMessage("killed");
        assertThatThrownBy(() -> history.begin(history.open(HookedStore.crashing(store)), 4))
                .hasMessage("killed");
        archive.adopt();
        assertThat(history.delta(archive, 4, 6)).isNotNull();
        assertThat(restore().base().last()).isEqualTo(1);
    }

    @Test
    void aDeltaThatCouldContinueTwoTimelinesJoinsNeither() throws IOException {
        history.begin(archive, 5);
        history.begin(archive, 5);
        Archive old = history.open(HookedStore.crashing(store));
        assertThatThrownBy(() -> history.delta(old, 1, 6, 7, Observation.NONE)).hasMessage("killed");
        assertThat(restore().revision()).isEqualTo(5);
        assertThat(restore().warnings()).singleElement().asString().contains("Incr-00000006-00000007");
    }

    @Test
    void aProgramWithoutAJournalCanTakeOver() throws IOException {
        write(100, 3);
        MemoryStore theirs = new MemoryStore();
        history.begin(history.open(theirs), 9);
        history.delta(history.open(theirs), 10, 11);
        for (StoredObject object : theirs.list("v2/", "")) store.put(object.name(), theirs.bytes(object.name()));
        assertThat(restore().revision()).isEqualTo(11);
        archive.adopt();
        assertThat(Check.present(archive.tip()).timeline()).isEqualTo(2);
    }
}

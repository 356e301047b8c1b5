package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.objects.FaultyStore;
import io.binnacle.objects.ForwardingStore;
import io.binnacle.objects.MemoryStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the newest state counts as restorable, and that each fault has a way out. */
class HealthTest extends ArchiveCase {

    private List<ArchiveHealth.Kind> faults() throws IOException {
        return faults(store);
    }

    private List<ArchiveHealth.Kind> faults(ObjectStore where) throws IOException {
        return history.open(where).health().faults().stream()
                .map(ArchiveHealth.Fault::kind)
                .toList();
    }

    private void assertANewBaseCures(long revision) throws IOException {
        assertThat(archive.health().needsBase()).isTrue();
        history.base(archive, revision);
        verify();
        assertThat(faults()).isEmpty();
        assertThat(archive.health().restorable()).isTrue();
        assertThat(restore().revision()).isEqualTo(revision);
    }

    private void beginStranger(Archive where, long after, long cluster, long revision) throws IOException {
        where.beginTimeline(
                History.inTrunk(where, cluster, ""), history.file(after + 1, revision, false), Observation.NONE);
    }

    @Test
    void anObjectOfNoBytesIsDamaged() throws IOException {
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.EMPTY);
        Item base = history.begin(archive, 1);
        verify();
        store.put(base.path(), new byte[0]);
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.CHAIN, ArchiveHealth.Kind.DAMAGE);
        assertANewBaseCures(1);
        assertThat(archive.health().notes()).singleElement().asString().contains("0 bytes");
    }

    @Test
    void aBaseThatTheStoreListsButDoesNotServeIsAFaultWithItsCause() throws IOException {
        Item base = history.begin(archive, 1);
        verify();
        archive = history.open(new HookedStore(store, event -> {
            if (event.equals("read " + base.path())) throw new IOException("it is frozen");
        }));
        assertThat(archive.health().faults()).singleElement().asString().startsWith("it is frozen; ");
        assertANewBaseCures(2);
    }

    @Test
    void anObjectThatComesBackChangedNeverCountsAndIsRemoved() throws IOException {
        history.begin(archive, 1);
        List<String> before = names("v2/");
        Archive spoiling = history.open(new HookedStore(store, event -> {
            if (event.matches("created v2/(Full|Incr).*")) flip(event.substring("created ".length()), 20);
        }));
        assertThatThrownBy(() -> history.delta(spoiling, 2, 2)).hasMessageContaining("does not return it as it was");
        assertThatThrownBy(() -> history.base(spoiling, 2)).hasMessageContaining("does not return it as it was");
        assertThat(names("v2/"))
                .filteredOn(name -> name.matches("v2/(Full|Incr).*"))
                .isSubsetOf(before);
        assertThat(restore().revision()).isEqualTo(1);
    }

    @Test
    void anEasierVerificationDoesNotEraseAFailedOne() throws IOException {
        history.begin(archive, 2);
        history.delta(archive, 3, 3);
        archive.verified(plan(3), "the delta is damaged");
        archive.verified(plan(2), "");
        history.base(archive, 3);
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.VERDICT);
        assertANewBaseCures(3);
    }

    @Test
    void aWriterNoticesThatAllButItsLastRecordIsGoneAndOneBaseMendsIt() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 2, 3);
        String last = names("binnacle").getLast();
        for (String name : store.names()) {
            if (!name.equals(last)) store.delete(name);
        }
        history.delta(archive, 4, 5);
        assertThat(faults()).contains(ArchiveHealth.Kind.CHAIN);
        assertANewBaseCures(5);
    }

    @Test
    void aLostRecordIsAFaultUntilTheNextBase() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 2, 3);
        history.delta(archive, 4, 5);
        store.delete(names("binnacle").get(1));
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.DAMAGE);
        assertANewBaseCures(5);
    }

    @Test
    void aListingThatTrailsTheStoreDoesNotShortenARestore() throws IOException {
        history.begin(archive, 1);
        List<String> listed = store.names();
        history.delta(archive, 2, 3);
        history.delta(archive, 4, 5);
        Archive late = history.open(new ForwardingStore(store) {
            @Override
            public List<StoredObject> list(String folder, String after) throws IOException {
                return super.list(folder, after).stream()
                        .filter(object -> listed.contains(object.name()))
                        .toList();
            }
        });
        assertThat(History.latest(late).revision()).isEqualTo(5);
        assertThat(late.health().restorable()).isTrue();
    }

    @Test
    void aStrangerIsNeitherRestoredNorDisplacesAnythingUntilItIsAccepted() throws IOException {
        history.begin(archive, 9);
        verify();
        beginStranger(archive, 1, History.CLUSTER, 1);
        for (int day = 0; day < 10; day++) {
            history.pass(Duration.ofDays(1).toSeconds());
            history.base(archive, 10 + day);
            archive.verified(archive.plan(new Target.Latest(), 2), "");
            History.pruner(archive, NEWEST).prune();
        }
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.STRANGER);
        assertThatThrownBy(this::restore)
                .isInstanceOf(Unrestorable.class)
                .hasMessageContainingAll("restore with --timeline 1", "accept --timeline 2");
        assertThat(archive.plan(new Target.Latest(), 1).revision()).isEqualTo(9);
        assertThatThrownBy(() -> new Approvals(archive).accept(1, 0)).isInstanceOf(SettingsConflict.class);
        new Approvals(archive).accept(3, 0xb);
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.STRANGER);
        new Approvals(archive).accept(2, 0);
        assertThat(restore().revision()).isEqualTo(19);
        assertThat(History.pruner(archive, NEWEST).prune().deleted()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAcceptanceEndsWithTheRecordsOfItsTimeline(boolean aBaseIsLeft) throws IOException {
        Item base = history.begin(archive, 9);
        beginStranger(archive, 1, History.CLUSTER, 1);
        new Approvals(archive).accept(2, 0);
        List<StoredObject> expired = store.list("", "");
        archive.configure(
                2, settings -> settings.with(Setting.MEMBERS, 3L)); // the surviving record repeats all settings
        for (StoredObject object : expired) {
            if (!aBaseIsLeft || !object.name().equals(base.path())) store.delete(object.name());
        }

        Archive reopened = history.open(store);
        reopened.adopt();
        if (!aBaseIsLeft) history.begin(reopened, 9);
        beginStranger(reopened, 1, History.CLUSTER, 2);
        assertThat(faults()).contains(ArchiveHealth.Kind.STRANGER);
    }

    @Test
    void aTimelineWhoseFirstRecordHasExpiredGetsItsClusterBack() throws IOException {
        history.begin(archive, 9);
        verify();
        List<StoredObject> expired = store.list("", "");
        history.base(archive, 10);
        for (StoredObject object : expired) store.delete(object.name());

        Archive reopened = history.open(store);
        assertThat(reopened.branchSettings().clusterId()).isZero();
        reopened.recordMembers(History.CLUSTER, 3);
        assertThat(history.open(store).branchSettings().clusterId()).isEqualTo(History.CLUSTER);
    }

    @Test
    void anAcceptedRestoreOfTheDisplacedTimelineEndsTheObjection() throws IOException {
        history.begin(archive, 9);
        beginStranger(archive, 1, 2, 20);
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.STRANGER);
        TimelineStart restored = History.accepted(archive, 3, 1, 9);
        archive.beginTimeline(restored, history.file(3, 9, false), Observation.NONE);
        assertThat(faults()).isEmpty();
    }

    @Test
    void aStrangerThatNoWriterHasMarkedIsObjectedToUntilItIsAccepted() throws IOException {
        history.begin(archive, 9);
        archive.append(new Fact.Began(2, History.CLUSTER, 0, 0, "went back", history.now));
        history.base(archive, 1);
        assertThatThrownBy(this::restore).hasMessageContaining("--timeline 1");
        history.pass(Duration.ofDays(7).toSeconds());
        history.base(archive, 2);
        assertThat(faults()).containsExactly(ArchiveHealth.Kind.STRANGER);
        new Approvals(archive).accept(2, 0);
        assertThat(faults()).isEmpty();
    }

    @Test
    void aCopyObjectsToAStrangerUntilTheSourceAcceptsIt() throws IOException {
        MemoryStore second = new MemoryStore();
        history.begin(archive, 9);
        new Copier(archive, history.open(second), 1).copy(-1, Instant.MIN);
        Archive emptied = history.open(new MemoryStore());
        history.begin(emptied, 1);
        Copier copier = new Copier(emptied, history.open(second), 1);
        copier.copy(-1, Instant.MIN);
        assertThat(faults(second)).containsExactly(ArchiveHealth.Kind.STRANGER);
        new Approvals(emptied).accept(1, 0);
        copier.copy(-1, Instant.MIN);
        assertThat(faults(second)).isEmpty();
    }

    @Test
    void theSecondaryStandsInForAnEmptyOrAbsentStoreAndIsNeverTakenForEmptyWhileAway() throws IOException {
        history.begin(archive, 9);
        List<String> warnings = new ArrayList<>();
        FaultyStore away = new FaultyStore(new MemoryStore());
        away.inject(FaultyStore.Fault.AWAY);
        for (ObjectStore first : List.of(new MemoryStore(), away)) {
            Archive source =
                    history.open(first).backedBy(archive, warnings::add).source();
            history.replay(source, History.latest(source));
        }
        assertThat(warnings).hasSize(2);
        assertThat(archive.backedBy(history.open(away), warnings::add)
                        .source()
                        .branchSettings()
                        .clusterId())
                .isEqualTo(History.CLUSTER);
        assertThatThrownBy(history.open(new MemoryStore()).backedBy(history.open(away), warnings::add)::source)
                .hasMessageContaining("the secondary store cannot be read");
    }
}

package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What pruning keeps, whatever the rules say. */
class PrunerTest extends ArchiveCase {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Plan twoChains() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 2, 3);
        history.base(archive, 4);
        history.delta(archive, 4, 5);
        return plan(3);
    }

    private List<ObjectName> prune() throws IOException {
        return History.pruner(archive, NEWEST).prune().deleted();
    }

    @Test
    void onlyAVerifiedBaseThatIsStillThereReplacesAnything() throws IOException {
        twoChains();
        assertThat(prune()).isEmpty();
        verify();
        assertThat(History.pruner(archive, NEWEST).preview().deleted()).hasSize(2);
        archive.verified(restore(), "the hash differs");
        assertThat(prune()).isEmpty();
        verify();
        store.delete(restore().base().path());
        assertThat(prune()).isEmpty();
        assertThat(restore().revision()).isEqualTo(5);
    }

    @Test
    void aPinHoldsUntilItIsReleasedOrExpires() throws IOException {
        Plan old = twoChains();
        verify();
        archive.pin(old, Duration.ofDays(1)).close();
        Pin pin = archive.pin(old, MINUTE);
        history.pass(50);
        pin.renewIfDue();
        history.pass(50);
        assertThat(prune()).isEmpty();
        history.pass(10);
        assertThat(prune()).hasSize(2);
        assertThat(archive.catalog().facts(Fact.Pinned.class)).isEmpty();
        assertThatThrownBy(pin::renewIfDue).isInstanceOf(Unrestorable.class);
    }

    @Test
    void theJournalOrdersAPinAndAPruning() throws IOException {
        Plan old = twoChains();
        verify();
        Archive late = history.open(HookedStore.once(store, "create binnacle", unused -> archive.pin(old, MINUTE)));
        assertThat(History.pruner(late, NEWEST).prune().deleted()).isEmpty();
        history.pass(60);
        Archive early = history.open(HookedStore.once(
                store,
                "delete v2",
                unused -> assertThatThrownBy(() -> archive.pin(old, MINUTE)).isInstanceOf(Unrestorable.class)));
        assertThat(History.pruner(early, NEWEST).prune().deleted()).hasSize(2);
    }

    @Test
    void lockedObjectsLeaveTheCatalogNowAndTheStoreLater() throws IOException {
        history.checkpointRecords = 1;
        archive = history.open(store);
        twoChains();
        verify();
        store.names().forEach(store::protect);
        assertThat(History.pruner(archive, NEWEST).prune().locked()).hasSize(2);
        verify();
        assertThat(history.open(store).catalog().items()).hasSize(2);
        assertThat(Archive.withoutJournal(store, Archive.Settings.plain())
                        .catalog()
                        .items())
                .hasSize(4);
        MemoryStore unlocked = new MemoryStore();
        for (String name : store.names()) unlocked.put(name, store.bytes(name));
        History.pruner(history.open(unlocked), NEWEST).prune();
        assertThat(unlocked.list("v2/", "")).hasSize(2);
        assertThat(unlocked.names()).doesNotContain(names("binnacle").getFirst());
        assertThat(history.open(unlocked).catalog().facts(Fact.Pruned.class)).isEmpty();
    }

    @Test
    void anObjectThatCannotBeDeletedIsNamedAndTheOthersGo() throws IOException {
        Item failing = history.begin(archive, 1);
        Item held = history.delta(archive, 2, 3);
        Item other = history.delta(archive, 4, 5);
        history.base(archive, 5);
        verify();
        store.protect(held.path());
        Archive denied = history.open(HookedStore.once(store, "delete " + failing.path(), unused -> {
            throw new IOException("denied");
        }));
        Pruner.Result result = History.pruner(denied, NEWEST).prune();
        assertThat(result.failures()).containsExactly("cannot delete " + failing.path() + ": denied");
        assertThat(result.locked()).containsExactly(held.name());
        assertThat(names("v2/")).doesNotContain(other.path());
        prune();
        assertThat(names("v2/")).doesNotContain(failing.path());
    }

    @Test
    void aFreshClusterDisplacesTheOldOneOnlyAfterAWeek() throws IOException {
        twoChains();
        verify();
        history.pass(Duration.ofDays(100).toSeconds());
        history.begin(archive, 1);
        for (int day = 0; day < 7; day++) {
            history.base(archive, 1);
            verify();
            prune();
            assertThat(archive.plan(new Target.Latest(), 1).revision()).isEqualTo(5);
            history.pass(Duration.ofDays(1).toSeconds());
        }
        prune();
        assertThat(names("v2/")).hasSize(1);
    }

    @Test
    void periodsKeepTheirLastBaseAndTheWindowKeepsEveryMoment() throws IOException {
        Instant start = Instant.parse("2023-12-29T12:00:00Z");
        history.now = start;
        history.begin(archive, 1);
        for (int day = 1; day <= 50; day++) {
            history.now = start.plus(Duration.ofDays(day));
            history.delta(archive, 1, 2L * day, 2L * day + 1, leases(Map.of((long) day, 9L), Set.of(), 0));
            history.base(archive, 2L * day + 1);
        }
        verify();
        Retention.Policy policy = Retention.Policy.periodic(Map.of(
                Retention.Period.DAILY,
                4L,
                Retention.Period.WEEKLY,
                2L,
                Retention.Period.MONTHLY,
                2L,
                Retention.Period.YEARLY,
                5L));
        History.pruner(archive, new Retention(policy, Duration.ZERO, Duration.ofHours(30), Duration.ZERO))
                .prune();
        Timeline left = Check.present(archive.catalog().current());
        assertThat(left.bases())
                .map(base -> base.time().toString().substring(5, 10))
                .containsExactly("12-31", "01-31", "02-11", "02-14", "02-15", "02-16", "02-17");
        assertThat(left.spans(unused -> true).getLast()).hasToString("95-101");
        assertThat(left.seen()).hasSizeLessThan(12);
        assertThat(plan(98).leases().ttls()).containsKey(49L);
    }
}

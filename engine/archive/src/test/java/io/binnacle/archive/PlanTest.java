package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a target needs, and why it cannot be had. */
class PlanTest extends ArchiveCase {

    private Plan at(Instant time) throws IOException {
        return archive.plan(new Target.Time(time), 0);
    }

    @Test
    void onlyAnUntouchedStoreIsEmpty() throws IOException {
        assertThatThrownBy(this::restore).matches(failure -> ((Unrestorable) failure).empty());
        store.delete(history.begin(archive, 1).path());
        assertThatThrownBy(this::restore).matches(failure -> !((Unrestorable) failure).empty());
    }

    @Test
    void aMissingLastDeltaIsNamedWithWhatRemains() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 2, 4);
        Item last = history.delta(archive, 5, 7);
        store.delete(last.path());
        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("revisions 5-7", last.path(), "restorable: revisions 1-4 of timeline 1");
        history.replay(archive, plan(4));
        assertThatThrownBy(() -> plan(8)).hasMessageContaining("end at revision 7");
    }

    @Test
    void aRevisionThatNoDeltaHoldsComesFromInsideALaterBase() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 2, 4);
        Item later = history.base(archive, 9);
        Plan plan = plan(7);
        assertThat(plan.rewinds()).isTrue();
        assertThat(plan.base()).isEqualTo(later);
        assertThat(plan.warnings()).singleElement().asString().contains("5-7");
    }

    @Test
    void anOlderBaseStandsInForADamagedOne() throws IOException {
        Item older = history.begin(archive, 1);
        Item newer = history.base(archive, 3);
        history.delta(archive, 2, 5);
        assertThat(restore().base()).isEqualTo(newer);
        Plan plan = archive.plan(archive.catalog(), new Target.Latest(), 0, Set.of(newer.path()));
        assertThat(plan.base()).isEqualTo(older);
        assertThat(plan.warnings()).singleElement().asString().contains(newer.path());
    }

    @Test
    void leasesCompactionAndHashesAreThoseOfTheTarget() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 1, 2, 4, leases(Map.of(7L, 70L), Set.of(), 2));
        history.delta(archive, 1, 5, 8, leases(Map.of(8L, 80L), Set.of(7L), 7));
        LiveHash hash = new LiveHash(8, 7, 0xffffffffL);
        Instant before = history.now;
        history.pass(1);
        archive.idle(1, 0, 8, new Observation(Map.of(9L, 90L), Set.of(), true, 7, 0, hash, Bytes.EMPTY));
        archive = history.open(store);
        assertThat(plan(6).leases().granted()).isEqualTo(Map.of(7L, 70L));
        assertThat(plan(6).leases().ttls()).containsEntry(8L, 80L);
        assertThat(plan(6).compactRevision()).isEqualTo(2);
        assertThat(plan(6).hashes()).isEmpty();
        assertThat(at(before).leases().granted()).isEqualTo(Map.of(8L, 80L));
        assertThat(at(before).leases().ended()).containsExactly(7L);
        assertThat(plan(8).leases().granted()).isEqualTo(Map.of(9L, 90L));
        assertThat(plan(8).leases().complete()).isTrue();
        assertThat(plan(8).hashes()).containsExactly(hash);
    }

    @Test
    void aTimeLeadsToTheRevisionAndTimelineOfThatMoment() throws IOException {
        Instant start = history.begin(archive, 10).time();
        history.delta(archive, 11, 13);
        history.pass(100);
        archive.putBase(1, history.file(1, 20, false), leases(Map.of(), Set.of(), 18));
        assertThatThrownBy(() -> plan(15)).hasMessageContainingAll("revisions 14-15", "10-13, 20");
        history.begin(archive, 1);
        assertThat(at(start).revision()).isEqualTo(10);
        assertThat(at(start.plusMillis(2999)).revision()).isEqualTo(12);
        assertThat(at(start.plusSeconds(3)).revision()).isEqualTo(13);
        assertThatThrownBy(() -> at(start.minusNanos(1))).hasMessageContaining("begin at " + start);
        assertThatThrownBy(() -> at(start.plusSeconds(50))).hasMessageContaining("gap after revision 13");
        assertThat(at(history.pass(5)).warnings())
                .singleElement()
                .asString()
                .contains("timeline 2 ends with revision 1");
    }

    @Test
    void aTimeWithinAnOutageWarnsButOneWithinIdlenessDoesNot() throws IOException {
        Instant idle = history.begin(archive, 1).time().plusSeconds(100);
        for (int period = 0; period < 10; period++) {
            history.pass(20);
            archive.idle(1, 0, 1, Observation.NONE);
        }
        Instant stopped = history.delta(archive, 2, 3).time();
        history.pass(600);
        Instant resumed = history.delta(archive, 4, 9).firstTime();
        history.delta(archive, 10, 10);
        assertThat(at(idle).warnings()).isEmpty();
        assertThat(at(stopped.plusSeconds(300)).warnings())
                .singleElement()
                .asString()
                .contains(stopped + " to " + resumed, "from 4 on");
    }

    @Test
    void withKeysAnUnencryptedObjectIsPointedOut() throws IOException {
        Item plain = history.begin(archive, 1);
        history.keys = History.keys("a");
        history.delta(archive, 2, 3);
        assertThat(restore().warnings()).singleElement().asString().endsWith(plain.path());
        history.base(archive, 3);
        assertThat(restore().warnings()).isEmpty();
    }

    @Test
    void aTimeFindsTheBaseWithTheUsersOfThatMoment() throws IOException {
        Item before = history.begin(archive, 10);
        Item after = history.base(archive, 10);
        assertThat(at(before.time()).base()).isEqualTo(before);
        assertThat(at(after.time()).base()).isEqualTo(after);
    }

    @Test
    void aRestoredClusterInheritsThePastOfItsParent() throws IOException {
        history.begin(archive, 1);
        history.delta(archive, 2, 9);
        TimelineStart restored = History.accepted(archive, History.CLUSTER, 1, 5);
        archive.beginTimeline(restored, history.file(2, 5, false), Observation.NONE);
        history.delta(archive, 6, 7);
        assertThat(restore().revision()).isEqualTo(7);
        assertThat(plan(4).timeline()).isEqualTo(1);
        assertThat(plan(5).timeline()).isEqualTo(2);
        assertThatThrownBy(() -> plan(6)).hasMessageContainingAll("timeline 1 (", "timeline 2 (", "--timeline");
        assertThat(archive.plan(new Target.Revision(6), 2).timeline()).isEqualTo(2);
        assertThat(plan(8).timeline()).isOne();
        assertThat(plan(8).warnings()).singleElement().asString().contains("timeline 2 does not hold it");
        assertThat(archive.plan(new Target.Latest(), 1).revision()).isEqualTo(9);
        assertThatThrownBy(() -> archive.plan(new Target.Latest(), 3)).hasMessageContaining("no timeline 3");
    }
}

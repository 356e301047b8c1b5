package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.RetentionRequest.Caller;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Observation;
import io.binnacle.archive.journal.Users;
import io.binnacle.archive.journal.Verdict;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The settings that an archive owns, and what runs with other flags can do to them. */
class BranchSettingsTest extends ArchiveCase {
    private static final Retention THREE_DAYS =
            new Retention(Retention.Policy.EXPONENTIAL, Duration.ZERO, Duration.ofDays(3), Duration.ofDays(7));

    /** Two chains, of which the second makes the first unnecessary. */
    private void chainsAfter(long revision) throws IOException {
        history.delta(archive, revision + 1, revision + 2);
        history.base(archive, revision + 2);
        verify();
    }

    private Pruner.Result prune(RetentionRequest request) throws IOException {
        return new Pruner(history.open(store), request).prune();
    }

    @Test
    void aOneOffRunCanOnlyMakeTheArchiveKeepMore() throws IOException {
        history.begin(archive, 1);
        assertThat(prune(Requests.of(THREE_DAYS, Caller.ONE_OFF)).notes()).isEmpty();
        chainsAfter(1);
        Pruner.Result bare = prune(RetentionRequest.none(Caller.ONE_OFF));
        assertThat(bare.retention()).isEqualTo(THREE_DAYS);
        assertThat(bare.notes()).isEmpty();
        Pruner.Result less = prune(Requests.of(NEWEST, Caller.ONE_OFF));
        assertThat(less.deleted()).isEmpty();
        assertThat(less.notes()).anyMatch(note -> note.contains("prune --set-retention"));
        Retention.Policy yearly = Retention.Policy.periodic(Map.of(Retention.Period.YEARLY, 3L));
        prune(new RetentionRequest(Caller.ONE_OFF, yearly, null, null, null));
        assertThat(archive.branchSettings().retention()).asString().contains("72h", "exponential", "yearly:3");
        assertThat(prune(Requests.of(NEWEST, Caller.OPERATOR)).deleted()).hasSize(2);
    }

    @Test
    void theLargestLimitOnBasesSurvivesARunWithoutFlags() throws IOException {
        Retention all =
                new Retention(Retention.Policy.limit(Long.MAX_VALUE), Duration.ZERO, Duration.ZERO, Duration.ZERO);
        history.begin(archive, 1);
        prune(Requests.of(all, Caller.SERVICE));

        assertThat(prune(RetentionRequest.none(Caller.ONE_OFF)).retention()).isEqualTo(all);
    }

    @Test
    void aServiceSaysWhatItsFlagsChangeAndThenFollowsTheJournal() throws IOException {
        history.begin(archive, 1);
        prune(Requests.of(THREE_DAYS, Caller.SERVICE));
        chainsAfter(1);
        Pruner service = new Pruner(archive, new RetentionRequest(Caller.SERVICE, NEWEST.policy(), null, null, null));
        Pruner.Result first = service.prune();
        assertThat(first.notes()).singleElement().asString().contains("exponential", "newest:1");
        assertThat(first.retention().window()).isEqualTo(THREE_DAYS.window());
        prune(Requests.of(THREE_DAYS, Caller.OPERATOR));
        assertThat(service.prune().retention()).isEqualTo(THREE_DAYS);
    }

    @Test
    void backupsFromBeforeTheRulesWereRecordedStayUntilSomeoneStatesThem() throws IOException {
        history.begin(archive, 1);
        chainsAfter(1);
        for (String record : names("binnacle")) store.delete(record);
        List<String> inherited = names("v2/");
        archive = history.open(store);
        archive.adopt();
        verify();
        assertThat(prune(Requests.of(NEWEST, Caller.ONE_OFF)).notes())
                .singleElement()
                .asString()
                .contains("never recorded");
        chainsAfter(3);
        assertThat(prune(RetentionRequest.none(Caller.SERVICE)).deleted()).hasSize(1);
        assertThat(names("v2/")).containsAll(inherited);
        assertThat(prune(Requests.of(NEWEST, Caller.SERVICE)).deleted()).hasSameSizeAs(inherited);
    }

    @Test
    void settingsAreStoredAsATimelineThatEarlierReleasesPassOver() throws IOException {
        history.checkpointRecords = 1;
        archive = history.open(store);
        history.begin(archive, 1);
        archive.recordMembers(History.CLUSTER, 3);
        assertThat(Bytes.of(store.bytes(names("binnacle").getLast())).toUtf8())
                .contains("T" + "\0".repeat(31) + "\2\0\11members=3");
        archive.recordMembers(History.CLUSTER + 1, 5);
        chainsAfter(1);
        History.trim(archive);
        BranchSettings settings = history.open(store).branchSettings();
        assertThat(settings.get(Setting.MEMBERS)).isEqualTo(3);
        assertThat(settings.clusterId()).isEqualTo(History.CLUSTER);
        history.begin(archive, 9);
        assertThat(archive.branchSettings().get(Setting.MEMBERS)).isZero();
    }

    @Test
    void anAdoptedTimelineGetsTheIdOfTheClusterThatContinuesIt() throws IOException {
        history.begin(archive, 1);
        for (String record : names("binnacle")) store.delete(record);
        archive = history.open(store);
        archive.adopt();
        archive.recordMembers(7, 1);
        archive.recordMembers(8, 3);
        Archive fresh = history.open(store);
        assertThat(fresh.branchSettings().clusterId()).isEqualTo(7);
        assertThat(fresh.branchSettings().get(Setting.MEMBERS)).isOne();
        assertThat(Check.present(fresh.catalog().current()).origin().clusterId())
                .isEqualTo(7);
    }

    @Test
    void aMembersOwnRestoreLeavesAnotherProgramsObjectsInherited() throws IOException {
        history.begin(archive, 1);
        for (String record : names("binnacle")) store.delete(record);
        archive = history.open(store);
        new Approvals(archive).succeed(archive.catalog().tree(), 1, 7);
        Catalog adopted = archive.adopt();
        assertThat(adopted.settings().get(Setting.INHERITED_SECONDS)).isPositive();
        assertThat(TimelineStart.placeFor(adopted.tree(), 7)).isEqualTo(new TimelineStart.Takeover());
    }

    @Test
    void storedClaimsAndRefusalsAreReadWithoutTheirPositions() throws IOException {
        history.begin(archive, 1);
        archive.append(new Fact.Configured(9, Map.of("consent", "c@2/17", "refused", "a/1797829168,b/5", "x", "y")));
        archive.recordMembers(History.CLUSTER, 3);
        BranchSettings settings = history.open(store).branchSettings();
        assertThat(settings.get(Setting.APPROVAL)).isEqualTo(new Setting.Claim(0xc, 2));
        assertThat(settings.get(Setting.REFUSED)).containsExactly(0xaL, 0xbL);
        assertThat(settings.get(Setting.ASKING)).isEmpty();
        assertThat(settings.recorded().values()).containsEntry("x", "y").containsEntry("members", "3");
    }

    @Test
    void everyRefusalIsRememberedHoweverManyFollow() throws IOException {
        history.begin(archive, 1);
        List<Long> earlier = new Random(1).longs(5000).boxed().toList();
        archive.configure(settings -> settings.with(Setting.REFUSED, earlier));
        new Approvals(archive).refuse(7);
        archive.recordMembers(History.CLUSTER, 3);

        BranchSettings read = history.open(store).branchSettings();
        assertThat(read.get(Setting.REFUSED)).startsWith(7L).endsWith(earlier.toArray(Long[]::new));
        assertThat(read.get(Setting.MEMBERS)).isEqualTo(3);
    }

    @Test
    void aDisputeAndTheUsersAreStoredAsTextAndASignAndReadAsTheirTypes() throws IOException {
        history.begin(archive, 1);
        archive.judged(History.latest(archive), new Verdict.Disputed("in a key"));
        archive.idle(1, 0, 1, new Observation(Map.of(), Set.of(), false, 0, 5, null, Bytes.EMPTY));

        assertThat(new String(store.bytes(names("binnacle").getLast()), StandardCharsets.ISO_8859_1))
                .contains("\377".repeat(7) + "\373", "the cluster's data differs from the backup in a key");
        Catalog read = history.open(store).catalog();
        assertThat(Check.present(read.lastVerdict()).verdict()).isEqualTo(new Verdict.Disputed("in a key"));
        assertThat(read.facts(Fact.Seen.class).getLast().users()).isEqualTo(new Users.Live(5));
    }

    @Test
    void nothingReachesAnEncryptedArchiveWithoutItsKeyUntilSomeoneAllowsIt() throws IOException {
        history.keys = History.keys("a");
        history.begin(archive, 1);
        Archive careless = history.open(HookedStore.once(store, "create", event -> {
            throw new AssertionError(event);
        }));
        for (Keyring other : List.of(Keyring.NONE, History.keys("b"))) {
            history.keys = other;
            assertThatThrownBy(() -> history.base(careless, 2))
                    .isInstanceOf(SettingsConflict.class)
                    .hasMessageContaining("accept --other-key");
            assertThatThrownBy(() -> history.delta(careless, 2, 3)).isInstanceOf(SettingsConflict.class);
        }
        history.keys = Keyring.NONE;
        MemoryStore plain = new MemoryStore();
        history.begin(history.open(plain), 5);
        assertThatThrownBy(() -> new Copier(history.open(plain), careless, 1).copy(-1, Instant.MIN))
                .isInstanceOf(SettingsConflict.class);
        new Approvals(archive).acceptOtherKey();
        assertThat(history.base(archive, 2).name().encrypted()).isFalse();
    }

    @Test
    void anArchiveWithoutSettingsIsEncryptedIfItsNewestObjectIs() throws IOException {
        history.keys = History.keys("a");
        history.begin(archive, 1);
        for (String record : names("binnacle")) store.delete(record);
        history.keys = Keyring.NONE;
        archive = history.open(store);
        archive.adopt();
        assertThatThrownBy(archive::requireKeys).isInstanceOf(SettingsConflict.class);
    }
}

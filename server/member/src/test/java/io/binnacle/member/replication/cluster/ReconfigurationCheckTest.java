package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Members can be added or removed only if quorum is preserved. */
class ReconfigurationCheckTest {

    private static final long SELF = 1;
    private static final long NOW = TimeUnit.HOURS.toNanos(1);
    private static final long LONG_AGO = NOW - TimeUnit.SECONDS.toNanos(6);
    private static final long JUST_NOW = NOW - TimeUnit.SECONDS.toNanos(4);

    private final List<Member> members = new ArrayList<>();
    private final Map<Long, Long> active = new HashMap<>();

    private void member(long id, boolean learner, boolean started, long since) {
        members.add(new Member(id, List.of("http://127.0.0.1:" + id), learner, started ? "m" + id : "", List.of()));
        active.put(id, since);
    }

    /** Adds the given number of voters, all started and connected for a long time. */
    private void voters(int count) {
        for (long id = SELF; id < SELF + count; id++) member(id, false, true, LONG_AGO);
    }

    private ReconfigurationCheck check() {
        Membership.State state =
                new Membership.State(List.copyOf(members), Set.of(), null, new Membership.Downgrade(false, ""));
        return new ReconfigurationCheck(
                state, SELF, id -> active.getOrDefault(id, Transport.INACTIVE), NOW - TimeUnit.SECONDS.toNanos(5));
    }

    @Test
    void aLoneMemberMayBeJoinedByAnybody() {
        voters(1);

        assertThat(check().mayAdd(false)).isNull();
        assertThat(check().mayAdd(true)).isNull();
    }

    @Test
    void theSecondOfTwoMustHaveStartedBeforeAThirdComes() {
        voters(1);
        member(2, false, false, Transport.INACTIVE);

        assertThat(check().mayAdd(false)).isEqualTo(Refusal.NOT_ENOUGH_STARTED);
        assertThat(check().mayAdd(true)).isEqualTo(Refusal.UNHEALTHY);
    }

    @Test
    void anUnstartedMemberOfThreeIsToldBeforeAnUnconnectedOne() {
        voters(2);
        member(3, false, false, Transport.INACTIVE);

        assertThat(check().mayAdd(false)).isEqualTo(Refusal.NOT_ENOUGH_STARTED);
    }

    @Test
    void theNewcomerCountsAsAbsentSoThreeOfThreeAreNeeded() {
        voters(3);
        assertThat(check().mayAdd(false)).isNull();

        active.put(3L, Transport.INACTIVE);

        assertThat(check().mayAdd(false)).isEqualTo(Refusal.UNHEALTHY);
        assertThat(check().mayAdd(true)).isEqualTo(Refusal.UNHEALTHY);
    }

    @Test
    void fiveSecondsOfConnectionAreNeeded() {
        voters(3);
        active.put(2L, JUST_NOW);

        assertThat(check().mayAdd(false)).isEqualTo(Refusal.UNHEALTHY);
    }

    @Test
    void learnersCountForNothing() {
        voters(1);
        member(2, true, true, LONG_AGO);

        assertThat(check().mayAdd(false)).isNull();
        assertThat(check().mayRemove(2)).isNull();
        assertThat(check().mayRemove(SELF)).isEqualTo(Refusal.NOT_ENOUGH_STARTED);
    }

    @Test
    void theOnlyVoterMayNotGo() {
        voters(1);

        assertThat(check().mayRemove(SELF)).isEqualTo(Refusal.NOT_ENOUGH_STARTED);
    }

    @Test
    void whileAMemberIsDownItMayBeRemovedButALiveOneMayNot() {
        voters(3);
        active.put(3L, Transport.INACTIVE);

        assertThat(check().mayRemove(3)).isNull();
        assertThat(check().mayRemove(2)).isEqualTo(Refusal.UNHEALTHY);
        assertThat(check().mayRemove(SELF)).isEqualTo(Refusal.UNHEALTHY);
    }

    @Test
    void ofThreeThatAreThereAnyMayGo() {
        voters(3);

        for (long id = 1; id <= 3; id++) {
            assertThat(check().mayRemove(id)).as("member %d", id).isNull();
        }
    }

    @Test
    void ofTwoEitherMayGoWhileBothAreThere() {
        voters(2);

        assertThat(check().mayRemove(2)).isNull();
        assertThat(check().mayRemove(SELF)).isNull();
    }

    @Test
    void anUnknownMemberIsLeftToTheLogToRefuse() {
        voters(3);

        assertThat(check().mayRemove(777)).isNull();
    }

    @Test
    void aLearnerIsPromotedWhereAQuorumHasStarted() {
        voters(1);
        member(2, true, true, LONG_AGO);
        assertThat(check().mayPromote()).isNull();

        member(3, false, false, LONG_AGO);
        member(4, false, false, LONG_AGO);

        assertThat(check().mayPromote()).isEqualTo(Refusal.NOT_ENOUGH_STARTED);
    }
}

package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.LeaseCheckpoint;
import io.binnacle.api.etcdserverpb.LeaseCheckpointRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.state.commands.Leases.Renewal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Only the leader tracks lease time; every member tracks which leases exist. */
class LeasesTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final AppliedState state = new AppliedState();

    @Test
    void aGrantRaisesShortTimesAndRefusesLongOnesAndTakenIds() {
        assertThat(grant(1, 0)).isEqualTo("ok");
        assertThat(grant(-5, -7)).isEqualTo("ok");
        assertThat(grant(1, 10)).isEqualTo("LEASE_EXISTS");
        assertThat(grant(2, Leases.TTL_SECONDS_MAX)).isEqualTo("ok");
        assertThat(grant(3, Leases.TTL_SECONDS_MAX + 1)).isEqualTo("LEASE_TTL_TOO_LARGE");
        assertThat(found(1).ttlSeconds()).isEqualTo(AppliedState.TTL_SECONDS_MIN);
        assertThat(found(-5).ttlSeconds()).isEqualTo(AppliedState.TTL_SECONDS_MIN);
        assertThat(state.store.revision()).as("a grant uses no revision").isEqualTo(1);
    }

    @Test
    void aHandOverShortensOnlyLeasesThatWereNeitherRenewedNorGrantedAgainSince() {
        Leases leases = state.leases;
        for (long id = 1; id <= 3; id++) grant(id, 100);
        leases.promote(0, 0);
        leases.expectHandover(5);
        leases.demote(5, 90 * SECOND);
        Leases.Handover times = Check.present(leases.takeHandover());
        revoke(3);
        grant(3, 100);
        leases.promote(0, 0);
        leases.renew(2, 0);

        leases.resume(times, SECOND);

        assertThat(leases.takeExpired(9, 11 * SECOND - 1)).isEmpty();
        assertThat(leases.takeExpired(9, 99 * SECOND)).containsExactly(1L);
    }

    @Test
    void aCallerThatStopsWaitingForTheEndOfALeaseIsForgotten() {
        grant(1, 10);
        state.leases.promote(0, 0);
        state.leases.takeExpired(1, 10 * SECOND);
        List<String> called = new ArrayList<>();
        Runnable impatient = found(1).whenEnded(() -> called.add("impatient"));
        Runnable patient = found(1).whenEnded(() -> called.add("patient"));

        impatient.run();
        assertThat(found(1).endListeners()).isEqualTo(1);
        revoke(1);

        assertThat(called).containsExactly("patient");
        patient.run(); // no effect
    }

    @Test
    void aRevocationDeletesTheKeysInOneRevisionAndInOrder() {
        grant(1, 10);
        for (String key : List.of("c", "a", "b")) put(key, 1);
        long before = state.store.revision();
        state.changed.clear();

        assertThat(revoke(1)).isEqualTo("ok");

        assertThat(state.store.revision()).isEqualTo(before + 1);
        assertThat(state.changed).hasSize(1);
        assertThat(state.changed.getFirst().events())
                .extracting(event -> event.key().toUtf8())
                .containsExactly("a", "b", "c");
        assertThat(revoke(1)).isEqualTo("LEASE_NOT_FOUND");
        grant(2, 10);
        long without = state.store.revision();
        assertThat(revoke(2)).isEqualTo("ok");
        assertThat(state.store.revision()).as("no keys, no revision").isEqualTo(without);
    }

    @Test
    void theHeapOfLeasesIsTheSameAfterARestartAndIsFreedAtTheirEnd() throws Exception {
        grant(1, 10);
        grant(2, 100);
        long bare = state.leases.heapBytes();
        assertThat(state.leases.briefBytes()).isPositive().isEqualTo(bare / 2);
        for (int key = 0; key < FewKeys.SIZE_MAX; key++) put("k" + key, 1);
        assertThat(state.leases.heapBytes()).as("the index counts the keys").isEqualTo(bare);
        put("one more", 1);

        assertThat(state.leases.heapBytes()).isGreaterThan(bare);
        assertThat(new AppliedState(state.backend).leases.heapBytes()).isEqualTo(state.leases.heapBytes());
        revoke(1);
        revoke(2);
        assertThat(state.leases.heapBytes()).isZero();
        assertThat(state.leases.briefBytes()).isZero();
    }

    @Test
    void aLeasesKeysAreSortedHoweverManyItHas() {
        grant(1, 10);
        Set<Bytes> expected = new TreeSet<>();
        for (int step = 0; step < 100; step++) {
            String key = "k" + step * 7 % (1 + step / 4);
            boolean leased = step % 3 > 0;
            put(key, leased ? 1 : 0);
            if (leased) expected.add(Bytes.utf8(key));
            else expected.remove(Bytes.utf8(key));

            assertThat(found(1).keys()).containsExactlyElementsOf(expected);
        }
        assertThat(found(1).hasSkipList()).isTrue();
    }

    @Test
    void aKeyBelongsToItsLastLeaseAlone() {
        grant(1, 10);
        grant(2, 10);
        put("k", 1);
        put("k", 2);

        assertThat(found(1).keys()).isEmpty();
        assertThat(found(2).keys()).containsExactly(Bytes.utf8("k"));
        put("k", 0);
        assertThat(found(2).keys()).isEmpty();
        assertThat(tryPut("k", 99)).isEqualTo("LEASE_NOT_FOUND");
    }

    @Test
    void onlyALeaderLetsLeasesExpireAndNeverEarly() {
        grant(1, 10);
        assertThat(state.leases.takeExpired(500, 1000 * SECOND)).isEmpty();
        assertThat(state.leases.renew(1, 0)).isInstanceOf(Renewal.NotPrimary.class);

        state.leases.promote(SECOND, 0);
        assertThat(state.leases.takeExpired(500, 11 * SECOND - 1)).isEmpty();
        assertThat(state.leases.takeExpired(500, 11 * SECOND)).containsExactly(1L);
        assertThat(state.leases.renew(1, 11 * SECOND)).isInstanceOf(Renewal.Expired.class);
        assertThat(state.leases.takeExpired(500, 11 * SECOND))
                .as("just given out")
                .isEmpty();
        assertThat(state.leases.takeExpired(500, 12 * SECOND))
                .as("not revoked yet")
                .containsExactly(1L);

        state.leases.demote();
        assertThat(state.leases.takeExpired(500, 1000 * SECOND)).isEmpty();
    }

    /** An event loop reads the clock, and the apply agent takes the lease before the loop goes on. */
    @Test
    void aLeaseThatWasGivenToTheRevokerIsNotRenewedByACallerWhoReadTheClockEarlier() {
        state.leases.promote(0, 0);
        grant(1, 10);
        assertThat(state.leases.takeExpired(9, 10 * SECOND)).containsExactly(1L);

        assertThat(state.leases.renew(1, 10 * SECOND - 1))
                .as("the late renewal")
                .isInstanceOf(Renewal.Expired.class);
        assertThat(state.leases.takeExpired(9, 13 * SECOND))
                .as("a failed revocation")
                .containsExactly(1L);
        revoke(1);
        assertThat(state.leases.renew(1, 13 * SECOND)).isInstanceOf(Renewal.Unknown.class);
    }

    @Test
    void aLeaseWhoseRevocationWasLostWithTheLeadershipLivesAndExpiresUnderTheNext() {
        state.leases.promote(0, 0);
        grant(1, 10);
        state.leases.takeExpired(9, 10 * SECOND);
        state.leases.demote();
        state.leases.promote(0, 20 * SECOND);

        assertThat(state.leases.renew(1, 21 * SECOND)).isEqualTo(new Renewal.Renewed(10));
        assertThat(state.leases.takeExpired(9, 31 * SECOND - 1)).isEmpty();
        assertThat(state.leases.takeExpired(9, 31 * SECOND)).containsExactly(1L);
    }

    @Test
    void aRenewalDoesNotWaitForTheRevocationOfALeaderThatHasJustStopped() {
        state.leases.promote(0, 0);
        grant(1, 10);
        assertThat(state.leases.renew(1, 10 * SECOND)).isInstanceOf(Renewal.Expired.class);
        state.leases.demote();

        List<Renewal> again = new ArrayList<>();
        found(1).whenEnded(() -> again.add(state.leases.renew(1, 10 * SECOND)));
        assertThat(again).as("the next attempt").containsExactly(new Renewal.NotPrimary());
    }

    @Test
    void aRenewalThatComesAfterItsLeaseWasHandedOverIsRefused() {
        state.leases.promote(0, 0);
        grant(1, 10);
        found(1).suspend(); // as a hand-over does just after the caller has seen this member lead

        assertThat(state.leases.renew(1, 8 * SECOND)).isEqualTo(new Renewal.NotPrimary());
        assertThat(found(1).expiryNanos()).isEqualTo(Lease.NEVER);
    }

    @Test
    void aRenewalThatIsOvertakenDoesNotShortenTheLaterOne() {
        state.leases.promote(0, 0);
        grant(1, 10);
        state.leases.renew(1, 9 * SECOND);
        state.leases.renew(1, 8 * SECOND);
        assertThat(state.leases.takeExpired(9, 19 * SECOND - 1))
                .as("expired early")
                .isEmpty();
    }

    @Test
    void aRenewedLeaseLivesItsWholeTimeAgain() {
        state.leases.promote(0, 0);
        state.nowNanos = 0;
        grant(1, 10);

        assertThat(state.leases.renew(1, 9 * SECOND)).isEqualTo(new Renewal.Renewed(10));
        assertThat(state.leases.takeExpired(500, 19 * SECOND - 1)).isEmpty();
        assertThat(state.leases.takeExpired(500, 19 * SECOND)).containsExactly(1L);
        assertThat(state.leases.renew(7, 0)).isInstanceOf(Renewal.Unknown.class);
    }

    @Test
    void aNewLeaderGoesOnFromTheLastCheckpointAndRestartKeepsIt() throws Exception {
        state.apply(
                Kind.CLUSTER_VERSION_SET,
                io.binnacle.api.membershippb.ClusterVersionSetRequest.newBuilder()
                        .setVer("3.7.0"));
        grant(1, 100);
        put("k", 1);
        state.apply(
                Kind.LEASE_CHECKPOINT,
                LeaseCheckpointRequest.newBuilder()
                        .addCheckpoints(LeaseCheckpoint.newBuilder().setID(1).setRemainingTTL(30)));

        AppliedState again = new AppliedState(state.backend);
        again.leases.promote(0, 0);

        assertThat(again.leases.takeExpired(500, 30 * SECOND - 1)).isEmpty();
        assertThat(again.leases.takeExpired(500, 30 * SECOND)).containsExactly(1L);
        Lease restored = again.leases.find(1);
        assertThat(restored == null ? null : restored.keys()).containsExactly(Bytes.utf8("k"));
    }

    @Test
    void aLeaseIsRenewedOnceItsCheckpointIsForgotten() {
        state.leases.promote(0, 0);
        state.nowNanos = 0;
        grant(1, 100);
        state.leases.checkpoint(1, 30, true);

        assertThat(state.leases.renew(1, 20 * SECOND)).isInstanceOf(Renewal.Checkpointed.class);
        assertThat(found(1).remainingNanos(20 * SECOND))
                .as("it must not end while the log is written")
                .isEqualTo(100 * SECOND);
        state.apply(Kind.LEASE_CHECKPOINT, Leases.wholeAgain(1), Identity.NONE);

        assertThat(state.leases.renew(1, 21 * SECOND)).isEqualTo(new Renewal.Renewed(100));
        state.leases.promote(0, 0);
        assertThat(found(1).remainingNanos(0)).isEqualTo(100 * SECOND);
    }

    @Test
    void aCrowdOfLeasesExpiresAtABoundedRateUnderANewLeader() {
        for (int id = 1; id <= 5000; id++) grant(id, 10);

        state.leases.promote(0, 0);

        TreeMap<Long, Integer> perSecond = new TreeMap<>();
        int all = 0;
        for (long halves = 20; all < 5000 && halves < 200; halves++) {
            List<Long> taken = state.leases.takeExpired(10_000, halves * SECOND / 2);
            taken.forEach(this::revoke);
            perSecond.merge(halves / 2, taken.size(), Integer::sum);
            all += taken.size();
        }
        assertThat(all).isEqualTo(5000);
        assertThat(perSecond.values()).allMatch(count -> count <= 750);
        assertThat(perSecond.firstKey()).isEqualTo(10);
    }

    @Test
    void aRevokedLeaseLeavesTheExpiryQueue() {
        state.leases.promote(0, 0);
        grant(1, 1_000_000);
        grant(2, 10);
        grant(3, 10);
        grant(4, 1_000_000);
        state.leases.renew(2, 5 * SECOND);
        assertThat(state.leases.takeExpired(10, 11 * SECOND)).containsExactly(3L); // requeues 2 and 3

        for (long id = 1; id <= 3; id++) revoke(id);

        assertThat(state.leases.scheduled()).isEqualTo(1);
    }

    @Test
    void aReusedIdExpiresOnce() {
        state.leases.promote(0, 0);
        grant(1, 10);
        revoke(1);
        grant(1, 20);

        assertThat(state.leases.takeExpired(10, 21 * SECOND)).containsExactly(1L);
    }

    private String grant(long id, long ttl) {
        return said(state.apply(
                Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl)));
    }

    private String revoke(long id) {
        return said(
                state.apply(Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(id)));
    }

    private void put(String key, long lease) {
        assertThat(tryPut(key, lease)).isEqualTo("ok");
    }

    private String tryPut(String key, long lease) {
        Put put = new Put(Bytes.utf8(key), Bytes.utf8("v"), lease, false, false, false);
        return said(state.apply(Kind.PUT, put.encoded(), Identity.NONE));
    }

    private Lease found(long id) {
        Lease lease = state.leases.find(id);
        if (lease == null) throw new AssertionError("no lease " + id);
        return lease;
    }

    private static String said(Outcome outcome) {
        return outcome instanceof Outcome.Refused(Refusal why) ? why.name() : "ok";
    }
}

package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.putOf;
import static io.binnacle.sim.ApiCalls.putOp;
import static io.binnacle.sim.ApiCalls.rangeOf;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Regression tests for data divergence, data loss and stale responses reported in etcd's issue tracker. Each test's
 * name states what must not happen here. Watchers are tested separately.
 */
class KnownInconsistenciesTest {

    /** Cuts a host's power just before the n-th change of its database. */
    private static void failPower(Host host, int after) {
        int[] left = {after};
        host.disk()
                .faults(operation ->
                        operation.kind().mutates() && operation.path().endsWith("db") && left[0]-- <= 0
                                ? new DiskFault.PowerLoss()
                                : null);
    }

    /** Known etcd bug: the applied index was stored separately from the data it covers. */
    @Test
    void aCrashInTheMiddleOfACommitAppliesNoEntryTwiceAndLosesNone() throws Exception {
        Script script = new Script(1, 3, 10_000);
        for (int round = 0; round < 14; round++) {
            Host victim = script.follower();
            failPower(victim, round);
            for (int put = 0; !script.deaths.containsKey(victim); put++) {
                script.put(script.leader(), "k" + put % 5, "round " + round);
            }
            script.core.powerCycle(victim);
            script.converged();
        }
    }

    /** Known etcd bug: a sole member responded before the entry was on disk. */
    @Test
    void aSoleMemberAnswersNoWriteThatAPowerLossCanStillTake() throws Exception {
        for (int seed = 1; seed <= 15; seed++) {
            Script script = new Script(seed, 1, 10_000);
            Host host = script.hosts.getFirst();
            var pending = script.api.sendPut(host, "k", "v" + seed, 5 * SECOND);
            while (pending.answer == null) script.run(20_000);

            script.core.powerCycle(host);

            assertThat(script.api.value(host, "k")).isEqualTo("v" + seed);
        }
    }

    /**
     * Known etcd bugs: the auth revision was not restored, or not together with the data, so members disagreed on which
     * writes to allow.
     */
    @Test
    void membersThatStartAgainOrTakeASnapshotHaveTheUsersAndTheirRevisionOfTheOthers() throws Exception {
        Script script = new Script(2, 3, 40);
        script.core.addUser("root");
        script.core.powerCycle(script.follower());
        script.core.commit(AuthEnableRequest.newBuilder());
        script.core.powerCycle(script.leader());
        Host away = script.follower();
        script.isolate(away, true);
        script.leaderOtherThan(away);
        for (int at = 0; at < 120; at++) {
            if (at % 10 == 0) script.core.addUser("u" + at);
            script.core.commit(putOf("k" + at % 7, "v").toBuilder());
        }
        script.isolate(away, false);
        script.until("the snapshot has come", () -> script.net.snapshots() > 0);
        script.core.powerCycle(away);

        script.until(
                "all have the same",
                () -> script.hosts.stream()
                                .map(host -> script.published(host))
                                .map(now -> now.appliedIndex() + " " + now.kv().revision() + " "
                                        + now.auth().revision() + " "
                                        + now.auth().enabled())
                                .distinct()
                                .count()
                        == 1);
        assertThat(script.published(away).auth().enabled()).isTrue();
    }

    /** Known etcd bug: an interrupted defragmentation left a database whose index was behind its data. */
    @Test
    void aCrashInTheMiddleOfADefragmentationLeavesDataAndIndexTogether() throws Exception {
        Script script = new Script(3, 3, 10_000);
        for (int round = 0; round < 10; round++) {
            for (int put = 0; put < 60; put++) script.put(script.leader(), "k" + put, "x".repeat(400));
            script.compact(script.leader(), script.put(script.leader(), "last", "round " + round));
            Host victim = script.follower();
            failPower(victim, round * 3);
            script.send(victim, Rpc.defragment(), DefragmentRequest.getDefaultInstance(), 5 * SECOND);
            for (int put = 0; put < 30; put++) script.put(script.leader(), "during", "round " + round);
            script.core.powerCycle(victim);
            script.converged();
        }
    }

    /**
     * Known etcd bug: compaction removed a deletion that was the latest revision, and that revision was reused after a
     * restart.
     */
    @Test
    void theRevisionDoesNotGoDownThoughACompactionRemovesTheNewestDeletion() throws Exception {
        Script script = new Script(4, 3, 10_000);
        script.puts(script.leader(), "k", 5);
        long revision = script.api.delete(script.leader(), "k", "");
        script.compact(script.leader(), revision);
        script.run(2 * SECOND); // lets all members finish removing and commit
        script.core.powerCycle(script.hosts.toArray(Host[]::new));

        for (Host host : script.hosts) {
            assertThat(script.published(host).kv().revision()).isEqualTo(revision);
        }
        assertThat(script.put(script.leader(), "k", "again")).isEqualTo(revision + 1);
        script.converged();
    }

    /** Known etcd bug: a second snapshot arrived while the first was being installed. */
    @Test
    void aMemberTakesOneSnapshotAfterTheOther() throws Exception {
        Script script = new Script(5, 3, 20);
        Host away = script.follower();
        for (int round = 0; round < 8; round++) {
            script.isolate(away, true);
            Host leader = script.leaderOtherThan(away);
            script.puts(leader, "k" + round, 150);
            script.run(40 * SECOND); // outlasts log retention after a snapshot
            int before = script.net.snapshots();
            script.isolate(away, false);
            if (round % 2 == 0) {
                script.until("a snapshot has come", () -> script.net.snapshots() > before);
            } else {
                script.run(SECOND / 3 * round);
            }
            assertThat(script.deaths).isEmpty();
        }
        script.converged();
    }

    /**
     * Known etcd bug: a transaction wrote and then failed on a read of a compacted revision, and members differed in
     * how much of it they applied.
     */
    @Test
    void aTransactionThatReadsACompactedRevisionIsRefusedWholeOnEveryMember() throws Exception {
        Script script = new Script(6, 3, 10_000);
        script.puts(script.leader(), "k", 10);
        long revision = script.put(script.leader(), "k", "last");
        script.compact(script.leader(), revision - 2);
        for (long unreadable : new long[] {revision - 5, revision + 50}) {
            var range = RequestOp.newBuilder().setRequestRange(rangeOf("k", "").setRevision(unreadable));
            var txn = TxnRequest.newBuilder().addSuccess(putOp("written", "v")).addSuccess(range);
            for (Host host : script.hosts) {
                assertThat(script.api.tryTxn(host, txn)).isInstanceOf(Answer.Failed.class);
            }
        }
        script.core.powerCycle(script.follower());

        for (Host host : script.hosts) {
            RangeResponse found = script.get(host, "written");
            assertThat(found.getCount()).isZero();
            assertThat(found.getHeader().getRevision()).isEqualTo(revision);
        }
        script.converged();
    }

    /**
     * Found by seed 235432674: a restarted leader reported a lease as missing to members that still considered it the
     * leader, because it did not yet know that the grant entry was committed.
     */
    @Test
    void aLeaderThatStartsAgainDeniesNoLeaseThatItGranted() throws Exception {
        for (int seed = 1; seed <= 10; seed++) {
            Script script = new Script(seed, 3, 10_000);
            Host leader = script.leader();
            Host follower = script.follower();
            script.api.grant(script.leader(), seed, 60);
            script.restart(leader, true);

            for (int time = 0; time < 20; time++) {
                if (script.api.tryTimeToLive(follower, seed)
                        instanceof Answer.Answered<LeaseTimeToLiveResponse>(var times)) {
                    assertThat(times.getTTL()).as("seed %d", seed).isPositive();
                }
                script.run(SECOND / 20);
            }
        }
    }

    /**
     * Known etcd bug: a member that did not know a lease skipped its revocation, and its revision lagged from then on.
     */
    @Test
    void theEndOfALeaseMovesTheRevisionAlikeOnMembersThatStartedAgainOrTookASnapshot() throws Exception {
        Script script = new Script(7, 3, 25);
        for (int round = 0; round < 4; round++) {
            long lease = 100L + round;
            script.api.grant(script.leader(), lease, 60);
            for (int key = 0; key < 3; key++) script.put(script.leader(), "leased" + key, "round " + round, lease);
            Host away = script.follower();
            if (round % 2 == 0) script.isolate(away, true);
            Host leader = script.leaderOtherThan(away);
            script.puts(leader, "k", 70);
            script.isolate(away, false);
            if (round % 2 == 1) script.core.powerCycle(away);
            long before = script.get(script.leader(), "k").getHeader().getRevision();
            LeaseRevokeResponse revoked = script.api.revoke(script.leader(), lease);
            assertThat(revoked.getHeader().getRevision()).isEqualTo(before + 1);
            script.converged();
        }
    }

    /** Known etcd bug: a leader that had been paused confirmed reads using responses to an earlier request. */
    @Test
    void aLeaderThatWasPausedAnswersNoReadFromItsPast() throws Exception {
        for (int seed = 1; seed <= 6; seed++) {
            Script script = new Script(seed, 3, 10_000);
            script.put(script.leader(), "k", "old");
            Host paused = script.leader();

            paused.pause(5 * SECOND + seed * SECOND / 10);
            Host next = script.leaderOtherThan(paused);
            script.put(next, "k", "new");

            var late = script.api.await(script.api.sendGet(paused, "k", 9 * SECOND));

            if (late instanceof Answer.Answered<RangeResponse>(RangeResponse response)) {
                assertThat(response.getKvs(0).getValue().toStringUtf8())
                        .as("seed %d", seed)
                        .isEqualTo("new");
            }
        }
    }

    /**
     * Known etcd bugs: a member's data directory came back under another member, or after the member had been removed.
     */
    @Test
    void aRemovedMemberThatComesBackWithItsOldDirectoryTakesNoPartAndEndsItself() throws Exception {
        Script script = new Script(8, 3, 10_000);
        script.puts(script.leader(), "k", 10);
        Host removed = script.follower();
        long id = script.id(removed);
        removed.kill(false);
        script.api.removeMember(script.leader(), id);
        script.hosts.remove(removed);
        script.puts(script.leader(), "k", 10);
        long term = script.leadership(script.leader()).term();

        script.hosts.add(removed);
        script.start(removed);
        script.hosts.remove(removed);
        script.end(removed);

        assertThat(script.leadership(script.leader()).term()).isEqualTo(term);
        script.converged();
    }

    /** A member that lost its disk must not vote again under its old name as if it had never voted. */
    @Test
    void aMemberThatLostItsDiskIsRefusedUnderItsOldName() throws Exception {
        Script script = new Script(9, 3, 10_000);
        script.puts(script.leader(), "k", 10);
        Host lost = script.follower();
        lost.kill(true);
        lost.replaceDisk();

        script.start(lost);

        assertThat(script.deaths.get(lost)).hasMessageContaining("has already been bootstrapped");
    }

    /**
     * Known etcd bug: it kept running after a failed sync or commit, and served data that may never have been written.
     */
    @Test
    void aMemberWhoseCommitFailedEndsAndAnswersNothingMore() throws Exception {
        Script script = new Script(10, 3, 10_000);
        script.puts(script.leader(), "k", 10);
        Host victim = script.follower();
        DiskFaults.failSyncs(victim, DiskFaults.DATABASE, new DiskFault.IoError());

        for (int put = 0; put < 400 && !script.deaths.containsKey(victim); put++) {
            script.put(script.leader(), "k", "v" + put);
        }

        assertThat(script.deaths.get(victim)).isNotNull();
        assertThat(victim.life()).isNull();
        script.core.powerCycle(victim);
        script.converged();
    }

    private static RequestOp get(boolean serializable) {
        return RequestOp.newBuilder()
                .setRequestRange(rangeOf("k", "").setSerializable(serializable))
                .build();
    }

    /**
     * Clients use such a transaction to check that they still hold a lock. etcd treats it as one that can be served
     * from local state.
     */
    @Test
    void aMemberThatIsCutOffConfirmsNoComparisonOfWhatOthersHaveChanged() throws Exception {
        Script script = new Script(31, 3, 10_000);
        long revision = script.put(script.leader(), "k", "old");
        script.converged();
        Host away = script.follower();
        script.isolate(away, true);
        script.put(script.leaderOtherThan(away), "k", "new");
        Compare unchanged = Compare.newBuilder()
                .setKey(Script.utf8("k"))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revision)
                .build();
        TxnRequest alone = TxnRequest.newBuilder().addCompare(unchanged).build();

        var partlyLinearizable = alone.toBuilder().addSuccess(get(true)).addFailure(get(false));
        var nested = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(alone))
                .addSuccess(get(true));
        for (var txn : List.of(alone.toBuilder(), partlyLinearizable, nested)) {
            assertThat(script.api.tryTxn(away, txn)).as("%s", txn).isInstanceOf(Answer.Failed.class);
        }
        assertThat(script.api.tryTxn(away, alone.toBuilder().addSuccess(get(true))))
                .as("what it knows is asked for")
                .isInstanceOf(Answer.Answered.class);
        script.isolate(away, false);
        assertThat(script.must(away, Rpc.txn(), alone).getSucceeded()).isFalse();
    }
}

package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.putOf;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.LeaseCheckpoint;
import io.binnacle.api.etcdserverpb.LeaseCheckpointRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.raft.MessageType;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Regression tests for leases that ended too early, too late or not on every member, as reported in etcd's issue
 * tracker.
 */
class KnownLeaseFaultsTest {

    private static long timeToLive(Script script, Host host, long id) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        return script.must(host, Rpc.leaseTimeToLive(), request).getTTL();
    }

    /**
     * etcd leaders can be configured to checkpoint the remaining TTL of long leases, and members inherit those
     * checkpoints with etcd's data.
     */
    @Test
    void aRenewalIsNotForgottenForWhatWasLeftBeforeIt() throws Exception {
        for (boolean throughFollower : new boolean[] {false, true}) {
            Script script = new Script(51, 3, 10_000);
            script.api.grant(script.leader(), 7, 3600);
            script.core.commit(LeaseCheckpointRequest.newBuilder()
                    .addCheckpoints(LeaseCheckpoint.newBuilder().setID(7).setRemainingTTL(300)));
            Host old = script.leader();
            old.kill(true);
            Host leader = script.leaderOtherThan(old);
            script.start(old);
            script.awaitReady();
            assertThat(timeToLive(script, leader, 7)).isBetween(250L, 310L);

            Host asked = throughFollower ? script.follower() : leader;
            assertThat(script.api.keepAlive(asked, 7)).isEqualTo(3600);
            leader.kill(true);

            assertThat(timeToLive(script, script.leaderOtherThan(leader), 7))
                    .as("under the next leader")
                    .isGreaterThan(3500);
        }
    }

    /** A leader stalled by its disk still responds to clients, unaware that the others have moved on without it. */
    @Test
    void aLeaderThatWasHeldUpTellsNothingOldOfLeases() throws Exception {
        Script script = new Script(53, 3, 10_000);
        script.api.grant(script.leader(), 7, 3600);
        script.converged();
        Host stuck = script.leader();
        Life life = Objects.requireNonNull(stuck.life());
        script.core.stall(stuck, "consensus", 8 * SECOND);
        Host next = script.leaderOtherThan(stuck);
        script.api.revoke(next, 7);

        var left = script.api.tryTimeToLive(stuck, 7);

        assertThat(stuck.life()).isSameAs(life);
        if (left instanceof Answer.Answered<LeaseTimeToLiveResponse>(var response)) {
            assertThat(response.getGrantedTTL()).isZero();
        }
    }

    /** A leader that is cut off takes up to two election timeouts to notice, while the others need only one. */
    @Test
    void aLeaderThatIsCutOffReportsNoTimeToLive() throws Exception {
        Script script = new Script(54, 3, 10_000);
        script.api.grant(script.leader(), 7, 3600);
        Host leader = script.leader();
        script.isolate(leader, true);

        assertThat(script.api.tryTimeToLive(leader, 7)).isInstanceOf(Answer.Failed.class);
    }

    /** Its successor may have revoked the lease. A follower that is cut off with it forwards to it. */
    @Test
    void aLeaderWithoutAQuorumReportsNoRenewal() throws Exception {
        renewWithoutAQuorum(true);
        renewWithoutAQuorum(false);
    }

    private static void renewWithoutAQuorum(boolean throughFollower) throws Exception {
        Script script = new Script(58, 5, 10_000);
        script.api.grant(script.leader(), 7, 3600);
        script.converged();
        Host leader = script.leader();
        Host follower = script.follower();
        for (Host host : script.hosts) {
            if (host != leader && host != follower) script.isolate(host, true);
        }

        assertThat(script.ask(throughFollower ? follower : leader, Rpc.leaseKeepAlive(), ApiCalls.renewal(7)))
                .as("a renewal without a quorum")
                .isInstanceOf(Answer.Failed.class);
    }

    @Test
    void aLeaderThatIsBehindWithApplyRenewsAllButALeaseThatAFollowerHasRevoked() throws Exception {
        Script script = new Script(59, 3, 10_000);
        Host leader = script.leader();
        script.api.grant(leader, 7, 3600);
        script.api.grant(leader, 8, 3600);
        script.converged();
        script.core.stall(leader, "apply", 3 * SECOND);
        script.api.revoke(script.follower(), 7);

        assertThat(script.api.keepAlive(leader, 8)).isEqualTo(3600);
        assertThat(script.published(leader).leases().find(7))
                .as("not yet revoked here")
                .isNotNull();
        assertThat(script.api.keepAlive(leader, 7)).isZero();
    }

    @Test
    void aLeaderThatIsBehindWithApplyDoesNotExpireTheNextLeaseOfAnId() throws Exception {
        Script script = new Script(60, 3, 10_000);
        Host follower = script.follower();
        script.api.grant(follower, 7, 2);
        script.converged();
        script.core.stall(script.leader(), "apply", 4 * SECOND);
        script.put(follower, "first", "so that the revocation is in a later batch");
        script.api.revoke(follower, 7);
        script.api.grant(follower, 7, 3600);
        script.put(follower, "leased", "v", 7);

        script.run(8 * SECOND);

        assertThat(script.get(follower, "leased").getCount()).isOne();
    }

    @Test
    void aLeaseExpiresUnderALeaderWhoseEarlierRevocationOfItWasOverwritten() throws Exception {
        Script script = new Script(62, 3, 10_000);
        Host leader = script.leader();
        script.api.grant(leader, 7, 10);
        script.converged();
        script.isolate(leader, true);
        for (int put = 0; put < 20; put++) script.core.put(leader, "lost", "so that no later entry has its index");
        script.core.propose(leader, LeaseRevokeRequest.newBuilder().setID(7));
        Host successor = script.leaderOtherThan(leader);
        script.isolate(leader, false);
        script.converged();
        var back = MoveLeaderRequest.newBuilder().setTargetID(script.id(leader));
        script.must(successor, Rpc.moveLeader(), back.build());

        script.run(15 * SECOND);

        assertThat(timeToLive(script, leader, 7)).isEqualTo(-1);
    }

    /** A client that waits for an id to become free asks for it before it has seen the old lease end. */
    @Test
    void anExpiryThatWaitsForItsQuorumIsNotRepeatedOnTheNextLeaseOfTheId() throws Exception {
        Script script = new Script(61, 3, 10_000);
        Host leader = script.leader();
        script.api.grant(leader, 7, 2);
        script.net.overrides.drops = message -> message.type() == MessageType.APP_RESP;
        script.until("the expiry is logged", () -> script.member(leader).raft().isRevoking(7));
        script.core.propose(leader, LeaseGrantRequest.newBuilder().setID(7).setTTL(3600));

        script.run(30 * SECOND); // past the timeout of a request
        script.net.overrides.drops = _ -> false;
        script.core.settle();
        script.put(leader, "after", "all that was logged");

        assertThat(timeToLive(script, leader, 7)).isGreaterThan(3000);
    }

    @Test
    void anExpiryThatIsDeniedSinceAuthCameOnIsTriedAgainAtOnce() {
        Script script = new Script(62, 3, 10_000);
        Host leader = script.leader();
        script.core.addUser("root");
        script.api.grant(leader, 7, 2);
        script.put(leader, "leased", "v", 7);
        script.net.overrides.drops = message -> message.type() == MessageType.APP_RESP;
        script.core.propose(leader, AuthEnableRequest.newBuilder());
        script.until("the expiry is logged", () -> script.member(leader).raft().isRevoking(7));

        script.net.overrides.drops = _ -> false;
        script.run(SECOND);

        assertThat(script.published(leader).auth().enabled()).isTrue();
        assertThat(script.published(leader).leases().exists(7)).isFalse();
    }

    /** Of three voters, the two would be a quorum, and the forwarded request would confirm the leader by itself. */
    @Test
    void aLeaderAndOneFollowerOfFiveNeitherRenewNorReportALease() throws Exception {
        for (boolean renews : List.of(true, false)) {
            Script script = new Script(63, 5, 10_000);
            Host leader = script.leader();
            Host follower = script.follower();
            script.api.grant(follower, 7, 60);
            for (Host other : script.others(leader, follower)) script.isolate(other, true);

            Answer<?> answer = renews
                    ? script.ask(follower, Rpc.leaseKeepAlive(), ApiCalls.renewal(7))
                    : script.ask(
                            follower,
                            Rpc.leaseTimeToLive(),
                            LeaseTimeToLiveRequest.newBuilder().setID(7).build());

            assertThat(answer).isInstanceOf(Answer.Failed.class);
        }
    }

    @Test
    void aFollowerOfThreeRenewsWithoutARoundOfHeartbeats() throws Exception {
        Script script = new Script(64, 3, 10_000);
        Host follower = script.follower();
        script.api.grant(follower, 7, 60);
        script.converged();
        script.net.overrides.drops = _ -> true;

        assertThat(script.ask(follower, Rpc.leaseKeepAlive(), ApiCalls.renewal(7)))
                .isInstanceOf(Answer.Answered.class);
    }

    /** Its successor may have granted the lease, and a client gives up a lease that is reported missing. */
    @Test
    void aLeaderThatIsCutOffReportsNoLeaseAsMissing() throws Exception {
        Script script = new Script(56, 3, 10_000);
        Host leader = script.leader();
        script.isolate(leader, true);

        assertThat(script.ask(leader, Rpc.leaseKeepAlive(), ApiCalls.renewal(7)))
                .isInstanceOf(Answer.Failed.class);
    }

    @Test
    void aKeepAliveForwardedToALostLeaderGoesToTheNextOne() throws Exception {
        Script script = new Script(55, 3, 10_000);
        script.api.grant(script.leader(), 7, 3);
        script.converged();
        Host follower = script.follower();
        script.isolate(script.leader(), true);
        assertThat(script.api.keepAlive(follower, 7)).isEqualTo(3);
    }

    /** etcd's robustness suite takes the revision in a revocation's header for that of its deletions. */
    @Test
    void requestsThatAreAppliedTogetherEachNameTheirOwnRevision() throws Exception {
        Script script = new Script(57, 1, 10_000);
        Host leader = script.leader();
        long before = script.published(leader).kv().revision();
        List<CoreCalls.Write> writes = List.of(
                script.core.propose(
                        leader, LeaseGrantRequest.newBuilder().setID(7).setTTL(60)),
                script.core.propose(leader, putOf("k", "").toBuilder().setLease(7)),
                script.core.propose(leader, LeaseRevokeRequest.newBuilder().setID(7)),
                script.core.propose(leader, AuthRoleAddRequest.newBuilder().setName("r")),
                script.core.put(leader, "k", ""));
        script.until("all are done", writes.getLast()::done);
        assertThat(writes)
                .map(write -> ((Outcome.Done) Check.present(write.outcome)).revision() - before)
                .containsExactly(0L, 1L, 2L, 2L, 3L);
    }

    /** Known etcd bug: such a lease was stored under one key and looked up under another. */
    @Test
    void aLeaseWithANegativeIdIsTheSameOnAllMembersAndAfterARestart() throws Exception {
        Script script = new Script(52, 3, 10_000);
        for (long id : new long[] {-1, Long.MIN_VALUE}) {
            script.api.grant(script.leader(), id, 600);
            script.put(script.leader(), "leased", "v", id);
            script.core.powerCycle(script.follower());
            script.converged();
            for (Host host : script.hosts) {
                assertThat(script.published(host).leases().find(id))
                        .isNotNull()
                        .satisfies(lease -> assertThat(lease.keys()).hasSize(1));
                assertThat(timeToLive(script, host, id)).isPositive();
            }

            script.api.revoke(script.follower(), id);

            script.converged();
            for (Host host : script.hosts) {
                assertThat(script.published(host).leases().find(id)).isNull();
                assertThat(script.get(host, "leased").getCount()).isZero();
            }
        }
    }

    /** Known etcd bug: the leader's own revocations were denied for lack of permission, so leases never expired. */
    @Test
    void aLeaseEndsWithUsersSwitchedOnAndAfterTheirRightsHaveChanged() throws Exception {
        Script script = new Script(53, 3, 10_000);
        script.api.grant(script.leader(), 7, 3);
        script.core.enableAuth();
        script.core.commit(putOf("leased", "").toBuilder().setLease(7));
        long written = script.published(script.leader()).kv().revision();
        for (int change = 0; change < 20; change++) { // some fall between a revocation and its entry
            script.core.commit(AuthRoleAddRequest.newBuilder().setName("r" + change));
            script.run(SECOND / 4);
        }

        script.untilAll(
                "the lease has ended", member -> member.published().leases().find(7) == null);
        script.untilAll("its key is gone", member -> member.published().kv().revision() == written + 1);
    }

    /** Known etcd bugs: a leader stalled before an expiry or between it and its entry, and revoked the lease later. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaseThatTheNextLeaderRenewsOutlivesAStalledOne(boolean decided) throws Exception {
        for (int seed = 1; seed <= 6; seed++) {
            Script script = new Script(seed, 3, 10_000);
            Host old = script.leader();
            script.api.grant(old, 7, 2);
            script.put(old, "leased", "v", 7);
            script.run(3 * SECOND / 2);
            while (decided && script.member(old).counts().leasesExpired.sum() == 0) script.run(1000);
            old.pause(5 * SECOND);

            Host next = script.leaderOtherThan(old);
            for (int times = 0; times < 12; times++) {
                assertThat(script.api.keepAlive(next, 7))
                        .as("seed %d, renewed for the %dth time", seed, times)
                        .isPositive();
                assertThat(script.get(next, "leased").getCount())
                        .as("seed %d", seed)
                        .isOne();
                script.run(SECOND / 2);
            }
        }
    }
}

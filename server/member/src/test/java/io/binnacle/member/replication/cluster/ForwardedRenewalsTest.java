package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.LeaseCheckpoint;
import io.binnacle.api.etcdserverpb.LeaseCheckpointRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Renewals on their way to the leader. One member plays both ends, and the test carries each request. */
class ForwardedRenewalsTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long LEASE = 7;
    private static final Reply<Long> RENEWED = new Reply.Got<>(60L);
    private static final Reply<Long> MISSING = new Reply.Refused<>(Refusal.LEASE_NOT_FOUND);

    private record Request(String path, Bytes body, long timeoutNanos, Consumer<PeerAnswer> then) {}

    private final SimTime time = new SimTime();
    private final SimMember sim = new SimMember(new Random(1), time);
    private final ManualLoop loop = ManualLoop.inTurns(time::nanos);
    private final List<Request> inFlight = new ArrayList<>();
    private final List<Reply<Long>> replies = new ArrayList<>();
    private final OtherMembers others = new OtherMembers(
            (urls, method, path, headers, body, timeout, then) -> inFlight.add(new Request(path, body, timeout, then)));
    private final LocalMember member;
    private final LeaderCalls calls;
    private final HttpHandler port;

    ForwardedRenewalsTest() throws Exception {
        member = sim.start();
        calls = new LeaderCalls(member, others);
        port = new PeerHttp(member, new Reconfiguration(member, calls, true), token -> null)
                .routes(exchange -> PeerHttp.error(exchange, 404, "404 page not found"));
        grant(LEASE, 60);
    }

    private void grant(long id, long seconds) throws Exception {
        sim.commit(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds));
        sim.run(member.applying()::isCaughtUp);
    }

    private void renew(long id, int times) {
        for (int i = 0; i < times; i++) calls.renewLease(loop, id, replies::add);
    }

    private FakeExchange post(String path, Metadata headers, Bytes body) {
        FakeExchange exchange = new FakeExchange("POST", path, headers, body);
        exchange.loop = loop;
        port.handle(exchange);
        return exchange;
    }

    /** Lets the leader serve the oldest request. */
    private void carry() throws Exception {
        Request request = inFlight.getFirst();
        FakeExchange exchange = post(request.path(), Metadata.EMPTY, request.body());
        sim.run(loop, exchange::ended);
        answer(exchange.status, exchange.body);
    }

    private void answer(int status, Bytes body) {
        inFlight.removeFirst().then().accept(new PeerAnswer.Answered(status, Metadata.EMPTY, body));
        loop.turn();
    }

    private void pass(long nanos) {
        time.advance(nanos);
        loop.turn();
    }

    private List<Integer> sizesInFlight() {
        return inFlight.stream().map(sent -> sent.body().length() / Long.BYTES).toList();
    }

    @Test
    void allRenewalsThatWaitLeaveInOneRequest() throws Exception {
        long before = member.counts().leasesRenewed.sum();
        renew(LEASE, 1000);
        assertThat(sizesInFlight()).containsExactly(1, 1, 1, 1);

        carry();
        assertThat(replies).as("a request answers for none that came later").containsExactly(RENEWED);
        assertThat(sizesInFlight()).as("the leases in each request").containsExactly(1, 1, 1, 996);

        while (!inFlight.isEmpty()) carry();
        assertThat(replies).hasSize(1000).containsOnly(RENEWED);
        assertThat(member.counts().leasesRenewed.sum() - before).isEqualTo(1000);
    }

    @Test
    void aRequestHoldsNoMoreThanTheLeaderTakes() throws Exception {
        renew(LEASE, RenewalQueue.BATCHES_MAX + RenewalBatch.LEASES_MAX + 5);
        carry();
        carry();
        assertThat(sizesInFlight()).containsExactly(1, 1, RenewalBatch.LEASES_MAX, 5);

        while (!inFlight.isEmpty()) carry();
        assertThat(replies).containsOnly(RENEWED);
    }

    @Test
    void aLeaderThatLacksTheRouteGetsSeveralOfEtcdsRequestsAtOnce() throws Exception {
        renew(LEASE, 100);
        for (int i = 0; i < RenewalQueue.BATCHES_MAX; i++) answer(404, Bytes.utf8("404 page not found\n"));

        assertThat(replies).as("no lease is taken for missing").isEmpty();
        assertThat(inFlight)
                .hasSize(RenewalQueue.SINGLES_MAX)
                .allMatch(sent -> sent.path().equals("/leases"));
        while (!inFlight.isEmpty()) carry();
        assertThat(replies).hasSize(100).containsOnly(RENEWED);
        renew(LEASE, 1);
        assertThat(inFlight).extracting(Request::path).containsExactly("/leases");
    }

    @Test
    void whatALeaderLacksIsKnownOnlyForItsTerm() {
        Member leader = member.membership().members().getFirst();
        RenewalQueue queue = new RenewalQueue(others, member.clock(), leader, 5);

        assertThat(queue.leadsTo(leader, 5)).isTrue();
        assertThat(queue.leadsTo(leader, 6)).isFalse();
    }

    @Test
    void afterAnyOtherUnusableResponseTheSameRouteIsTriedAgain() throws Exception {
        renew(LEASE, 1);
        Bytes otherLease =
                Bytes.of(ByteBuffer.allocate(16).putLong(8).putLong(60).array());
        for (Bytes body : List.of(Bytes.EMPTY, Bytes.utf8("<html>"), otherLease)) {
            answer(200, body);
            pass(SECOND / 10);
        }
        for (int status : new int[] {408, 412, 503}) {
            answer(status, Bytes.EMPTY);
            pass(SECOND / 10);
        }

        assertThat(replies).isEmpty();
        assertThat(inFlight).extracting(Request::path).containsExactly(RenewalBatch.PATH);
        carry();
        assertThat(replies).containsExactly(RENEWED);
    }

    @Test
    void eachRenewalEndsAtItsOwnTimeoutAndDoesNotLeaveAfterIt() {
        renew(LEASE, RenewalQueue.BATCHES_MAX + 1);
        pass(SECOND);
        renew(LEASE, 1);
        pass(2 * SECOND);
        renew(LEASE, 1);
        pass(4 * SECOND);
        assertThat(replies).hasSize(RenewalQueue.BATCHES_MAX + 1).containsOnly(new Reply.Refused<>(Refusal.TIMEOUT));

        answer(503, Bytes.EMPTY);
        assertThat(sizesInFlight()).containsExactly(1, 1, 1, 2);
        assertThat(inFlight.getLast().timeoutNanos()).isEqualTo(3 * SECOND);
    }

    @Test
    void aFullQueueRejects() {
        Member leader = member.membership().members().getFirst();
        RenewalQueue queue = new RenewalQueue(others, member.clock(), leader, 1);
        for (int i = 0; i <= RenewalQueue.BATCHES_MAX + RenewalQueue.WAITING_MAX; i++) {
            queue.renew(LEASE, SECOND, replies::add);
        }

        assertThat(replies).singleElement().isInstanceOf(Reply.Unreachable.class);
    }

    @Test
    void anExpiredLeaseDelaysNoOtherAndIsMissingOnlyOnceItIsRevoked() throws Exception {
        grant(8, 2);
        sim.alarm(AlarmRequest.AlarmAction.ACTIVATE, 1, AlarmType.CORRUPT); // nothing can be revoked
        long expiredNanos = time.nanos() + 3 * SECOND;
        sim.run(() -> time.nanos() >= expiredNanos && member.applying().isCaughtUp());

        long[] ids = {8, LEASE, 9};
        FakeExchange exchange = post(RenewalBatch.PATH, Metadata.EMPTY, RenewalBatch.request(ids));
        sim.run(loop, exchange::ended);

        assertThat(time.nanos() - expiredNanos).isLessThan(SECOND / 4);
        assertThat(RenewalBatch.repliesOf(ids, exchange.body))
                .containsExactly(new Reply.Unreachable<>("no result yet"), RENEWED, MISSING);
    }

    @Test
    void aCheckpointThatCannotBeClearedDelaysTheOthersByHalfAnElectionTimeout() throws Exception {
        grant(8, 60);
        var checkpoint = LeaseCheckpoint.newBuilder().setID(8).setRemainingTTL(30);
        sim.commit(Kind.LEASE_CHECKPOINT, LeaseCheckpointRequest.newBuilder().addCheckpoints(checkpoint));
        sim.run(member.applying()::isCaughtUp);
        long[] ids = {8, LEASE};

        FakeExchange stalled = post(RenewalBatch.PATH, Metadata.EMPTY, RenewalBatch.request(ids));
        pass(SECOND / 2); // in which the member does nothing
        assertThat(RenewalBatch.repliesOf(ids, stalled.body))
                .containsExactly(new Reply.Unreachable<>("no result yet"), RENEWED);

        FakeExchange again = post(RenewalBatch.PATH, Metadata.EMPTY, RenewalBatch.request(ids));
        sim.run(loop, again::ended);
        assertThat(RenewalBatch.repliesOf(ids, again.body)).containsExactly(RENEWED, RENEWED);
    }

    @Test
    void aLeaseWhoseRevocationIsCommittedIsNotRenewed() throws Exception {
        Bytes revoke =
                Bytes.of(LeaseRevokeRequest.newBuilder().setID(LEASE).build().toByteArray());
        member.proposals().propose(Kind.LEASE_REVOKE, revoke, Identity.NONE, unused -> {});
        sim.run(() -> !member.applying().isCaughtUp());

        renew(LEASE, 1);
        carry();

        assertThat(replies).containsExactly(MISSING);
    }

    @Test
    void theLeaderRefusesWhatIsNoListOfItsOwnClustersLeases() {
        for (int length : new int[] {0, 7, 9}) {
            assertThat(post(RenewalBatch.PATH, Metadata.EMPTY, Bytes.of(new byte[length])).status)
                    .isEqualTo(400);
        }
        Bytes tooMany = RenewalBatch.request(new long[RenewalBatch.LEASES_MAX + 1]);
        assertThat(post(RenewalBatch.PATH, Metadata.EMPTY, tooMany).status).isEqualTo(413);
        Bytes one = RenewalBatch.request(new long[] {LEASE});
        assertThat(post(RenewalBatch.PATH, PeerGuard.headers(member.clusterId() + 1), one).status)
                .isEqualTo(412);
        assertThat(post("/leases", PeerGuard.headers(member.clusterId() + 1), Bytes.EMPTY).status)
                .isEqualTo(412);
        FakeExchange get = new FakeExchange("GET", RenewalBatch.PATH, Metadata.EMPTY, one);
        port.handle(get);
        assertThat(get.status).isEqualTo(405);
    }
}

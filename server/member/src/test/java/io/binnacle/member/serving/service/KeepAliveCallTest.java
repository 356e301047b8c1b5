package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.LeaseCheckpoint;
import io.binnacle.api.etcdserverpb.LeaseCheckpointRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.io.sim.SimTime;
import io.binnacle.jsonapi.JsonMethods;
import io.binnacle.member.replication.cluster.LeaderLeases;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A stream with several renewals under way. The renewal of {@link #SLOW} waits until the member runs. */
class KeepAliveCallTest {

    private static final long QUICK = 7;
    private static final long SLOW = 8;

    private final SimTime time = new SimTime();
    private final SimMember sim = new SimMember(new Random(1), time);
    private final ManualLoop loop = ManualLoop.inTurns(time::nanos);
    private final AtomicInteger ofMember = new AtomicInteger();
    private final LocalMember member;
    private final Services services;
    private final LeaderLeases leases;
    private final Stream stream;

    KeepAliveCallTest() throws Exception {
        member = sim.start();
        services = TestCall.services(member, 4 << 20, 128, Long.MAX_VALUE);
        leases = sim.leases();
        sim.commit(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(QUICK).setTTL(70));
        sim.commit(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(SLOW).setTTL(80));
        var checkpoint = LeaseCheckpoint.newBuilder().setID(SLOW).setRemainingTTL(30);
        sim.commit(Kind.LEASE_CHECKPOINT, LeaseCheckpointRequest.newBuilder().addCheckpoints(checkpoint));
        stream = new Stream();
    }

    private final class Stream extends TestCall {
        final List<Long> ttls = new ArrayList<>();
        final KeepAliveCall receiver;
        int requested;

        Stream() {
            super(Metadata.EMPTY, KeepAliveCallTest.this.loop);
            receiver = new KeepAliveCall(services, leases, ofMember, this);
        }

        /** Sends up to this many renewals, as long as the member takes them, and returns how many it took. */
        int offer(long id, int most) {
            int taken = 0;
            for (; taken < most && requested > 0; taken++) {
                requested--;
                receiver.message(
                        Services.encode(LeaseKeepAliveRequest.newBuilder().setID(id)));
            }
            return taken;
        }

        @Override
        public void request(int messages) {
            requested += messages;
        }

        @Override
        public void send(Bytes message) {
            try {
                ttls.add(
                        LeaseKeepAliveResponse.parseFrom(message.asByteBuffer()).getTTL());
            } catch (InvalidProtocolBufferException malformed) {
                throw new AssertionError(malformed);
            }
        }

        @Override
        public void send(long length, MessageBody body) {
            throw new AssertionError("a response is small");
        }
    }

    private long renewed() {
        return member.counts().leasesRenewed.sum();
    }

    @Test
    void leasesBehindOneThatWaitsAreRenewedAtOnceAndAnsweredInOrder() throws Exception {
        stream.offer(SLOW, 1);
        stream.offer(QUICK, 2);
        stream.receiver.halfClose();
        assertThat(renewed()).as("renewed behind the one that waits").isEqualTo(2);
        assertThat(stream.ttls).isEmpty();

        sim.run(loop, stream::ended);
        assertThat(stream.ttls).containsExactly(80L, 70L, 70L);
        assertThat(stream.status).isEqualTo(Status.OK);
    }

    @Test
    void aMalformedRequestEndsTheStreamAfterTheEarlierResponses() throws Exception {
        stream.offer(SLOW, 1);
        stream.requested--;
        stream.receiver.message(Bytes.of(new byte[] {8}));
        assertThat(stream.offer(QUICK, 1)).isZero();

        sim.run(loop, stream::ended);
        assertThat(stream.ttls).containsExactly(80L);
        assertThat(stream.status).isNotNull().extracting(Status::code).isEqualTo(Code.INTERNAL);
    }

    @Test
    void aStreamHasABoundedNumberUnderWay() throws Exception {
        stream.offer(SLOW, 1);
        assertThat(stream.offer(QUICK, 5000)).isEqualTo(KeepAliveCall.STREAM_RENEWALS_MAX - 1);

        sim.run(loop, () -> !stream.ttls.isEmpty());
        assertThat(stream.offer(QUICK, 5000)).isEqualTo(5000);
    }

    @Test
    void inAFullMemberEachStreamStillHasOneUnderWay() throws Exception {
        ofMember.set(KeepAliveCall.MEMBER_RENEWALS_MAX);
        Stream late = new Stream();
        assertThat(late.offer(SLOW, 2)).isEqualTo(1);
        sim.run(loop, () -> !late.ttls.isEmpty());
        assertThat(late.offer(QUICK, 3)).isEqualTo(3);
    }

    @Test
    void aStreamThatHasEndedGivesItsRoomBack() throws Exception {
        stream.offer(SLOW, 1);
        stream.offer(QUICK, 10);
        stream.finish(new Status(Code.CANCELLED, "context canceled"));
        assertThat(ofMember).hasValue(11);

        sim.run(loop, () -> ofMember.get() == 0);
        assertThat(stream.ttls).isEmpty();
    }

    @Test
    void aClientThatDoesNotReadIsNotRead() {
        stream.reads = false;
        assertThat(stream.offer(QUICK, 5)).isEqualTo(1);

        stream.reads = true;
        stream.receiver.writable();
        assertThat(stream.offer(QUICK, 5)).isEqualTo(5);
    }

    @Test
    void renewalsInJsonAreUnderWayTogetherToo() throws Exception {
        Bytes body = Bytes.utf8("{\"ID\":8}{\"ID\":7}{\"ID\":7}");
        FakeExchange exchange = new FakeExchange("POST", "/v3/lease/keepalive", Metadata.EMPTY, body);
        exchange.loop = loop;

        JsonMethods.gateway(new LeaseService(services, leases).methods()).handle(exchange, exchange.path());
        assertThat(renewed()).isEqualTo(2);

        sim.run(loop, exchange::ended);
        assertThat(exchange.body.toUtf8()).containsSubsequence("\"TTL\":\"80\"", "\"TTL\":\"70\"", "\"TTL\":\"70\"");
    }
}

package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.cluster.LeaderCalls;
import io.binnacle.member.replication.cluster.LeaderLeases;
import io.binnacle.member.replication.cluster.OtherMembers;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An expired lease cannot be revoked while database corruption blocks writes. */
class ExpiredLeaseTest {

    private final SimTime time = new SimTime();
    private final SimMember life = new SimMember(new Random(1), time);
    private final ManualLoop loop = ManualLoop.inTurns(time::nanos);

    @Test
    void aKeepAliveOfAnExpiredLeaseIsAnsweredAfterTheRequestTimeout() throws Exception {
        LocalMember member = life.start();
        life.commit(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(7).setTTL(2));
        life.alarm(AlarmRequest.AlarmAction.ACTIVATE, 1, AlarmType.CORRUPT);
        long expiredNanos = time.nanos() + TimeUnit.SECONDS.toNanos(3);
        life.run(() -> time.nanos() >= expiredNanos);

        List<Reply<Long>> replies = new ArrayList<>();
        PeerCalls nobody = (urls, method, path, headers, body, timeout, then) -> {
            throw new AssertionError("there is nobody");
        };
        LeaderLeases leases = new LeaderLeases(member, new LeaderCalls(member, new OtherMembers(nobody)));
        leases.renew(loop, 7, replies::add);
        life.run(loop, () -> !replies.isEmpty());

        assertThat(replies).containsExactly(new Reply.Refused<>(Refusal.TIMEOUT));
        assertThat(time.nanos() - expiredNanos)
                .isGreaterThanOrEqualTo(member.setup().timing().requestTimeoutNanos());
        life.stop();
    }
}

package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.api.wire.DeepMessages;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.wal.WalReading;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests nested as deeply as etcd allows get the same responses as in etcd, even when they must be logged. */
class OddRequestsTest {

    private static final Range RANGE =
            Range.decode(new Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, false, false).encoded());

    private final SimMember sim = new SimMember();
    private final SimDisk disk = SimMember.emptyDisk();
    private final List<RpcMethod> methods;

    OddRequestsTest() throws Exception {

        var everyRequestIsSlow = new MemberSetup.Apply(-1, false, Long.MAX_VALUE);
        LocalMember member = sim.start(disk, SimMember.setup(everyRequestIsSlow));
        Services services = TestCall.services(member, 4 << 20, 128, -1);
        methods = new KvService(services, Runnable::run, KvService.LOOP_KEYS_MAX).methods();
    }

    private String told(String method, Bytes message) throws Exception {
        TestCall call = TestCall.of(methods, "/etcdserverpb.KV/" + method, Metadata.EMPTY, message);
        sim.run(call::ended);
        return Check.present(call.status).message();
    }

    @Test
    void unknownGroupsAreNoObstacle() throws Exception {
        assertThat(told("Range", DeepMessages.withGroups(RANGE.encoded(), 9_000)))
                .isEmpty();
        assertThat(told("Txn", DeepMessages.withGroups(new Txn(List.of(), List.of(RANGE), List.of()).encoded(), 9_000)))
                .isEmpty();
        assertThat(told("Put", DeepMessages.withGroups(RANGE.encoded(), 9_000))).isEmpty();
        assertThat(told("DeleteRange", DeepMessages.withGroups(RANGE.encoded(), 9_000)))
                .isEmpty();
    }

    @Test
    void transactionsNestAsDeeplyAsTheirOperationsAllow() throws Exception {
        assertThat(told("Txn", DeepMessages.transactions(128, Bytes.EMPTY))).isEmpty();
        assertThat(told("Txn", DeepMessages.transactions(129, Bytes.EMPTY)))
                .isEqualTo("etcdserver: too many operations in txn request");
        assertThat(told("Txn", DeepMessages.transactions(4_900, Bytes.EMPTY)))
                .isEqualTo("etcdserver: too many operations in txn request");
    }

    @Test
    void onlyAmbiguousRequestsAreReencodedForTheLog() throws Exception {
        String key = "\n\1k";
        assertThat(told("Put", Bytes.utf8(key + "\172\7unknown"))).isEmpty(); // field 15
        assertThat(told("Put", Bytes.utf8(key + "\32\10mistyped"))).isEmpty(); // the lease, as bytes

        List<String> logged =
                WalReading.readOnly(disk, SimMember.setup(1).log().walDir(), new WalSnapshot(0, 0, null))
                        .entries()
                        .stream()
                        .map(entry -> entry.data() == null ? "" : entry.data().toUtf8())
                        .toList();
        assertThat(logged).anyMatch(data -> data.contains("unknown")).noneMatch(data -> data.contains("mistyped"));
    }
}

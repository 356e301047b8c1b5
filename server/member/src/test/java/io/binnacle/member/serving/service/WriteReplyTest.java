package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.mvcc.MvccView;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The response to a write waits for room as that of a read does, whatever happens to the store meanwhile. */
class WriteReplyTest {

    private static final int KEYS = 3;
    private static final ByteString VALUE = ByteString.copyFromUtf8("v".repeat(100_000));
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final DeleteRangeRequest DELETION = DeleteRangeRequest.newBuilder()
            .setKey(ALL)
            .setRangeEnd(ALL)
            .setPrevKv(true)
            .build();

    private final SimMember sim = new SimMember();
    private final LocalMember member = sim.start();
    private final ArrayDeque<Runnable> aside = new ArrayDeque<>();
    private List<RpcMethod> methods = methods(KvService.LOOP_KEYS_MAX);

    WriteReplyTest() throws Exception {
        for (int key = 0; key < KEYS; key++) sim.commit(Kind.PUT, put(key).setValue(VALUE));
    }

    private List<RpcMethod> methods(int loopKeysMax) {
        Services services = TestCall.services(member, 4 << 20, 128, Long.MAX_VALUE);
        return new KvService(services, aside::add, loopKeysMax).methods();
    }

    private static PutRequest.Builder put(int key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + key));
    }

    private SlowClient begin(String name, Message request) {
        RpcMethod method = methods.stream()
                .filter(one -> one.method().equals(name))
                .findFirst()
                .orElseThrow();
        return new SlowClient(method, Bytes.of(request.toByteArray()));
    }

    /** Returns once the write is applied. */
    private SlowClient withoutRoom(String name, Message request) throws Exception {
        long before = member.published().kv().revision();
        SlowClient client = begin(name, request);
        client.hasMemory(false);
        sim.run(() -> member.published().kv().revision() > before);
        assertThat(client.answered()).isFalse();
        return client;
    }

    private static byte[] readWithRoom(SlowClient client) {
        client.hasMemory(true);
        client.loop().pass(200);
        client.take(Long.MAX_VALUE);
        assertThat(client.status).isEqualTo(Status.OK);
        return client.taken.toByteArray();
    }

    private static void assertAllValues(byte[] response) throws Exception {
        DeleteRangeResponse deleted = DeleteRangeResponse.parseFrom(response);
        assertThat(deleted.getHeader().getRevision()).isEqualTo(KEYS + 2);
        assertThat(deleted.getPrevKvsList())
                .hasSize(KEYS)
                .allMatch(pair -> pair.getValue().equals(VALUE));
    }

    /** Returns once the file has lost the old values. */
    private void compact() throws Exception {
        long revision = sim.commit(Kind.PUT, put(KEYS)).revision();
        sim.commit(
                Kind.COMPACTION,
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true));
    }

    private void awaitNoOldState() throws Exception {
        sim.run(() -> member.database().backend().uncommittedBytes() == 0
                && member.database().backend().openStates() == 1);
    }

    @Test
    void aResponseThatWaitsHoldsNoOldState() throws Exception {
        SlowClient client = withoutRoom("DeleteRange", DELETION);
        sim.commit(Kind.PUT, put(0));
        awaitNoOldState();

        assertAllValues(readWithRoom(client));
    }

    @Test
    void aResponseOutlastsACompactionAndThenReleasesItsView() throws Exception {
        SlowClient client = withoutRoom("DeleteRange", DELETION);
        compact();
        DefragmentJob job = member.database().defragment();

        assertAllValues(readWithRoom(client));
        awaitNoOldState();
        sim.run(() -> job.state() == DefragmentJob.State.DONE);
    }

    @Test
    void aCompactionInTheSameBatchTakesNoValueFromAResponse() throws Exception {
        SlowClient client = begin("DeleteRange", DELETION);
        sim.commit(Kind.COMPACTION, CompactionRequest.newBuilder().setRevision(KEYS + 2));

        assertAllValues(readWithRoom(client));
    }

    @Test
    void aClientThatHasLeftKeepsNoView() throws Exception {
        begin("Put", put(0).setPrevKv(true).build()).leave();
        sim.run(() -> member.published().kv().revision() > KEYS + 1);
        SlowClient client = withoutRoom("DeleteRange", DELETION);
        compact();
        assertThat(member.database().backend().openStates()).isGreaterThan(1);

        client.leave();
        long began = member.clock().nanoTime();
        awaitNoOldState();
        assertThat(member.clock().nanoTime() - began).isLessThan(MvccView.KEPT_NANOS_MAX / 100);
    }

    @Test
    void largeWritesPassThoseWhoseResponsesWait() throws Exception {
        ByteString large = ByteString.copyFrom(new byte[1 << 20]);
        List<SlowClient> clients = new ArrayList<>();
        for (int write = 0; write < 20; write++) {
            clients.add(
                    withoutRoom("Put", put(0).setValue(large).setPrevKv(true).build()));
        }

        for (int write = 0; write < clients.size(); write++) {
            assertThat(PutResponse.parseFrom(readWithRoom(clients.get(write)))
                            .getPrevKv()
                            .getVersion())
                    .isEqualTo(write + 1);
        }
    }

    @Test
    void aResponseThatVisitsManyKeysIsWorkedOutAside() throws Exception {
        methods = methods(KEYS - 1);
        SlowClient client = begin("DeleteRange", DELETION);
        sim.run(() -> !aside.isEmpty());
        compact();
        aside.remove().run();

        assertAllValues(readWithRoom(client));
        awaitNoOldState();
    }
}

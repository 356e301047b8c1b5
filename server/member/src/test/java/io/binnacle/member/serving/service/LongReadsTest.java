package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.MvccView;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slow reads and slow clients do not block other requests. */
@Tag("slow")
class LongReadsTest {

    private static final int LARGE_KEYS = 17;
    /** Enough for about a hundred pairs. */
    private static final int SORT_BYTES = 15_000;

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest EVERYTHING =
            RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();

    private final SimMember sim = new SimMember();
    private final LocalMember member;
    private final ArrayDeque<Runnable> aside = new ArrayDeque<>();
    private final List<RpcMethod> methods = new ArrayList<>();

    LongReadsTest() throws Exception {
        member = sim.start();
        Services services = TestCall.services(member, 4 << 20, 20_000, Long.MAX_VALUE);
        methods.addAll(new KvService(services, new LongReads(services, aside::add, KvService.LOOP_KEYS_MAX, SORT_BYTES))
                .methods());
        methods.addAll(new MaintenanceService(services, aside::add, unused -> {}).methods());
        for (int key = 0; key < LARGE_KEYS; key++) put("large" + key, new byte[1 << 20]);
    }

    private RpcMethod method(String name) {
        return methods.stream()
                .filter(one -> one.method().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private SlowClient begin(String method, Message request) {
        return new SlowClient(method(method), Bytes.of(request.toByteArray()));
    }

    private SlowClient done(SlowClient client) throws Exception {
        sim.run(client::ended);
        return client;
    }

    private void put(String key, byte[] value) throws Exception {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(value))
                .build();
        assertThat(done(begin("Put", put)).status).isEqualTo(Status.OK);
    }

    private static RangeRequest get(String key) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setSerializable(true)
                .build();
    }

    private static RequestOp read(RangeRequest range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    private static RequestOp write(String key) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    @Test
    void aShortReadWaitsForTheNextTurnOnceItsConnectionHasUsedItsSlice() {
        RangeRequest get = get("absent");
        TxnRequest txn = TxnRequest.newBuilder().addSuccess(read(get)).build();

        Map.of("Range", get, "Txn", txn).forEach((name, request) -> {
            TestCall call = new TestCall();
            call.loop().sliceLasts = false;
            method(name).handler().start(call).message(Bytes.of(request.toByteArray()));
            assertThat(call.ended()).as(name).isFalse();

            call.loop().turn();
            assertThat(call.status).as(name).isEqualTo(Status.OK);
        });
    }

    @Test
    void aReadOfAnOrdinaryObjectPassesItsConnectionsBacklog() throws Exception {
        put("ordinary", new byte[60_000]);

        assertThat(getBehindABacklog("ordinary").status).isEqualTo(Status.OK);
        assertThat(getBehindABacklog("large0").ended()).isFalse();
    }

    private TestCall getBehindABacklog(String key) {
        TestCall call = new TestCall();
        call.loop().hasBacklog = true;
        method("Range").handler().start(call).message(Bytes.of(get(key).toByteArray()));
        return call;
    }

    @Test
    void aClientThatReadsNothingHoldsNoOldState() throws Exception {
        MvccView asked = member.published().kv();
        SlowClient slow = begin("Range", EVERYTHING);
        slow.take(3 << 20);
        for (int key = 0; key < LARGE_KEYS; key++) put("large" + key, new byte[1]);
        assertThat(asked.acquire()).as("held by the answer").isTrue();
        asked.release();

        slow.loop().jump(TimeUnit.SECONDS.toNanos(1));
        assertThat(asked.acquire()).as("held by anybody").isFalse();

        slow.take(Long.MAX_VALUE);
        RangeResponse response = RangeResponse.parseFrom(slow.taken.toByteArray());
        assertThat(response.getKvsList())
                .hasSize(LARGE_KEYS)
                .allMatch(pair -> pair.getValue().size() == 1 << 20);
        slow.loop().jump(TimeUnit.SECONDS.toNanos(1));
        assertThat(slow.loop().pending())
                .as("an answer that is through is looked after no more")
                .isZero();
    }

    @Test
    void anAnswerThatIsCompactedMeanwhileIsGivenUpInTheEnd() throws Exception {
        MvccView asked = member.published().kv();
        SlowClient slow = begin("Range", EVERYTHING);
        SlowClient stuck = begin("Range", EVERYTHING);
        put("large1", new byte[1]);
        done(begin(
                "Compact",
                CompactionRequest.newBuilder()
                        .setRevision(member.published().kv().revision())
                        .build()));

        slow.loop().jump(MvccView.KEPT_NANOS_MAX);
        slow.take(Long.MAX_VALUE);
        assertThat(RangeResponse.parseFrom(slow.taken.toByteArray()).getKvsCount())
                .isEqualTo(LARGE_KEYS);

        stuck.loop().jump(MvccView.KEPT_NANOS_MAX + 1);
        assertThat(asked.acquire()).as("held by anybody").isFalse();
        assertThatThrownBy(() -> stuck.take(1 << 20))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("too long");
    }

    @Test
    void answersThatNoMessageCanHoldAreRefused() throws Exception {
        TxnRequest.Builder reads = TxnRequest.newBuilder();
        for (int read = 0; read < 128; read++) reads.addSuccess(read(EVERYTHING));
        Status refused = Check.present(done(begin("Txn", reads.build())).status);
        assertThat(refused.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(refused.message())
                .matches("grpc: trying to send message larger than max \\(22817\\d{5} vs\\. 2147483647\\)");

        assertThat(done(begin("Txn", reads.setSuccess(0, write("written")).build())).status)
                .as("as in etcd, after the write has taken effect")
                .extracting(Status::message)
                .asString()
                .matches("grpc: trying to send message larger than max \\(22639\\d{5} vs\\. 2147483647\\)");
        SlowClient written = done(begin("Range", get("written")));
        assertThat(RangeResponse.parseFrom(written.taken.toByteArray()).getCount())
                .isEqualTo(1);
    }

    private static TxnRequest writeAndSort(String key, int sorts) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(write(key));
        RangeRequest descending = EVERYTHING.toBuilder()
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .build();
        for (int sort = 0; sort < sorts; sort++) txn.addSuccess(read(descending));
        return txn.build();
    }

    @Test
    void aWriteWhoseSortsCannotFitIsRefusedBeforeItTakesEffect() throws Exception {
        long revision = member.published().kv().revision();

        assertThat(done(begin("Txn", writeAndSort("refused", 10))).status)
                .isEqualTo(RefusalStatus.of(Refusal.NO_SORT_MEMORY));

        put("later", new byte[1]);
        assertThat(member.published().kv().revision()).isEqualTo(revision + 1);
    }

    @Test
    void aSortedReadIsRefusedOnlyIfThePairsThatPassItsFilterDoNotFit() throws Exception {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        for (int key = 0; key < KvService.LOOP_KEYS_MAX; key++) puts.addSuccess(write("old" + key));
        assertThat(done(begin("Txn", puts.build())).status).isEqualTo(Status.OK);
        put("new", new byte[1]);
        long revision = member.published().kv().revision();
        RangeRequest.Builder byAge =
                EVERYTHING.toBuilder().setSerializable(true).setSortTarget(RangeRequest.SortTarget.MOD);

        assertThat(readAside(byAge).status).isEqualTo(RefusalStatus.of(Refusal.NO_SORT_MEMORY));
        assertThat(readAside(byAge.clone().setRevision(revision + 1)).status)
                .isEqualTo(RefusalStatus.of(Refusal.FUTURE_REVISION));
        SlowClient recent = readAside(byAge.clone().setMinModRevision(revision));
        assertThat(RangeResponse.parseFrom(recent.taken.toByteArray()).getKvsList())
                .extracting(pair -> pair.getKey().toStringUtf8())
                .containsExactly("new");
    }

    private SlowClient readAside(RangeRequest.Builder range) throws Exception {
        SlowClient client = begin("Range", range.build());
        sim.run(() -> client.ended() || !aside.isEmpty());
        while (!aside.isEmpty()) aside.remove().run();
        return done(client);
    }

    @Test
    void sortedResponsesThatNobodyReadsFailNoWrite() throws Exception {
        for (int unread = 0; unread < 20; unread++) {
            assertThat(done(begin("Txn", writeAndSort("written", 5))).status).isEqualTo(Status.OK);
        }

        SlowClient last = done(begin("Txn", writeAndSort("written", 1)));
        last.take(Long.MAX_VALUE);
        assertThat(TxnResponse.parseFrom(last.taken.toByteArray())
                        .getResponses(1)
                        .getResponseRange()
                        .getKvsList())
                .extracting(pair -> pair.getKey().toStringUtf8())
                .hasSize(LARGE_KEYS + 1)
                .startsWith("written", "large9");
    }

    @Test
    void aTransactionThatVisitsManyKeysIsWorkedOutAside() throws Exception {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        for (int key = 0; key < 2_000; key++) puts.addSuccess(write("small" + key));
        done(begin("Txn", puts.build()));
        RangeRequest keys = EVERYTHING.toBuilder().setKeysOnly(true).build();
        TxnRequest.Builder few = TxnRequest.newBuilder();
        for (int read = 0; read < 4; read++) few.addFailure(read(keys));
        SlowClient atOnce = begin(
                "Txn",
                few.addCompare(Compare.newBuilder().setKey(ALL).setVersion(1)).build());
        assertThat(atOnce.answered()).isTrue();

        TxnRequest many = few.addSuccess(read(keys)).addFailure(read(keys)).build();
        SlowClient waiting = begin("Txn", many);
        SlowClient gone = begin("Txn", many);
        assertThat(waiting.answered()).isFalse();
        assertThat(aside).hasSize(2);
        gone.leave();
        while (!aside.isEmpty()) aside.remove().run();

        waiting.take(Long.MAX_VALUE);
        assertThat(TxnResponse.parseFrom(waiting.taken.toByteArray()).getResponsesList())
                .hasSize(5)
                .allMatch(one -> one.getResponseRange().getKvsCount() == LARGE_KEYS + 2_000);
        assertThat(gone.answered()).isFalse();
    }

    @Test
    void hashesAreTakenOneAfterTheOtherAndOnlyForThoseWhoWait() throws Exception {
        SlowClient first = begin("HashKV", HashKVRequest.getDefaultInstance());
        SlowClient left = begin("HashKV", HashKVRequest.getDefaultInstance());
        SlowClient second = begin("Hash", HashRequest.getDefaultInstance());
        assertThat(aside).hasSize(1);
        left.leave();

        aside.remove().run();
        assertThat(first.status).isEqualTo(Status.OK);
        sim.run(() -> !aside.isEmpty());
        assertThat(aside).hasSize(1);
        aside.remove().run();
        assertThat(second.status).isEqualTo(Status.OK);
        assertThat(left.answered()).isFalse();

        for (int waiting = 0; waiting <= 64; waiting++) {
            assertThat(begin("HashKV", HashKVRequest.getDefaultInstance()).ended())
                    .isFalse();
        }
        assertThat(begin("HashKV", HashKVRequest.getDefaultInstance()).status)
                .extracting(Status::message)
                .isEqualTo("etcdserver: too many requests");
    }
}

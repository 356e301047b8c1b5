package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.ResponseBody;
import io.binnacle.mvcc.WriteAnswer;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A guard changes neither a transaction's effect nor its response, and makes a rejection hold even on members that skip
 * reads for which no local client is waiting.
 */
class TxnGuardTest {

    private static final Bytes KEY = Bytes.utf8("k");

    private final ModelBackend backend = new ModelBackend();
    private final MvccStore store = MvccStore.restore(backend, new MvccConfig(1000, 0), (key, lease) -> {});
    private final KvExecutor kv = new KvExecutor(store, Leases.restore(backend, 1, new MemberCounts()));

    TxnGuardTest() {
        kv.put(put("1"));
        kv.put(put("2"));
    }

    private static Put put(String value) {
        return new Put(KEY, Bytes.utf8(value), 0, false, false, false);
    }

    private static Op read(long revision) {
        return new Range(KEY, Bytes.EMPTY, 0, revision, 0, 0, false, false, false, 0, 0, 0, 0);
    }

    private static Txn guarded(Txn request) {
        return Txn.decode(TxnGuard.guarded(request.encoded(), request));
    }

    @Test
    void onlyReadsAtARevisionNeedOneAndOnlyWhileOlderMembersMayBeThere() {
        Txn past = new Txn(List.of(), List.of(put("3")), List.of(read(2)));

        assertThat(TxnGuard.isNeeded(new SemVer(3, 6, 0), past)).isTrue();
        assertThat(TxnGuard.isNeeded(null, past)).isTrue();
        assertThat(TxnGuard.isNeeded(new SemVer(3, 7, 0), past)).isFalse();
        assertThat(TxnGuard.isNeeded(new SemVer(3, 6, 0), new Txn(List.of(), List.of(read(0), put("3")), List.of())))
                .isFalse();
    }

    @Test
    void theAnswerIsThatOfTheRequest() throws Exception {
        for (Txn request : new Txn[] {
            new Txn(List.of(), List.of(read(2), put("3")), List.of()),
            new Txn(List.of(), List.of(put("3")), List.of(read(2)))
        }) {
            Outcome asked = read(answer(kv.txn(request, true)));
            Outcome answered = answer(kv.txn(guarded(request), true));

            assertThat(store.view().revision()).isEqualTo(((Outcome.Done) answered).revision());
            assertThat(headless(read(TxnGuard.unguarded(answered, request)))).isEqualTo(headless(asked));
        }
    }

    private static Outcome answer(io.binnacle.mvcc.Outcome outcome) {
        io.binnacle.mvcc.Outcome.Done done = (io.binnacle.mvcc.Outcome.Done) outcome;
        return new Outcome.Done(done.headerRevision(), ((ResponseBody.Whole) done.body()).bytes(), done.answer());
    }

    private Outcome read(Outcome outcome) {
        WriteAnswer answer = ((Outcome.Done) outcome).answer();
        return answer == null ? outcome : answer(answer.read(store.view(), () -> true));
    }

    /** Strips the nested headers, which contain revisions. */
    private static TxnResponse headless(Outcome outcome) throws InvalidProtocolBufferException {
        TxnResponse.Builder response =
                TxnResponse.parseFrom(((Outcome.Done) outcome).body().asByteBuffer()).toBuilder();
        for (ResponseOp.Builder each : response.getResponsesBuilderList()) {
            if (each.hasResponseRange()) each.getResponseRangeBuilder().clearHeader();
            if (each.hasResponsePut()) each.getResponsePutBuilder().clearHeader();
        }
        return response.build();
    }

    @Test
    void membersThatLeaveOutItsReadsRefuseItToo() {
        Txn request = new Txn(List.of(), List.of(read(99), put("3")), List.of());
        Txn guarded = guarded(request);
        // as in etcd before 3.7
        List<Op> withoutReads =
                guarded.success().stream().filter(op -> !(op instanceof Range)).toList();

        assertThat(kv.txn(new Txn(List.of(), withoutReads, List.of()), false))
                .isEqualTo(new io.binnacle.mvcc.Outcome.Refused(KvRefusal.FUTURE_REVISION));
        assertThat(kv.txn(guarded, true)).isEqualTo(new io.binnacle.mvcc.Outcome.Refused(KvRefusal.FUTURE_REVISION));
    }
}

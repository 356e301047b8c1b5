package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.api.wire.DeepMessages;
import io.binnacle.base.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A prefix is added to all keys and stripped again. */
class KeyspaceTest {

    private static final Bytes ALL = Bytes.of(new byte[] {0});

    private static Range range(Bytes key, Bytes end) {
        return new Range(key, end, 3, 4, 1, 2, true, true, true, 5, 6, 7, 8);
    }

    @Test
    void anOpenEndBecomesTheEndOfThePrefix() {
        assertThat(new Keyspace(Bytes.utf8("ns/")).outer(range(Bytes.utf8("a"), ALL)))
                .isEqualTo(range(Bytes.utf8("ns/a"), Bytes.utf8("ns0")));
        Bytes high = Bytes.of(new byte[] {'a', -1, -1});
        assertThat(new Keyspace(high).outer(new DeleteRange(Bytes.EMPTY, ALL, true)))
                .isEqualTo(new DeleteRange(high, Bytes.utf8("b"), true));
        Bytes last = Bytes.of(new byte[] {-1});
        assertThat(new Keyspace(last).outer(new DeleteRange(Bytes.EMPTY, ALL, true)))
                .isEqualTo(new DeleteRange(last, ALL, true));
    }

    @Test
    void transactionsAreChangedInAllTheirParts() {
        Keyspace keys = new Keyspace(Bytes.utf8("ns/"));
        Txn inner =
                new Txn(List.of(), List.of(new Put(Bytes.utf8("a"), Bytes.utf8("v"), 9, true, false, true)), List.of());
        Txn txn = new Txn(
                List.of(new Compare(1, 2, Bytes.utf8("a"), 6, 7, Bytes.EMPTY, Bytes.utf8("b"))),
                List.of(inner),
                List.of(range(Bytes.utf8("a"), Bytes.EMPTY)));

        Txn outer = Txn.decode(keys.outer(txn).encoded());

        assertThat(outer)
                .isEqualTo(new Txn(
                        List.of(new Compare(1, 2, Bytes.utf8("ns/a"), 6, 7, Bytes.EMPTY, Bytes.utf8("ns/b"))),
                        List.of(new Txn(
                                List.of(),
                                List.of(new Put(Bytes.utf8("ns/a"), Bytes.utf8("v"), 9, true, false, true)),
                                List.of())),
                        List.of(range(Bytes.utf8("ns/a"), Bytes.EMPTY))));
    }

    @Test
    void anAnswerToWhatIsNotTooDeepCanBeRead() throws Exception {
        Txn deepest = new Txn(List.of(), List.of(range(ALL, ALL)), List.of());
        TxnResponse answer = nested("ns/k").getResponses(0).getResponseTxn();
        while (!Keyspace.isDeep(new Txn(List.of(), List.of(), List.of(deepest)))) {
            deepest = new Txn(List.of(), List.of(), List.of(deepest));
            answer = TxnResponse.newBuilder()
                    .addResponses(ResponseOp.newBuilder().setResponseTxn(answer))
                    .build();
        }

        assertThat(TxnResponse.parseFrom(answer.toByteArray())).isEqualTo(answer);
        assertThat(Keyspace.isDeep(Txn.decode(DeepMessages.transactions(4_900, Bytes.EMPTY))))
                .isTrue();
    }

    @Test
    void repliesShowKeysWithoutThePrefix() {
        TxnResponse outer = nested("ns/k");

        assertThat(new Keyspace(Bytes.utf8("ns/")).inner(outer)).isEqualTo(nested("k"));
    }

    private static TxnResponse nested(String key) {
        RangeResponse range = RangeResponse.newBuilder()
                .setCount(1)
                .addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
        TxnResponse inner = TxnResponse.newBuilder()
                .addResponses(ResponseOp.newBuilder().setResponseRange(range))
                .build();
        return TxnResponse.newBuilder()
                .addResponses(ResponseOp.newBuilder().setResponseTxn(inner))
                .build();
    }
}

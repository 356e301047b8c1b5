package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** Regression tests for stale responses seen in etcd clusters. */
class KnownStaleAnswersTest {

    private static RequestOp get(boolean serializable) {
        return RequestOp.newBuilder()
                .setRequestRange(
                        RangeRequest.newBuilder().setKey(Script.utf8("k")).setSerializable(serializable))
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

        assertThat(script.ask(away, "KV/Txn", alone, TxnResponse.parser())).isInstanceOf(Rpc.Failed.class);
        assertThat(script.ask(
                        away,
                        "KV/Txn",
                        alone.toBuilder()
                                .addSuccess(get(true))
                                .addFailure(get(false))
                                .build(),
                        TxnResponse.parser()))
                .as("one of its reads is linearizable")
                .isInstanceOf(Rpc.Failed.class);
        TxnRequest nested = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(alone))
                .addSuccess(get(true))
                .build();
        assertThat(script.ask(away, "KV/Txn", nested, TxnResponse.parser())).isInstanceOf(Rpc.Failed.class);
        assertThat(script.ask(
                        away, "KV/Txn", alone.toBuilder().addSuccess(get(true)).build(), TxnResponse.parser()))
                .as("what it knows is asked for")
                .isInstanceOf(Rpc.Answered.class);
        script.isolate(away, false);
        assertThat(script.must(away, "KV/Txn", alone, TxnResponse.parser()).getSucceeded())
                .isFalse();
    }
}

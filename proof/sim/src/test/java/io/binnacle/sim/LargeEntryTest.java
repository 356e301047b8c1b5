package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** Tests behavior while a leader takes longer than an election timeout to apply one entry. */
final class LargeEntryTest {

    private static final int KEYS = 300;
    private static final long WRITE_EVERY_NANOS = 4_000_000;
    /** Pauses for up to 40 ms after every two changes; at most eight batches may wait for the log. */
    private static final Bounds SLOW = new Bounds(
            Bounds.limits(new StoreLimits(8, 2, 4096, 64 << 10, 1 << 20), 8, 5000),
            10_000,
            4 << 20,
            40_000_000,
            1 << 20,
            2048);

    @Test
    void aLargeDeletionEndsNoLeadWhileOthersWriteSinglyMeanwhile() throws Exception {
        Script script = new Script(11, 3, 10_000, host -> host.bounds = host.number() == 1 ? SLOW : Bounds.WIDE);
        Host leader = script.hosts.getFirst();
        fill(script, script.leader());
        script.lead(leader);
        long term = script.leadership(leader).term();
        long began = script.world.now();
        DeleteRangeRequest all = DeleteRangeRequest.newBuilder()
                .setKey(Script.utf8("k"))
                .setRangeEnd(Script.utf8("l"))
                .build();
        Script.Pending<DeleteRangeResponse> deletion = script.send(leader, Rpc.delete(), all, 30 * Script.SECOND);

        write(script, leader, deletion);
        long deleted = ApiCalls.response(script.api.await(deletion)).getDeleted();

        assertThat(script.world.now() - began)
                .as("it takes longer than an election timeout")
                .isGreaterThan(2 * Script.SECOND);
        assertThat(deleted).isEqualTo(KEYS);
        assertThat(script.leader()).isSameAs(leader);
        assertThat(script.leadership(leader).term()).as("no election").isEqualTo(term);
        script.converged();
    }

    private static void fill(Script script, Host leader) {
        for (int key = 0; key < KEYS; ) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int end = key + 100; key < end; key++) {
                txn.addSuccess(ApiCalls.putOp("k" + key, ""));
            }
            script.must(leader, Rpc.txn(), txn.build());
        }
    }

    /** Keeps sending writes, ignoring their outcome, until the pending call completes. */
    private static void write(Script script, Host leader, Script.Pending<?> until) {
        if (until.answer != null) return;
        script.api.sendPut(leader, "other", "", 30 * Script.SECOND);
        script.world.after(WRITE_EVERY_NANOS, () -> write(script, leader, until));
    }
}

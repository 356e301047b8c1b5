package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompactionsTest {

    @Test
    void aReadOfTheCurrentStateIsCompactedOnlyIfItIsAStreamThatWasOvertaken() {
        Operation compaction =
                new Operation(1, CompactionRequest.newBuilder().setRevision(5).build(), 20);
        Operation read = new Operation(2, RangeRequest.getDefaultInstance(), 10);
        read.failed(new Status(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"), 30);
        List<Operation> both = List.of(read, compaction);
        assertThatThrownBy(() -> Compactions.check(both)).isInstanceOf(Violation.class);
        read.streamedFrom(5);
        assertThatThrownBy(() -> Compactions.check(both)).isInstanceOf(Violation.class);
        read.streamedFrom(4);
        Compactions.check(both);
    }
}

package io.binnacle.member.safety.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {

    private static Op put(String key) {
        return new Put(Bytes.utf8(key), Bytes.EMPTY, 0, false, false, false);
    }

    @Test
    void eachOfTwoObserversNamesTheLimitThatAnEntryHasExceeded() throws Exception {
        SimMember sim = new SimMember();
        LocalMember member = sim.start();
        Bytes txn = new Txn(List.of(), List.of(put("a"), put("b")), List.of()).encoded();
        RequestLimits fewOps = new RequestLimits(txn.length(), 1);
        RequestLimits fewBytes = new RequestLimits(txn.length() - 1, 2);
        member.applying().observe(fewOps);
        member.applying().observe(fewBytes);

        sim.commit(Kind.TXN, txn);

        assertThat(fewOps.exceeded()).containsExactly("--max-txn-ops");
        assertThat(fewBytes.exceeded()).containsExactly("--max-request-bytes");
    }
}

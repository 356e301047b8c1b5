package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapSharesTest {

    @ParameterizedTest
    @ValueSource(longs = {64, 128, 300, 512, 1024, 2048, 4096, 65_536})
    void allSharesTogetherLeaveASixthOfTheHeap(long heapMiB) {
        HeapShares heap = new HeapShares(heapMiB << 20);
        long listeners = heap.bufferBytes() + heap.connectionBytes() + heap.callBytes();
        long writes = heap.logBytes()
                + heap.appendBytes()
                + heap.uncommittedBytes()
                + heap.proposalBytes()
                + heap.peerInboxBytes();

        long relayed = 3 * 2 * heap.relayBytes(3);

        long most = heap.heapBytes() / 6 * 5;
        assertThat(listeners + writes + heap.watcherBytes() + heap.tokenBytes())
                .as("a member")
                .isLessThan(most);
        assertThat(listeners + relayed).as("a proxy").isLessThan(most);
        assertThat(listeners + relayed + 2 * heap.cacheBytes())
                .as("a proxy with its caches")
                .isLessThan(heap.heapBytes());
    }

    @ParameterizedTest
    @ValueSource(longs = {64, 1024, 4096, 65_536})
    void aLeadersInboxHoldsAllThatAFollowerWithTheSameHeapForwards(long heapMiB) {
        HeapShares heap = new HeapShares(heapMiB << 20);

        assertThat(heap.peerBurstBytes()).isGreaterThanOrEqualTo(heap.proposalBytes());
    }
}

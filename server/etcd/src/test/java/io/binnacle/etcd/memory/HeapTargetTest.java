package io.binnacle.etcd.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapTargetTest {

    private static final long MIB = 1 << 20;

    @Test
    void freeSpaceFollowsABurstAtOnceAndGoesBackAfterTwentySeconds() {
        HeapTarget target = new HeapTarget(1024 * MIB);
        for (int second = 0; second < 20; second++) target.allocated(MIB);
        assertThat(target.freeBytes(20 * MIB)).isEqualTo(8 * MIB);

        target.allocated(500 * MIB);
        for (int second = 0; second < 20; second++) {
            assertThat(target.freeBytes(20 * MIB)).isEqualTo(148 * MIB);
            target.allocated(MIB);
        }
        assertThat(target.freeBytes(20 * MIB)).isEqualTo(8 * MIB);
    }

    @Test
    void aLargeIndexUnderALightLoadGetsRoomForAWholeYoungGeneration() {
        HeapTarget target = new HeapTarget(1024 * MIB);
        for (int second = 0; second < 20; second++) target.allocated(7 * MIB);
        assertThat(target.freeBytes(72 * MIB)).as("garbage is no index").isEqualTo(18 * MIB);
        target.indexed(55 * MIB);
        assertThat(target.freeBytesMin(72 * MIB)).isEqualTo(128 * MIB);
        for (int second = 0; second < 20; second++) target.allocated(0);
        assertThat(target.freeBytes(72 * MIB)).as("idle").isEqualTo(18 * MIB);
    }

    @Test
    void theHeapGrowsForThePresentLoadAndNotForAnEarlierOne() {
        HeapTarget target = new HeapTarget(1024 * MIB);
        target.allocated(500 * MIB);
        assertThat(target.freeBytesMin(45 * MIB)).isEqualTo((128 + 45) * MIB);

        target.allocated(MIB);
        assertThat(target.freeBytesMin(45 * MIB)).isEqualTo(30 * MIB);
        assertThat(target.freeBytes(45 * MIB)).isEqualTo((128 + 45) * MIB);
    }

    @Test
    void aLargeIndexGetsNoRoomBeyondTheLimit() {
        HeapTarget target = new HeapTarget(100 * MIB);
        target.indexed(55 * MIB);
        assertThat(target.freeBytesMin(72 * MIB)).isEqualTo(28 * MIB);
    }

    @Test
    void onlyKeptObjectsTakeTheHeapBeyondWhatTheLimitLeaves() {
        HeapTarget target = new HeapTarget(40 * MIB);
        assertThat(target.freeBytes(15 * MIB)).isEqualTo(25 * MIB);
        assertThat(target.freeBytes(48 * MIB)).isEqualTo(12 * MIB);
    }

    @Test
    void aLargeHeapShrinksSeldom() {
        HeapTarget target = new HeapTarget(100 * MIB);
        for (int second = 0; second < 20; second++) target.allocated(0);
        assertThat(target.shrinks(10 * MIB, 21 * MIB)).isFalse();
        assertThat(target.shrinks(10 * MIB, 64 * MIB)).isTrue();
        assertThat(target.shrinks(10 * MIB, 64 * MIB)).isFalse();
    }

    @Test
    void aHeapBeyondTheLimitShrinksForAnyExcessButLeavesTimeForTheCollectionsThatFollow() {
        HeapTarget target = new HeapTarget(36 * MIB);
        assertThat(target.shrinks(20 * MIB, 36 * MIB)).isFalse();
        assertThat(target.shrinks(30 * MIB, 38 * MIB))
                .as("the kept objects need it")
                .isFalse();
        List<Integer> cycles = new ArrayList<>();
        for (int second = 0; second < 25; second++) {
            // Each cycle leaves a region partly used, so cycles in a row make the heap grow.
            if (target.shrinks(20 * MIB, (38 + 2 * cycles.size()) * MIB)) cycles.add(second);
            target.allocated(100 * MIB);
        }
        assertThat(cycles).containsExactly(0, 10, 20);
    }

    @Test
    void cyclesThatGiveNothingBackGrowRarerUntilTheHeapChanges() {
        HeapTarget target = new HeapTarget(1024 * MIB);
        for (int second = 0; second < 20; second++) target.allocated(0);
        List<Integer> cycles = new ArrayList<>();
        for (int second = 0; second < 1900; second++) {
            if (target.shrinks(22 * MIB, (second < 1850 ? 44 : 80) * MIB)) cycles.add(second);
            target.allocated(0);
        }
        assertThat(cycles).containsExactly(0, 20, 60, 140, 300, 620, 1220, 1820, 1850, 1870);
    }

    @Test
    void burstsThatReachTheSameSizeEachGiveItBackAtOnce() {
        HeapTarget target = new HeapTarget(1024 * MIB);
        for (int burst = 0; burst < 10; burst++) {
            for (int second = 0; second < 30; second++) target.allocated(0);
            assertThat(target.shrinks(22 * MIB, 200 * MIB))
                    .as("burst %d", burst)
                    .isTrue();
            target.allocated(0);
            assertThat(target.shrinks(22 * MIB, 30 * MIB)).isFalse();
        }
    }

    @Test
    void aMemberIsIdleSinceItsLastBusySecond() {
        HeapTarget target = new HeapTarget(1024 * MIB);
        for (int second = 0; second < 1000; second++) target.allocated(MIB / 2);
        assertThat(target.idleSeconds()).isEqualTo(600);
        target.allocated(5 * MIB);
        target.allocated(0);
        assertThat(target.idleSeconds()).isOne();
    }
}

package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A cached response is served until it may be wrong or is too old. */
class RangeCacheTest {

    private static final Bytes REPLY = Bytes.utf8("reply");

    private final AtomicLong now = new AtomicLong();
    private final RangeCache cache = new RangeCache(4 << 20, now::get);

    private static Range read(String key, String end) {
        return new Range(Bytes.utf8(key), Bytes.utf8(end), 0, 0, 0, 0, false, false, false, 0, 0, 0, 0);
    }

    private void keep(Range read) {
        cache.put(read, REPLY, cache.writes());
    }

    @Test
    void aLongReplyCountsWithTheWholeRegionThatItTakes() {
        for (int key = 0; key < 10; key++) cache.put(read("k" + key, ""), Bytes.of(new byte[530_000]), cache.writes());

        assertThat(cache.size()).isEqualTo(3);
    }

    @Test
    void aWriteMakesThoseReadsVoidThatItMeets() {
        Range[] met = {read("b", ""), read("a", "c"), read("a", "\0"), read("b", "b\0")};
        Range[] others = {read("a", ""), read("a", "b"), read("b\0", "c"), read("c", "\0")};

        assertWriteVoids("b", "", met, others);
    }

    @Test
    void aDeletedRangeMakesThoseReadsVoidThatItMeets() {
        Range[] met = {read("b", ""), read("c", ""), read("a", "c"), read("c", "z"), read("a", "\0")};
        Range[] others = {read("a", ""), read("d", ""), read("a", "b"), read("d", "\0")};

        assertWriteVoids("b", "d", met, others);
    }

    private void assertWriteVoids(String key, String end, Range[] met, Range[] others) {
        for (Range read : met) keep(read);
        for (Range read : others) keep(read);
        cache.written(Bytes.utf8(key), Bytes.utf8(end));

        for (Range read : met) assertThat(cache.get(read)).as("%s", read).isNull();
        for (Range read : others) assertThat(cache.get(read)).as("%s", read).isEqualTo(REPLY);
    }

    @Test
    void aReplyThatAWriteHasOvertakenIsNotKept() {
        long before = cache.writes();
        cache.written(Bytes.utf8("k"), Bytes.EMPTY);

        cache.put(read("k", ""), REPLY, before);

        assertThat(cache.get(read("k", ""))).isNull();
    }

    @Test
    void oldRepliesAndThoseOverTheBoundAreForgotten() {
        keep(read("old", ""));
        now.addAndGet(RangeCache.AGE_NANOS_MAX + 1);
        assertThat(cache.get(read("old", ""))).isNull();

        for (int at = 0; at <= RangeCache.ENTRIES_MAX; at++) keep(read("k" + at, ""));

        assertThat(cache.size()).isEqualTo(RangeCache.ENTRIES_MAX);
        assertThat(cache.get(read("k0", ""))).isNull();
        assertThat(cache.get(read("k1", ""))).isEqualTo(REPLY);
    }
}

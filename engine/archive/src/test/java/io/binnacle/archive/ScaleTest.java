package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.FullTest;
import io.binnacle.objects.FolderStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A day of backups at a period of one second, and a million changes. Prints what they cost. */
@FullTest
class ScaleTest extends ArchiveCase {
    private static final int DAY_SECONDS = 86_400;

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static long cpuMillis() {
        return TimeUnit.NANOSECONDS.toMillis(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    @Test
    void aDayOfRecordsOpensWithFewRequestsInLittleMemory() throws IOException {
        Item base = history.begin(archive, 1);
        List<ObjectName> names = new ArrayList<>();
        for (long revision = 2; revision <= DAY_SECONDS; revision++) {
            ObjectName name = ObjectName.ofDelta(revision, revision, history.pass(1), Codec.GZIP);
            names.add(name);
            archive.append(base.storedAs(name, 1, Check.present(base.sha256()), ""));
            if (revision % 3600 == 0) History.trim(archive);
        }
        for (ObjectName name : names) store.put(name.path(), new byte[1]);
        AtomicInteger reads = new AtomicInteger();
        Archive fresh =
                history.open(new HookedStore(store, event -> reads.addAndGet(event.startsWith("read") ? 1 : 0)));
        long before = heapBytes();
        long start = cpuMillis();
        assertThat(History.latest(fresh).deltas()).hasSize(DAY_SECONDS - 1);
        long held = heapBytes() - before;
        System.out.println(
                "a day: " + reads + " reads, " + held + " bytes held, " + (cpuMillis() - start) + " ms of CPU");
        assertThat(Check.present(fresh.tip()).revision()).isEqualTo(DAY_SECONDS);
        assertThat(reads).hasValueLessThan(1400);
        assertThat(held).isLessThan(32 << 20);
    }

    @Test
    void aMillionChangesPassThroughOneDelta() throws IOException {
        for (Codec codec : List.of(Codec.GZIP, Codec.ZSTD)) {
            history.codec = codec;
            archive = history.open(new FolderStore(temp.resolve(codec.name())));
            history.begin(archive, 1);
            byte[] value = new byte[256];
            new Random(1).nextBytes(value);
            long start = cpuMillis();
            Item item;
            try (DeltaWriter delta = archive.newDelta(temp)) {
                for (long i = 0; i < 1_000_000; i++) {
                    KeyValue pair = new KeyValue(Bytes.utf8("/key/" + i % 100_000), 2, i + 2, 1, Bytes.of(value), 0);
                    delta.add(new Change(false, pair, i * 400_001));
                }
                item = Check.present(archive.putDelta(1, 0, delta, Observation.NONE));
            }
            long written = cpuMillis();
            archive.reader().check(item);
            assertThat(item.last()).isEqualTo(1_000_001);
            System.out.println(
                    codec + ": written in " + (written - start) + " ms of CPU, read in " + (cpuMillis() - written));
        }
    }
}

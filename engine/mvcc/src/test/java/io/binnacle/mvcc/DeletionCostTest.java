package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that a large deletion holds until it is stored, while readers still have the keys. */
@Tag("slow")
class DeletionCostTest {

    /** The second row's keys are long, and the third has the longest histories that a write copies. */
    @ParameterizedTest
    @CsvSource({"40000, 25, 1, 160", "20000, 500, 1, 200", "5000, 25, 48, 256"})
    void aDeletedKeyTakesFewBytes(int keys, int keyBytes, int puts, int bytesMax, @TempDir Path folder)
            throws Exception {
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, why -> {});
        try (BoltBackend backend =
                BoltBackend.open(new SystemDisk(), folder.resolve("db"), config, new SystemClock(), () -> {})) {
            MvccStore store = MvccStore.restore(backend, new MvccConfig(1000, 0), (key, lease) -> {});
            for (int round = 1; round <= puts; round++) {
                putAll(store, keys, keyBytes);
                backend.entryApplied(round, 1);
            }
            backend.committer().onClose();
            MvccView view = store.view();
            long before = used();

            Outcome.Done done = (Outcome.Done) new KvExecutor(store, new NoLeases())
                    .deleteRange(new DeleteRange(Bytes.utf8("1"), Bytes.utf8("2"), true), false);

            long bytes = (used() - before) / keys;
            System.out.println("a deleted key takes " + bytes + " bytes");
            assertThat(bytes).isLessThanOrEqualTo(bytesMax);
            assertThat(done.events().events()).hasSize(view.index().liveKeys());
            view.release();
        }
    }

    private static void putAll(MvccStore store, int keys, int keyBytes) {
        String padding = "x".repeat(keyBytes - 9);
        WriteTxn txn = store.write(new NoLeases());
        for (int key = 0; key < keys; key++) txn.put(Bytes.utf8((100_000_000 + key) + padding), Bytes.EMPTY, 0);
        txn.end();
    }

    private static long used() {
        for (int round = 0; round < 3; round++) System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}

package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.Put;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.ModelBackend;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.ThreadReadAhead;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Restoring gives the same result with one thread or two, and a failure in either thread stops both. */
class RestoreScanTest {

    private static final int KEYS = 10_000; // more batches than can be queued

    private static final ReadAhead AHEAD = new ThreadReadAhead("reader-ahead", 2);

    private final ModelBackend backend = new ModelBackend();
    private final MvccStore store = MvccStore.restore(backend, new MvccConfig(1000, 0), (key, lease) -> {});

    RestoreScanTest() {
        KvExecutor executor = new KvExecutor(store, new NoLeases());
        for (int key = 0; key < KEYS; key++) {
            executor.put(new Put(Bytes.utf8("k" + key), Bytes.utf8("v" + key), 0, false, false, false));
        }
    }

    private static List<String> texts(RestoreScan.Batch batch) {
        List<String> texts = new ArrayList<>();
        for (int at = 0; at < batch.count; at++) {
            texts.add(batch.keys[at].toUtf8() + " " + batch.revisions[at].main() + " " + batch.revisions[at].length()
                    + " " + batch.leases[at]);
        }
        return texts;
    }

    @Test
    void readingAheadGivesTheSameRecordsInTheSameOrder() {
        List<String> direct = new ArrayList<>();
        List<String> ahead = new ArrayList<>();

        ReadAhead.BY_TURNS.run(new RestoreScan(backend, StoreLimits.DEFAULT), batch -> direct.addAll(texts(batch)));
        AHEAD.run(new RestoreScan(backend, StoreLimits.DEFAULT), batch -> ahead.addAll(texts(batch)));

        assertThat(direct).hasSize(KEYS);
        assertThat(ahead).isEqualTo(direct);
    }

    @Test
    void whatReadingFindsWrongIsThrownWhereBatchesAreTaken() {
        backend.put(Bucket.KEY, Bytes.utf8("zzz"), Bytes.EMPTY);

        assertThatThrownBy(() -> AHEAD.run(new RestoreScan(backend, StoreLimits.DEFAULT), batch -> {}))
                .hasMessageContaining("invalid revision");
    }

    @Test
    void aFailureOfTheTakerEndsTheReader() {
        backend.put(Bucket.KEY, RevisionKey.put(KEYS + 10, 0), Bytes.EMPTY);

        assertThatThrownBy(() -> AHEAD.run(new RestoreScan(backend, StoreLimits.DEFAULT), batch -> {
                    throw new IllegalStateException("enough");
                }))
                .hasMessage("enough");
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("reader-ahead"));
    }
}

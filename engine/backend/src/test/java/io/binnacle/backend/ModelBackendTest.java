package io.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ModelBackendTest {
    private final ModelBackend backend = new ModelBackend();

    @Test
    void aViewKeepsWhatItSaw() {
        backend.put(Bucket.LEASE, Bytes.utf8("a"), Bytes.utf8("1"));
        BackendView before = backend.view();
        backend.put(Bucket.LEASE, Bytes.utf8("a"), Bytes.utf8("2"));
        backend.delete(Bucket.LEASE, Bytes.utf8("b"));

        assertThat(before.get(Bucket.LEASE, Bytes.utf8("a"))).isEqualTo(Bytes.utf8("1"));
        assertThat(backend.view().get(Bucket.LEASE, Bytes.utf8("a"))).isEqualTo(Bytes.utf8("2"));

        before.release();
        assertThat(before.acquire()).isFalse();
        assertThatThrownBy(() -> before.get(Bucket.LEASE, Bytes.utf8("a"))).isInstanceOf(Check.BrokenInvariant.class);
    }

    @Test
    void aCrashLeavesWholeEntriesOnly() {
        backend.put(Bucket.KEY, RevisionKey.put(2, 0), Bytes.utf8("whole"));
        backend.entryApplied(1, 7);
        backend.put(Bucket.KEY, RevisionKey.put(3, 0), Bytes.utf8("half"));
        backend.crash();

        assertThat(Stores.contents(backend.view(), Bucket.KEY))
                .containsExactly(Map.entry(RevisionKey.put(2, 0), Bytes.utf8("whole")));
    }
}

package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Put;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A large transaction yields to other work, which sees none of its changes. */
class LargeTxnTest {

    private static final int KEYS = 3000;

    private final MvccStore store = MvccStore.restore(new ModelBackend(), new MvccConfig(1000, 0), (key, lease) -> {});
    private final KvExecutor executor = new KvExecutor(store, new NoLeases());

    @Test
    void othersTakeTurnsInsideOfALargeDeletionAndReadTheStateBeforeIt() {
        for (int key = 0; key < KEYS; key++) {
            executor.put(new Put(Bytes.utf8("k" + key), Bytes.EMPTY, 0, false, false, false));
        }
        MvccView before = store.view();
        List<Bytes> seen = new ArrayList<>();
        store.betweenChanges(() -> seen.add(KvExecutor.get(before, Bytes.utf8("k0"), before.revision())));

        executor.deleteRange(new DeleteRange(Bytes.utf8("k"), Bytes.utf8("l"), false), true);

        assertThat(seen).hasSize((KEYS - 1) / 512).doesNotContainNull();
        MvccView after = store.view();
        assertThat(after.revision()).isEqualTo(before.revision() + 1);
        assertThat(KvExecutor.get(after, Bytes.utf8("k0"), after.revision())).isNull();
    }
}

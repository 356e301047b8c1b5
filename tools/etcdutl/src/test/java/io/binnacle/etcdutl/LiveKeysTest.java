package io.binnacle.etcdutl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LiveKeysTest {

    @Test
    void theCountEqualsWhatASetWouldHold() {
        Random random = new Random(4);
        Set<Integer> expected = new HashSet<>();
        LiveKeys keys = new LiveKeys();
        for (int change = 0; change < 60_000; change++) {
            int key = random.nextInt(15_000);
            boolean there = random.nextInt(3) > 0;
            if (there) {
                expected.add(key);
            } else {
                expected.remove(key);
            }
            keys.change(Bytes.utf8("key" + key), there);
            if (change % 1_000 == 0) assertThat(keys.count()).isEqualTo(expected.size());
        }
        assertThat(keys.count()).isEqualTo(expected.size());
    }
}

package io.binnacle.member.safety.autopilot.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.mvcc.index.KeyIndex;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PrefixSizesTest {
    private final KeyIndex index = new KeyIndex();
    private final Map<String, Integer> model = new HashMap<>();
    private long revision;

    private void put(String key, int length) {
        index.add(Bytes.utf8(key), new KeyRevision().put(++revision, 0, 1, 1, length, false));
        model.put(key, length);
    }

    private PrefixSizes.Prefix expected(Bytes prefix) {
        var lengths = model.entrySet().stream()
                .filter(pair -> pair.getKey().startsWith(prefix.toUtf8()))
                .mapToLong(Map.Entry::getValue)
                .summaryStatistics();
        return new PrefixSizes.Prefix(prefix, lengths.getCount(), lengths.getSum());
    }

    @Test
    void theSizesEqualAPlainSumAndKeepTheLargestOfManyPrefixes() {
        SplittableRandom random = new SplittableRandom(Seed.value());
        for (int step = 0; step < 5_000; step++) {
            StringBuilder key = new StringBuilder();
            for (int length = 1 + random.nextInt(9); length > 0; length--)
                key.append("//.ab".charAt(random.nextInt(5)));
            if (random.nextInt(4) == 0 && model.remove(key.toString()) != null) {
                index.add(Bytes.utf8(key.toString()), new KeyRevision().tombstone(++revision, 0));
            } else {
                put(key.toString(), 1 + random.nextInt(1_000));
            }
        }

        PrefixSizes sizes = PrefixSizes.take(index.view(), List.of(Bytes.utf8("ab")));

        assertThat(sizes.all()).isEqualTo(expected(Bytes.EMPTY));
        assertThat(sizes.prefixes()).hasSize(257).allMatch(prefix -> prefix.equals(expected(prefix.name())));
        for (String name : List.of("ab", "a/", "//", "/b/")) {
            assertThat(sizes.of(Bytes.utf8(name))).isEqualTo(expected(Bytes.utf8(name)));
        }
    }

    @Test
    void theUnitsAreTopLevelPrefixesAndKubernetesResources() {
        put("/registry/pods/default/a", 5);
        put("/registry/example.com/widgets/default/a", 4);
        put("/app/one/two", 3);
        put("jobs/1", 2);
        put("/lonely", 9);

        assertThat(PrefixSizes.take(index.view(), List.of(Bytes.utf8("j"))).units())
                .extracting(unit -> unit.name().toUtf8())
                .containsExactly("/registry/pods/", "/registry/example.com/widgets/", "/app/", "jobs/");
    }
}

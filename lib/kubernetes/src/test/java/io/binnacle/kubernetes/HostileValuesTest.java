package io.binnacle.kubernetes;

import static io.binnacle.kubernetes.Values.decode;
import static io.binnacle.kubernetes.Values.envelope;
import static io.binnacle.kubernetes.Values.hex;
import static io.binnacle.kubernetes.Values.json;
import static io.binnacle.kubernetes.Values.protobuf;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Allocated;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Allocated bytes stand for both memory and time, and do not depend on the machine's load. */
@Tag("slow")
final class HostileValuesTest {
    private static final int MEGABYTE = 1 << 20;
    private static final String OBJECT = "{\"apiVersion\":\"v1\",\"kind\":\"K\",\"metadata\":{},\"spec\":%s}";

    @Test
    void whatIsTooDeepOrHasTooManyPartsIsShownAsItIsStored() {
        Bytes nested = hex("0801");
        for (int depth = 0; depth < 1000; depth++) {
            Bytes inner = nested;
            nested = Values.message(out -> out.bytesField(2, inner));
        }
        for (Bytes value : List.of(
                Bytes.utf8("[".repeat(5000) + "]".repeat(5000)),
                hex("d9d9f7" + "81".repeat(MEGABYTE)),
                envelope("v9", "K", nested))) {
            assertThat(bounded(value).note()).contains("nested more than 100 deep");
        }
        Bytes emptyContainers = Values.message(out -> out.bytesField(2, hex("1200".repeat(150_000))));
        for (Bytes value :
                List.of(Bytes.utf8("[" + "{},".repeat(300_000) + "0]"), envelope("v1", "Pod", emptyContainers))) {
            assertThat(bounded(value).note()).contains("more than 200000 parts");
        }
        assertThat(bounded(hex("d9d9f7 9b7fffffffffffffff")).format()).isEqualTo(ValueFormat.BINARY);
    }

    @Test
    void whatIndentsWouldInflateIsCut() {
        String deep = OBJECT.formatted("[".repeat(95) + "%s" + "]".repeat(95));
        for (String inner : List.of("\"" + "a\\n".repeat(300_000) + "\"", "1,".repeat(150_000) + "1")) {
            assertThat(json(deep.formatted(inner)).text(View.YAML))
                    .endsWith(Plain.CUT)
                    .hasSize(Plain.CHARS_MAX + Plain.CUT.length());
        }
    }

    @Test
    void longNumbersAndNearMissesOfPatternsCostLittle() {
        for (String spec : List.of(
                "9".repeat(MEGABYTE),
                "1e999999999999",
                "\"" + "1:".repeat(MEGABYTE / 2) + "\"",
                "\"Secret" + "kind: ".repeat(MEGABYTE / 6) + "\"")) {
            assertThat(bounded(Bytes.utf8(OBJECT.formatted(spec))).format()).isEqualTo(ValueFormat.JSON);
        }
    }

    @Test
    void aRandomlyDamagedValueIsShownSomehow() {
        Random random = Seed.random();
        List<Bytes> samples = List.of(
                protobuf(Values.POD),
                Bytes.utf8(Values.POD),
                envelope("v9", "K", protobuf(Values.POD).slice(17, 200)),
                hex("d9d9f7 a4 4161 f93e00 4162 82 3863 f6 4163 1b0020000000000001 4164 d6 42ff00"));
        for (int left = Seed.count(5000, 20_000); left > 0; left--) {
            Bytes sample = samples.get(random.nextInt(samples.size()));
            byte[] bytes = sample.toByteArray();
            for (int i = random.nextInt(3); i >= 0; i--) {
                int at = random.nextInt(bytes.length);
                bytes[at] = random.nextBoolean() ? (byte) random.nextInt() : bytes[random.nextInt(bytes.length)];
            }
            int length = random.nextInt(8) == 0 ? 1 + random.nextInt(bytes.length) : bytes.length;
            Decoded whole = decode(sample);
            Decoded damaged = decode(Bytes.of(bytes, 0, length));
            damaged.metadata();
            Author.of(whole, damaged);
            Synopsis.of(whole, damaged);
            Diff.of(whole, damaged, new View(View.Syntax.YAML, true));
            assertThat(damaged.text(View.JSON)).isNotEmpty();
        }
    }

    private static Decoded bounded(Bytes value) {
        long before = Allocated.bytes();
        Decoded decoded = decode(value);
        decoded.searchText();
        decoded.text(View.YAML);
        assertThat(Allocated.bytes() - before).isLessThan(100L * MEGABYTE);
        return decoded;
    }
}

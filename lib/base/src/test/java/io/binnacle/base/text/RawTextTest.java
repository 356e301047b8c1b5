package io.binnacle.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RawTextTest {

    private static final String[] PARTS = {
        "a", "é", "€", "\ufffd", "😀", "\u00ff", "\u00e2\u0082", "\u00f0\u009f", "\u0080", "\u00ed\u00a0\u0080"
    };

    @Test
    void anyBytesComeBack() {
        long seed = Seed.value();
        SplittableRandom random = new SplittableRandom(seed);
        for (int run = 0; run < 10_000; run++) {
            var bytes = new ByteArrayOutputStream();
            for (int left = random.nextInt(6); left > 0; left--) {
                int part = random.nextInt(PARTS.length);
                bytes.writeBytes(PARTS[part].getBytes(part < 5 ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1));
            }
            Bytes wanted = Bytes.of(bytes.toByteArray());
            String text = RawText.of(wanted);

            assertThat(RawText.bytes(text)).as("seed %d", seed).isEqualTo(wanted.toByteArray());
            assertThat(RawText.isUtf8(text))
                    .as("seed %d", seed)
                    .isEqualTo(Bytes.utf8(wanted.toUtf8()).equals(wanted));
            assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(RawText.shown(text)))
                    .isTrue();
        }
    }
}

package io.binnacle.console.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KeysTest {
    @Test
    void whatIsInvisibleOrTurnsTextAroundIsSpelledOut() {
        assertThat(Keys.text(Bytes.utf8("/ä/😀 a\\b\n\u202e"))).isEqualTo("/ä/😀 a\\\\b\\x0a\\xe2\\x80\\xae");
    }

    @Test
    void anyKeyComesBackFromItsText() throws Problem {
        Random random = Seed.random();
        byte[] pieces = {
            '\\', 'x', '4', '1', '/', 0, -1, (byte) 0xc3, (byte) 0xa4, (byte) 0xed, (byte) 0xb2, (byte) 0x80
        };
        for (int round = 0; round < Seed.count(5000); round++) {
            byte[] key = new byte[random.nextInt(9)];
            for (int at = 0; at < key.length; at++) key[at] = pieces[random.nextInt(pieces.length)];
            assertThat(Keys.parse(Keys.text(Bytes.of(key)))).isEqualTo(Bytes.of(key));
        }
    }
}

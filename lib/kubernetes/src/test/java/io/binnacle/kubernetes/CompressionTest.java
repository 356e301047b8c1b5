package io.binnacle.kubernetes;

import static io.binnacle.kubernetes.Values.compressed;
import static io.binnacle.kubernetes.Values.decode;
import static io.binnacle.kubernetes.Values.deflate;
import static io.binnacle.kubernetes.Values.deflated;
import static io.binnacle.kubernetes.Values.frame;
import static io.binnacle.kubernetes.Values.hex;
import static io.binnacle.kubernetes.Values.protobuf;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CompressionTest {
    private static final Bytes POD = protobuf(Values.POD);

    /** The writer of k8s.io/apiserver 0.38.0 made these frames. */
    @Test
    void theFramesOfKubernetesAreRead() {
        Decoded deflated = decode(hex("006b3873 01 f61c472f 9909"
                + "ecc2310a02311086d1bb7c751adb69ad6ded7fc82a83985d34918190bb7b886de7f1263afcbe7dbebe378cdf85c2"
                + "cb5bc5b8eeede1cf9b0e0aefadabaa0b9b0caf188355a8eac226c28888889c523a89b5fe010000ffff"));
        assertThat(deflated.tree().get("data", "a").text()).isEqualTo("x".repeat(1100));
        assertThat(decode(hex("006b387300bd9eff057b2261223a317d"))
                        .tree()
                        .get("a")
                        .whole())
                .isOne();
    }

    @Test
    void aCompressedObjectIsShownAndMaskedAsThePlainOne() {
        assertThat(decode(compressed(POD)).text(View.YAML))
                .isEqualTo(decode(POD).text(View.YAML));
        Decoded secret = decode(compressed(protobuf("""
            {"apiVersion":"v1","kind":"Secret","metadata":{"name":"db"},"data":{"password":"aHVudGVyMg=="}}
            """)));
        assertThat(secret.text(View.YAML)).contains("password").doesNotContain("aHVudGVyMg");
    }

    @Test
    void aPrefixIsLearnedFromACompressedNamespace() {
        PrefixSurvey survey = new PrefixSurvey(KubernetesPrefixes.USUAL, false);
        survey.see(Bytes.utf8("/a/namespaces/s"), compressed(Values.envelope("v1", "Namespace", Bytes.EMPTY)));
        survey.see(Bytes.utf8("/b/namespaces/s"), compressed(POD));
        survey.settle(true);
        assertThat(survey.prefixes().all()).containsExactly("/a/");
    }

    @Test
    void nothingIsExpandedBeyondTheBoundOrTheStatedLength() {
        Bytes longest = Bytes.of(new byte[Compression.PLAIN_BYTES_MAX]);
        assertThat(Compression.unwrapIfReadable(compressed(longest)).length()).isEqualTo(longest.length());
        assertThat(decode(compressed(longest.append((byte) 0))).note()).contains("no length of up to 1507328");
        assertThat(decode(deflated(Long.MAX_VALUE, deflate(POD))).note()).contains("no length of up to");
        assertThat(decode(deflated(100, deflate(longest))).note()).contains("the stated length");
    }

    @Test
    void aFrameThatCannotBeReadSaysWhy() {
        assertThat(decode(Compression.MAGIC).note()).contains("checksum is wrong");
        assertThat(decode(frame(2, POD)).note()).contains("unknown algorithm 2");
        assertThat(decode(deflated(9, hex("ff"))).note()).contains("malformed");
    }

    @Test
    void aRandomFrameGivesItsValueAndADamagedOneGivesNone() {
        Random random = Seed.random();
        for (int left = Seed.count(1000, 50_000); left > 0; left--) {
            byte[] bytes = new byte[1 + random.nextInt(1 << random.nextInt(1, 16))];
            int alphabet = 1 + random.nextInt(256);
            for (int at = 0; at < bytes.length; at++) bytes[at] = (byte) random.nextInt(alphabet);
            Bytes plain = Bytes.of(bytes);
            Bytes stream = deflate(plain);
            Bytes whole = random.nextBoolean() ? frame(0, plain) : deflated(bytes.length, stream);
            assertThat(Compression.unwrapIfReadable(whole)).isEqualTo(plain);

            assertUnread(flipped(whole, random));
            assertUnread(whole.slice(0, random.nextInt(whole.length())));
            // These have the right checksum.
            assertUnread(deflated(bytes.length + (random.nextBoolean() ? 1 : -1), stream));
            assertUnread(deflated(bytes.length, stream.slice(0, random.nextInt(stream.length()))));
            assertUnread(deflated(bytes.length, stream.append((byte) random.nextInt())));
            Bytes forged = deflated(bytes.length, flipped(stream, random));
            assertThat(Compression.unwrapIfReadable(forged))
                    .matches(read -> read.equals(forged) || read.length() == bytes.length);
        }
    }

    private static Bytes flipped(Bytes value, Random random) {
        byte[] bytes = value.toByteArray();
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
        return Bytes.of(bytes);
    }

    private static void assertUnread(Bytes frame) {
        assertThat(Compression.unwrapIfReadable(frame)).isEqualTo(frame);
    }
}

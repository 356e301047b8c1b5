package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Header coding is compatible with Netty's, and garbage causes nothing worse than a rejection. */
final class HeaderFieldsTest {
    private static final int ROUNDS = Seed.count(2_000);
    private static final int HEADERS_BYTES_MAX = 1 << 20; // a block may have several long fields
    private static final String[] NAMES = {
        ":status", "content-type", "grpc-status", "grpc-message", "server", "x-a", "date"
    };

    private final long seed = Seed.value();
    private final Random random = new Random(seed);

    @Test
    void whatNettyEncodesIsReadBack() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Map<String, String> fields = fields();
            DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
            encoder.configuration().maxHeaderTableSize(0);
            Http2Headers headers = new DefaultHttp2Headers(false);
            fields.forEach(headers::add);
            ByteBuf out = Unpooled.buffer();
            encoder.encodeHeaders(1, headers, out);
            byte[] block = ByteBufUtil.getBytes(out);

            assertThat(HeaderFields.decode(block))
                    .as("seed %d, round %d", seed, round)
                    .isEqualTo(fields);
        }
    }

    @Test
    void nettyReadsWhatThisEncodes() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Map<String, String> fields = fields();
            ByteArrayOutputStream block = new ByteArrayOutputStream();
            fields.forEach((name, value) -> HeaderFields.append(block, name, value));
            Http2Headers read = new DefaultHttp2HeadersDecoder(false, HEADERS_BYTES_MAX)
                    .decodeHeaders(1, Unpooled.wrappedBuffer(block.toByteArray()));

            Map<String, String> back = new TreeMap<>();
            read.forEach(entry ->
                    back.put(entry.getKey().toString(), entry.getValue().toString()));
            assertThat(back).as("seed %d, round %d", seed, round).isEqualTo(fields);
        }
    }

    private Map<String, String> fields() {
        Map<String, String> fields = new TreeMap<>();
        for (int i = random.nextInt(6); i >= 0; i--) {
            StringBuilder value = new StringBuilder();
            for (int length = random.nextInt(random.nextInt(20) == 0 ? 3_000 : 40); length > 0; length--) {
                value.append((char) (random.nextInt(4) == 0 ? 0x20 + random.nextInt(0xd0) : 'a' + random.nextInt(26)));
            }
            fields.put(NAMES[random.nextInt(NAMES.length)], value.toString());
        }
        return fields;
    }

    @Test
    void randomBytesAreEitherFieldsOrRefused() {
        int refused = 0;
        for (int round = 0; round < 20 * ROUNDS; round++) {
            byte[] block = new byte[random.nextInt(40)];
            random.nextBytes(block);
            try {
                HeaderFields.decode(block);
            } catch (Malformed e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}

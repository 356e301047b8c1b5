package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.command.Output;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonFormTest {

    @Test
    void piecesTogetherAreTheWhole() {
        Random random = new Random(1);
        RangeResponse.Builder reply = RangeResponse.newBuilder().setCount(9);
        for (int length : new int[] {0, 1, 2, 12_287, 12_288, 12_289, 100_000}) {
            byte[] value = new byte[length];
            random.nextBytes(value);
            reply.addKvs(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + length))
                    .setValue(ByteString.copyFrom(value))
                    .setLease(-1));
        }
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Output out = new Output(printed);

        JsonForm.print(reply.build(), out);
        out.flush();

        String whole = printed.toString(StandardCharsets.US_ASCII);
        assertThat(whole).isEqualTo(JsonForm.of(reply.build()));
        assertThat(whole)
                .contains("\""
                        + Base64.getEncoder()
                                .encodeToString(reply.getKvs(6).getValue().toByteArray()) + "\"");
    }

    @Test
    void aLargeValueIsPrintedInSmallPieces() {
        KeyValue pair = KeyValue.newBuilder()
                .setValue(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        int[] longest = {0};
        Output out = new Output(new OutputStream() {
            @Override
            public void write(int single) {}

            @Override
            public void write(byte[] some, int from, int length) {
                longest[0] = Math.max(longest[0], length);
            }
        });

        JsonForm.print(RangeResponse.newBuilder().addKvs(pair).addKvs(pair).build(), out);
        out.flush();

        assertThat(longest[0]).isBetween(1, 1 << 16);
    }
}

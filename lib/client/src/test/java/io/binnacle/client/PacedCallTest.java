package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PacedCallTest {

    @Test
    void aMessageStaysInTheServerUntilItIsTaken() throws Exception {
        byte[] message = new byte[300_000];
        new Random(1).nextBytes(message);
        byte[] framed = ScriptedServer.framed(message);
        CompletableFuture<Integer> grantedUnasked = new CompletableFuture<>();
        AtomicInteger grants = new AtomicInteger();
        ScriptedServer server = new ScriptedServer((in, out) -> {
            int stream = ScriptedServer.request(in);
            ScriptedServer.head(out, stream);
            out.frameNow(FrameWriter.DATA, 0, stream, framed, 0, Call.PACED_WINDOW_BYTES);
            out.frameNow(FrameWriter.PING, 0, 0, new byte[8], 0, 8); // is answered after any grant for the data
            int open = 0;
            while (open < framed.length - Call.PACED_WINDOW_BYTES) {
                in.next();
                if (in.type() == FrameWriter.PING) grantedUnasked.complete(open);
                if (in.type() != FrameWriter.WINDOW_UPDATE || in.stream() != stream) continue;
                open += in.numberAt(0);
                grants.incrementAndGet();
            }
            for (int at = Call.PACED_WINDOW_BYTES; at < framed.length; at += 16_384) {
                out.frame(FrameWriter.DATA, 0, stream, framed, at, Math.min(16_384, framed.length - at));
            }
            ScriptedServer.end(out, stream, "grpc-status", "0");
        });
        try (server;
                Channel channel = Channel.paced(ChannelTest.settings(message.length, 0, List.of(server.address())))) {
            Call call = channel.start("/etcdserverpb.KV/Range", Map.of(), Call.FOREVER);
            call.send(new byte[1], true);

            assertThat(call.nextLength()).isEqualTo(message.length);
            assertThat(grantedUnasked.get()).isZero();
            assertThat(call.take()).isEqualTo(message);
            assertThat(grants).as("round trips").hasValue(1);
            assertThat(call.nextLength()).isEqualTo(-1);
        }
    }
}

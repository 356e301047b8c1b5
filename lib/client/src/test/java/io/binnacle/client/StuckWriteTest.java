package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Code;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests servers that grant huge windows and then stop reading, like a host that has vanished. */
@Timeout(30)
class StuckWriteTest {
    private static final int WINDOW = 1 << 30;
    private static final byte[] MESSAGE = new byte[64 << 20]; // far more than the kernel's socket buffers

    private static Status end(int keepaliveMillis, long deadlineMillis) throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        try (ScriptedServer server = new ScriptedServer(
                        (in, out) -> {
                            out.numberFrame(FrameWriter.WINDOW_UPDATE, 0, WINDOW);
                            try {
                                done.await();
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        },
                        4,
                        WINDOW);
                Channel channel = ChannelTest.channel(1 << 20, keepaliveMillis, List.of(server.address()))) {
            long deadline = deadlineMillis == 0
                    ? Call.FOREVER
                    : System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(deadlineMillis);
            Call call = channel.start("/test/Call", Map.of(), deadline);
            call.send(MESSAGE, true);
            assertThat(call.take()).isNull();
            return Objects.requireNonNull(call.status());
        } finally {
            done.countDown();
        }
    }

    @Test
    void aCallEndsInItsTimeAlthoughItIsStillBeingSent() throws Exception {
        assertThat(end(0, 1_200)).isEqualTo(Status.DEADLINE);
    }

    @Test
    void aCallWithoutADeadlineEndsOnceNobodyAnswersAProbe() throws Exception {
        assertThat(end(300, 0).code()).isEqualTo(Code.UNAVAILABLE);
    }
}

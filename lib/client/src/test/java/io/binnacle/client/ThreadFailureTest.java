package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Threads;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An unexpected exception on one of the client's threads is reported, and the work is tried again. */
@Timeout(60)
@Tag("slow")
final class ThreadFailureTest {
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    private final ThreadFactory threads =
            Threads.virtual("test", (unused, cause) -> failures.add(cause)).factory();

    @Test
    void anEndpointWhoseDialingThreadDiedIsDialedAgain() throws Exception {
        SSLContext uninitialized = SSLContext.getInstance("TLS");
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                Channel channel = new Channel(new ChannelSettings(
                        List.of(Endpoint.of("127.0.0.1:" + server.getLocalPort())),
                        uninitialized,
                        true,
                        "",
                        "test",
                        1,
                        0,
                        1,
                        false,
                        threads))) {
            for (int attempt = 0; attempt < 2; attempt++) {
                Throwable failure = null;
                while (failure == null) {
                    assertThat(channel.connect(System.nanoTime() + TimeUnit.SECONDS.toNanos(30)))
                            .isFalse();
                    failure = failures.poll(20, TimeUnit.MILLISECONDS);
                }
                assertThat(failure).isInstanceOf(IllegalStateException.class);
            }
        }
    }

    @Test
    void anAlarmThatThrowsTellsItsOwnerAndRingsAgain() throws Exception {
        Error fault = new InternalError("injected");
        FutureTask<Alarm> setting = new FutureTask<>(() -> new Alarm(0, () -> {
            throw fault;
        }));
        threads.newThread(setting).start();

        Alarm alarm = setting.get();
        try (alarm) {
            assertThat(List.of(failures.take(), failures.take())).containsOnly(fault);
        }
    }
}

package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsDialSettings;
import io.binnacle.tls.Authorities;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Member addresses come from clients and may be arbitrary. The request must fail and the loop must keep running.
 * Nothing is actually dialled.
 */
class OddTargetTest {

    private static final List<String> HOSTS =
            List.of("a", "a_b", "a..b", ".", "-", "a\"<b>", "é", "\u0080", "::1%a b", "*", "a".repeat(300), "[x]", "");

    private final LinkedBlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    private final RpcLoops loops = RpcLoops.start(1, "odd-loop", failures::add);

    @AfterEach
    void stop() {
        loops.close();
        assertThat(failures).isEmpty();
    }

    private String get(HttpTarget target) throws Exception {
        NettyHttpClient client = new NettyHttpClient(
                loops, null, null, 1, new Lookups<>(name -> Lookups.Found.none(name + " was looked up")));
        CompletableFuture<String> outcome = new CompletableFuture<>();
        client.open(
                loops.at(0),
                target,
                "GET",
                "/",
                Metadata.EMPTY,
                0,
                TimeUnit.SECONDS.toNanos(5),
                new HttpClientReceiver() {
                    @Override
                    public void head(int status, Metadata headers) {}

                    @Override
                    public void chunk(Bytes bytes) {}

                    @Override
                    public void end() {
                        outcome.complete("answered");
                    }

                    @Override
                    public void failed(String why) {
                        outcome.complete(why);
                    }
                });
        return outcome.get(20, TimeUnit.SECONDS);
    }

    @Test
    void aPortThatThereIsNotIsSaidAndNotDialled() throws Exception {
        for (String host : HOSTS) {
            assertThat(get(new HttpTarget(false, host, 66_000)))
                    .isIn("dial tcp: address 66000: invalid port", "net/url: invalid character in host name");
        }
        assertThat(get(new HttpTarget(false, "127.0.0.1", Integer.MAX_VALUE))).endsWith("invalid port");
    }

    @Test
    void aFileThatCanBeNoSocketFails() throws Exception {
        assertThat(get(HttpTarget.ofFile(false, "/" + "x".repeat(300)))).isNotEqualTo("answered");
        assertThat(get(HttpTarget.ofFile(false, "/no/such/file"))).isNotEqualTo("answered");
    }

    @Test
    void anyHostGetsItsEncryption() throws Exception {
        TlsDialling tls = new TlsDialling(new TlsDialSettings(
                null, null, Authorities.system(), true, "", List.of(), List.of(), List.of(), List.of("TLSv1.3")));
        for (String host : HOSTS) {
            SslHandler made = tls.handler(ByteBufAllocator.DEFAULT, new HttpTarget(true, host, 1));
            assertThat(made.engine().getUseClientMode()).isTrue();
        }
    }
}

package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.TlsDialSettings;
import io.binnacle.tls.Authorities;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Member addresses come from clients and may be arbitrary. The request must fail and the loop must keep running.
 * Nothing is actually dialled.
 */
class OddTargetTest {

    private static final List<String> HOSTS =
            List.of("a", "a_b", "a..b", ".", "-", "a\"<b>", "é", "\u0080", "::1%a b", "*", "a".repeat(300), "[x]", "");

    @AutoClose
    private final TestServer server = new TestServer();

    private final RpcLoops loops = server.loops;

    private String failure(HttpTarget target) throws Exception {
        NettyHttpClient client = new NettyHttpClient(
                loops, null, null, 1, new Lookups<>(name -> Lookups.Found.none(name + " was looked up")));
        Collected answer = new Collected();
        answer.get(client, loops.at(0), target, "/", TimeUnit.SECONDS.toNanos(5));
        return answer.done.get(20, TimeUnit.SECONDS).failure;
    }

    @Test
    void aPortThatThereIsNotIsSaidAndNotDialled() throws Exception {
        for (String host : HOSTS) {
            assertThat(failure(new HttpTarget(false, host, 66_000)))
                    .isIn("dial tcp: address 66000: invalid port", "net/url: invalid character in host name");
        }
        assertThat(failure(new HttpTarget(false, "127.0.0.1", Integer.MAX_VALUE)))
                .endsWith("invalid port");
    }

    @Test
    void aFileThatCanBeNoSocketFails(@TempDir Path folder) throws Exception {
        assertThat(failure(HttpTarget.ofFile(false, folder + "/" + "x".repeat(300))))
                .isNotEmpty();
        assertThat(failure(HttpTarget.ofFile(false, folder + "/no/such/file"))).isNotEmpty();
    }

    @Test
    void anyHostGetsItsEncryption() throws Exception {
        TlsDialling tls = new TlsDialling(new TlsDialSettings(
                null, null, Authorities.system(), true, List.of(), List.of(), List.of(), List.of("TLSv1.3")));
        for (String host : HOSTS) {
            SslHandler made = tls.handler(ByteBufAllocator.DEFAULT, new HttpTarget(true, host, 1));
            assertThat(made.engine().getUseClientMode()).isTrue();
        }
    }
}

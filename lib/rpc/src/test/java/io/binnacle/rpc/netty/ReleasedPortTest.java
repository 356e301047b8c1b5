package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Ports;
import io.binnacle.base.Seed;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member tries each port before it listens there, and the two listeners may be on different event loops. */
class ReleasedPortTest {

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPortIsFreeOnceItsServerHasClosed(boolean pureJava) throws IOException {
        var address = List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.reserve()));
        int refusals = 0;
        try (RpcLoops loops = pureJava
                ? RpcLoops.startPureJava(2, "released-port", failures::add)
                : RpcLoops.start(2, "released-port", failures::add)) {
            for (int round = Seed.count(2000); round > 0; round--) {
                try {
                    RpcServer.builder(loops).bind(address).close();
                } catch (BindException inUse) {
                    refusals++;
                }
            }
        }

        assertThat(refusals).as("the binds that found the port in use").isZero();
        assertThat(failures).isEmpty();
    }
}

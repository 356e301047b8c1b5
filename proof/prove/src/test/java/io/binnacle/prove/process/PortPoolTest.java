package io.binnacle.prove.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PortPoolTest {
    @Test
    void twoPoolsThatBeginAtOneBlockShareNoPort() {
        try (PortPool one = new PortPool(0);
                PortPool other = new PortPool(0)) {
            List<Integer> ports = Stream.generate(() -> List.of(one.take(), other.take()))
                    .limit(3L * PortPool.BLOCK_PORTS)
                    .flatMap(List::stream)
                    .toList();
            assertThat(ports).doesNotHaveDuplicates();
        }
    }

    @Test
    void aPortOnWhichSomebodyListensIsSkipped() throws IOException {
        PortPool first = new PortPool(0);
        try (ServerSocket server = new ServerSocket(first.take(), 1, InetAddress.ofLiteral(ServerSetup.LOOPBACK));
                PortPool second = new PortPool(0)) {
            first.close();
            assertThat(second.take()).isNotEqualTo(server.getLocalPort());
        }
    }

    @Test
    void aPoolGoesAroundTheRangeAgain() {
        try (PortPool pool = new PortPool(0)) {
            assertThat(Stream.generate(pool::take).limit(20_000)).allMatch(port -> port < 32_768);
        }
    }
}

package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PortsTest {
    @Test
    void twoPoolsThatBeginAtOneBlockShareNoPort() {
        try (Ports one = new Ports(0);
                Ports other = new Ports(0)) {
            List<Integer> ports = Stream.generate(() -> List.of(one.take(), other.take()))
                    .limit(3L * Ports.BLOCK_PORTS)
                    .flatMap(List::stream)
                    .toList();
            assertThat(ports).doesNotHaveDuplicates();
        }
    }

    @Test
    void aPortOnWhichSomebodyListensIsSkipped() throws IOException {
        Ports first = new Ports(0);
        try (ServerSocket server = new ServerSocket(first.take(), 1, InetAddress.getLoopbackAddress());
                Ports second = new Ports(0)) {
            first.close();
            assertThat(second.take()).isNotEqualTo(server.getLocalPort());
        }
    }

    @Test
    void aPoolGoesAroundTheRangeAgain() {
        try (Ports pool = new Ports(0)) {
            assertThat(Stream.generate(pool::take).limit(20_000)).allMatch(port -> port < 32_768);
        }
    }
}

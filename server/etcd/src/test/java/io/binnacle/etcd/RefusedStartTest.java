package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.server.boot.EmbeddedMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A start that fails on an unavailable port leaves nothing behind: no new files, and nothing that blocks the next
 * start.
 */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class RefusedStartTest {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path directory;

    private Path data() {
        return directory.resolve("data");
    }

    private EmbeddedMember start(int peerPort, int clientPort, String... more) throws Exception {
        return MemberUnderTest.begin(data(), peerPort, clientPort, more);
    }

    private void starts() throws Exception {
        MemberUnderTest.start(data(), 0, 0).close();
    }

    @Test
    void aTakenPortLeavesAnEmptyDirectoryEmpty() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            assertThatThrownBy(() -> start(port, 0))
                    .isInstanceOf(IOException.class)
                    .hasMessage("listen tcp 127.0.0.1:" + port + ": bind: address already in use");
            assertThat(data()).doesNotExist();
            assertThatThrownBy(() -> start(0, port))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("address already in use");
            assertThat(data()).doesNotExist();
        }

        starts(); // uses a different URL, so nothing may remain of the first
    }

    @Test
    void aMemberThatWasRefusedAPortStartsOnItsDirectoryAsSoonAsThePortIsFree() throws Exception {
        starts();

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> start(taken.getLocalPort(), 0)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> start(0, taken.getLocalPort())).isInstanceOf(IOException.class);
        }

        starts();
    }

    @Test
    void aMemberThatIsRefusedOnceItsFilesAreOpenLetsGoOfThem() throws Exception {
        assertThatThrownBy(() -> start(0, 0, "--listen-client-http-urls=http://127.0.0.1:0"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("on the same url");

        starts();
    }

    @Test
    void aMemberMayBeNamedByNameHereAndByAddressThere() throws Exception {
        InetAddress self = InetAddress.getLocalHost(); // its name is in the local hosts table
        String advertised = "--initial-advertise-peer-urls=http://" + self.getHostAddress() + ":2380";

        assertThatThrownBy(() ->
                        start(0, 0, advertised, "--initial-cluster=default=http://" + self.getHostName() + ":2381"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("resolved urls");
        start(0, 0, advertised, "--initial-cluster=default=http://" + self.getHostName() + ":2380")
                .close();
    }
}

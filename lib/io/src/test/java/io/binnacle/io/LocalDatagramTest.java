package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Skip;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages arrive at local sockets as they were sent. */
class LocalDatagramTest {

    private static final byte[] READY = "READY=1".getBytes(StandardCharsets.UTF_8);

    @Test
    void aMessageArrivesAsOneDatagram(@TempDir Path directory) throws Exception {
        if (!new File("/usr/bin/python3").canExecute()) throw Skip.absent("python3, which has such sockets");
        Path socket = directory.resolve("notify");
        Path got = directory.resolve("got");
        Process listener = new ProcessBuilder("/usr/bin/python3", "-c", """
            import socket, sys
            s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            s.settimeout(20)
            s.bind(sys.argv[1])
            print("bound", flush=True)
            open(sys.argv[2], "wb").write(s.recv(100))
            """, socket.toString(), got.toString())
                .redirectErrorStream(true)
                .start();
        try (var lines = listener.inputReader()) {
            assertThat(lines.readLine()).isEqualTo("bound");
            LocalDatagram.send(socket.toString(), READY);

            assertThat(listener.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readAllBytes(got)).isEqualTo(READY);
        } finally {
            listener.destroyForcibly();
        }
    }

    @Test
    void whereNobodyListensTheReasonIsTheOneThatGoGives(@TempDir Path directory) {
        String absent = directory.resolve("absent").toString();

        assertThatThrownBy(() -> LocalDatagram.send(absent, READY))
                .hasMessage("dial unixgram " + absent + ": connect: no such file or directory");
        assertThatThrownBy(() -> LocalDatagram.send("/" + "x".repeat(200), READY))
                .hasMessageEndingWith(": connect: invalid argument");
    }
}

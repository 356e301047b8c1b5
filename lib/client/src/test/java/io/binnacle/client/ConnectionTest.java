package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class ConnectionTest {

    /** Behaves like a TLS connection whose server demanded a certificate and then closed. */
    private static final class Refused extends Socket {
        @Override
        public OutputStream getOutputStream() {
            return new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    throw new SocketException("Broken pipe");
                }
            };
        }

        @Override
        public InputStream getInputStream() {
            return new InputStream() {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    return read();
                }

                @Override
                public int read() throws IOException {
                    throw new SSLHandshakeException(
                            "(certificate_required) Received fatal alert: certificate_required");
                }
            };
        }

        @Override
        public void setSoTimeout(int millis) {}
    }

    @Test
    void whyAServerHungUpIsToldInGosWords() throws IOException {
        Endpoint endpoint = Endpoint.of("https://127.0.0.1:2379");
        ChannelSettings settings =
                new ChannelSettings(List.of(endpoint), null, false, "", "test", 1, 0, 1, false, Thread::new);
        Socket refused = new Refused();
        try (Link link = new Link(refused, refused, new Peer("", "", "tls", List.of()))) {
            Connection connection = new Connection(link, settings, 0, Integer.MAX_VALUE, false);

            IOException why = catchThrowableOfType(IOException.class, connection::greet);

            assertThat(Dialer.trouble(endpoint, why))
                    .isEqualTo("error reading server preface: remote error: tls: certificate required");
        }
    }

    @Test
    void aHostThatIsGoneIsNotTakenForAnotherServer() {
        assertThat(Dialer.trouble(Endpoint.of("127.0.0.1:2379"), new NoRouteToHostException("No route to host")))
                .endsWith("dial tcp 127.0.0.1:2379: connect: no route to host");
    }
}

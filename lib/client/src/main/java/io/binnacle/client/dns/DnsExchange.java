package io.binnacle.client.dns;

import java.io.EOFException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Sends one query to one name server over UDP, falling back to TCP if the response is truncated. Error messages match
 * Go's.
 */
final class DnsExchange {
    private final InetSocketAddress server;
    private final int timeoutMillis;

    /** Creates an exchange with the given server and per-response timeout. */
    DnsExchange(InetSocketAddress server, int timeoutMillis) {
        this.server = server;
        this.timeoutMillis = timeoutMillis;
    }

    /** Sends the query and returns the matching response. */
    byte[] ask(DnsQuery question, boolean streamOnly) throws IOException {
        if (!streamOnly) {
            byte[] message = byDatagram(question);
            if (!DnsResponse.isTruncated(message)) return message;
        }
        return byStream(question);
    }

    private byte[] byDatagram(DnsQuery question) throws IOException {
        long end = end();
        try (DatagramSocket socket = new DatagramSocket()) {
            try {
                socket.connect(server); // the kernel then drops datagrams from other sources
            } catch (IOException unreachable) {
                throw failure("dial udp " + address(), "connect", unreachable);
            }
            try {
                byte[] asked = question.encoded();
                socket.send(new DatagramPacket(asked, asked.length));
                DatagramPacket packet =
                        new DatagramPacket(new byte[DnsQuery.DATAGRAM_BYTES_MAX], DnsQuery.DATAGRAM_BYTES_MAX);
                while (true) { // mismatched responses may be forged; skip them until the timeout
                    socket.setSoTimeout(millisLeft(end));
                    packet.setLength(DnsQuery.DATAGRAM_BYTES_MAX);
                    socket.receive(packet);
                    byte[] message = Arrays.copyOf(packet.getData(), packet.getLength());
                    if (DnsResponse.answers(message, question)) return message;
                }
            } catch (IOException silent) {
                throw readFailure("udp", socket.getLocalAddress(), socket.getLocalPort(), silent);
            }
        }
    }

    private byte[] byStream(DnsQuery question) throws IOException {
        long end = end();
        byte[] message;
        try (Socket socket = new Socket()) {
            try {
                socket.connect(server, timeoutMillis);
            } catch (IOException unreachable) {
                throw failure("dial tcp " + address(), "connect", unreachable);
            }
            try {
                byte[] asked = question.encoded();
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(2 + asked.length)
                                .putShort((short) asked.length)
                                .put(asked)
                                .array());
                byte[] length = read(socket, 2, end);
                message =
                        read(socket, Short.toUnsignedInt(ByteBuffer.wrap(length).getShort()), end);
            } catch (IOException silent) {
                throw readFailure("tcp", socket.getLocalAddress(), socket.getLocalPort(), silent);
            }
        }
        if (!DnsResponse.answers(message, question)) throw new IOException("invalid DNS response");
        return message;
    }

    private static byte[] read(Socket socket, int length, long end) throws IOException {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; ) {
            socket.setSoTimeout(millisLeft(end));
            int read = socket.getInputStream().read(bytes, at, length - at);
            if (read < 0) throw new EOFException("EOF");
            at += read;
        }
        return bytes;
    }

    private long end() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    private static int millisLeft(long end) throws SocketTimeoutException {
        long millis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (millis <= 0) throw new SocketTimeoutException();
        return (int) millis;
    }

    private String address() {
        return address(server.getAddress(), server.getPort());
    }

    /** Formats an address for error messages. */
    static String address(InetAddress host, int port) {
        String text = host.getHostAddress().replaceFirst("(^|:)0(:0)+(:|$)", "::");
        return (text.indexOf(':') >= 0 ? "[" + text + "]" : text) + ":" + port;
    }

    private IOException readFailure(String network, InetAddress local, int port, IOException why) {
        return failure("read " + network + " " + address(local, port) + "->" + address(), "read", why);
    }

    private static IOException failure(String where, String step, IOException why) {
        String what = why instanceof SocketTimeoutException
                ? "i/o timeout"
                : why instanceof PortUnreachableException
                        ? step + ": connection refused"
                        : step + ": " + String.valueOf(why.getMessage()).toLowerCase(Locale.ROOT);
        return new IOException(where + ": " + what, why);
    }
}

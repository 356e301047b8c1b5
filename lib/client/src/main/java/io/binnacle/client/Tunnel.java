package io.binnacle.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.binnacle.base.text.GoQuote;
import io.binnacle.base.url.ProxyRules.Forwarder;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;

/**
 * Reaches an endpoint through a forward proxy, with CONNECT (RFC 9110, section 9.3.6). The proxy resolves the
 * endpoint's name. Thread-safe and blocking.
 */
final class Tunnel {
    private static final int HEAD_BYTES_MAX = 16 << 10;
    private static final int SHOWN_BYTES_MAX = 100;

    /** The proxy did not lead to the endpoint. The message names the proxy and never its password. */
    static final class Failure extends IOException {
        Failure(String message, IOException cause) {
            super(message, cause);
        }
    }

    private Tunnel() {}

    /** Connects through the proxy if there is one for this endpoint. As in Go, gRPC always counts as HTTPS. */
    static Socket dial(Endpoint endpoint, ChannelSettings settings, int millisMax) throws IOException {
        Forwarder proxy;
        try {
            proxy = settings.proxies().forMember(true, endpoint.host(), endpoint.port());
        } catch (IOException unusable) {
            throw new Failure(String.valueOf(unusable.getMessage()), unusable);
        }
        return proxy == null
                ? TcpDialer.dial(endpoint.host(), endpoint.port(), millisMax)
                : open(proxy, endpoint, settings.userAgent(), millisMax);
    }

    private static Socket open(Forwarder proxy, Endpoint endpoint, String userAgent, int millisMax) throws Failure {
        try {
            byte[] request = request(proxy, endpoint.target(), userAgent);
            Socket socket = TcpDialer.dial(proxy.host(), proxy.port(), millisMax);
            boolean open = false;
            try {
                socket.getOutputStream().write(request);
                checkStatus(head(socket, millisMax));
                open = true;
                return socket;
            } finally {
                if (!open) socket.close();
            }
        } catch (IOException e) {
            String why = e instanceof UnknownHostException ? "no such host" : e.getMessage();
            throw new Failure(
                    "the proxy " + proxy + " in HTTPS_PROXY does not lead to " + endpoint.target() + ": " + why, e);
        }
    }

    private static byte[] request(Forwarder proxy, String target, String userAgent) throws IOException {
        if (!target.matches("[!-~]+")) throw new IOException("invalid host name");
        String login = proxy.authorization() == null ? "" : "Proxy-Authorization: " + proxy.authorization() + "\r\n";
        return ("CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\nUser-Agent: " + userAgent + "\r\n" + login
                        + "\r\n")
                .getBytes(ISO_8859_1);
    }

    /** Reads byte by byte, since what follows the empty line comes from the endpoint. */
    private static String head(Socket socket, int millisMax) throws IOException {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        InputStream in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        for (int count = 0; count < HEAD_BYTES_MAX; count++) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (leftMillis <= 0) throw new SocketTimeoutException("Read timed out");
            socket.setSoTimeout((int) leftMillis);
            int next = in.read();
            if (next < 0) throw new IOException("it closed the connection");
            if (next == '\n' && (head.isEmpty() || head.charAt(head.length() - 1) == '\n')) return head.toString();
            if (next != '\r') head.append((char) next);
        }
        throw new IOException("the head of its response is longer than " + HEAD_BYTES_MAX + " bytes");
    }

    private static void checkStatus(String head) throws IOException {
        String status = head.substring(0, Math.clamp(head.indexOf('\n'), 0, SHOWN_BYTES_MAX));
        if (!status.matches("HTTP/1\\.[01] 2[0-9][0-9]( .*)?")) {
            throw new IOException("it responded " + GoQuote.quote(status.getBytes(ISO_8859_1)));
        }
    }
}

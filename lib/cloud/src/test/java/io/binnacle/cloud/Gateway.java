package io.binnacle.cloud;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.binnacle.base.Bytes;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;

/** An HTTP server on loopback that records requests, and answers, forwards or spoils them as a test decides. */
final class Gateway implements Closeable {

    record Request(String method, String target, Map<String, String> headers, Bytes body) {
        String header(String name) {
            return headers.getOrDefault(name, "");
        }

        /** The whole response of the server on that port. The Host header stays, since signatures cover it. */
        byte[] forward(int port) throws IOException {
            var head = new StringBuilder(method + " " + target.replaceFirst("^http://[^/]+", "") + " HTTP/1.1\r\n");
            headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(ISO_8859_1));
                socket.getOutputStream().write(body.array());
                return response(new BufferedInputStream(socket.getInputStream()));
            }
        }

        /** Goes by the response's framing, since SeaweedFS does not always close the connection as asked. */
        private byte[] response(InputStream in) throws IOException {
            var out = new ByteArrayOutputStream();
            var head = new StringBuilder();
            for (String line = copyLine(in, out); !line.isEmpty(); line = copyLine(in, out)) head.append(line + "\n");
            Matcher length = Pattern.compile("(?im)^Content-Length: *(\\d+)").matcher(head);
            if (method.equals("HEAD") || head.indexOf("HTTP/1.1 204") == 0) return out.toByteArray();
            if (length.find()) {
                out.write(in.readNBytes(Integer.parseInt(length.group(1))));
            } else if (head.indexOf(": chunked") >= 0) {
                for (int bytes = -1; bytes != 0; copyLine(in, out)) {
                    bytes = Integer.parseInt(copyLine(in, out), 16);
                    out.write(in.readNBytes(bytes));
                }
            } else {
                in.transferTo(out);
            }
            return out.toByteArray();
        }

        private static String copyLine(InputStream in, ByteArrayOutputStream out) throws IOException {
            String line = line(in);
            out.write((line + "\r\n").getBytes(ISO_8859_1));
            return line;
        }
    }

    interface Handler {
        /** Returns the bytes to send before the connection closes. */
        byte[] respond(Request request, Socket client) throws IOException;
    }

    /** The header by which a response is recognised as Azure's. */
    static final String FROM_AZURE = "x-ms-request-id: 1";

    private static final int RECORDED_BYTES_MAX = 1 << 16;

    final List<Request> requests = new CopyOnWriteArrayList<>();
    private final ServerSocket listener;
    private final String scheme;
    private final Handler handler;

    Gateway(Handler handler) throws IOException {
        this(ServerSocketFactory.getDefault(), "http", handler);
    }

    Gateway(SSLContext tls, Handler handler) throws IOException {
        this(tls.getServerSocketFactory(), "https", handler);
    }

    private Gateway(ServerSocketFactory sockets, String scheme, Handler handler) throws IOException {
        this.listener = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.scheme = scheme;
        this.handler = handler;
        Thread.startVirtualThread(this::serveNext);
    }

    int port() {
        return listener.getLocalPort();
    }

    String url() {
        return scheme + "://127.0.0.1:" + port();
    }

    static byte[] reply(int status, String body, String... headers) {
        var head = new StringBuilder("HTTP/1.1 " + status + " -\r\nConnection: close\r\n");
        for (String header : headers) head.append(header).append("\r\n");
        return (head + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(ISO_8859_1);
    }

    /** Stays silent until the client gives up. */
    static byte[] stall(Socket client) throws IOException {
        client.getInputStream().readAllBytes();
        return new byte[0];
    }

    private void serveNext() {
        try (Socket client = listener.accept()) {
            Thread.startVirtualThread(this::serveNext);
            InputStream in = new BufferedInputStream(client.getInputStream());
            String[] start = line(in).split(" ", -1);
            Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (String line = line(in); !line.isEmpty(); line = line(in)) {
                String[] header = line.split(":", 2);
                headers.put(header[0], header[1].strip());
            }
            Bytes body = Bytes.of(in.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0"))));
            requests.add(
                    new Request(start[0], start[1], headers, body.length() > RECORDED_BYTES_MAX ? Bytes.EMPTY : body));
            client.getOutputStream().write(handler.respond(new Request(start[0], start[1], headers, body), client));
        } catch (IOException e) {
            // The gateway was closed, or the connection broke, which the client under test sees.
        }
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) throw new EOFException();
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

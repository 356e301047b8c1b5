package io.binnacle.prove.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.binnacle.base.Bytes;
import io.binnacle.prove.wire.Frames;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;

/** Requests written straight to a socket, for clients that send many and read little. */
final class RawRequests {
    private static final int WAIT_MILLIS_MAX = 120_000;

    private RawRequests() {}

    record Read(String name, String path, String type, Bytes body) {
        /** A call of an etcd service, such as {@code KV/Range}. */
        static Read grpc(String name, String method, MessageLite.Builder request) {
            byte[] body = Frames.grpc(request.build().toByteArray());
            return new Read(name, "/etcdserverpb." + method, "application/grpc", Bytes.of(body));
        }

        static Read json(String name, String request) {
            return new Read(name, "/v3/kv/range", "application/json", Bytes.utf8(request));
        }
    }

    static String get(int port, String path) throws IOException {
        try (Socket socket = connect(port)) {
            socket.getOutputStream().write(ascii("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n"));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answer).contains(" 200 OK");
            return answer;
        }
    }

    static Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.setSoTimeout(WAIT_MILLIS_MAX);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    static void awaitStatusLine(DataInputStream in) throws IOException {
        byte[] status = new byte[12];
        in.readFully(status);
        assertThat(status).isEqualTo(ascii("HTTP/1.1 200"));
    }

    /** Never opens the flow control window, so the responses stay with the member. */
    static void awaitHeaders(DataInputStream in, int streams) throws IOException {
        Set<Integer> answered = new HashSet<>();
        while (answered.size() < streams) {
            int lengthAndType = in.readInt();
            int flags = in.readByte();
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            int type = lengthAndType & 0xff;
            if (type == Frames.HEADERS) {
                assertThat(flags & Frames.END_STREAM)
                        .as("a response without data")
                        .isZero();
            }
            if (type == Frames.HEADERS || type == Frames.RST_STREAM) answered.add(stream);
        }
    }

    static byte[] http1(Read read) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ascii("POST " + read.path() + " HTTP/1.1\r\nHost: localhost\r\n"));
        out.writeBytes(ascii("Content-Length: " + read.body().length() + "\r\n\r\n"));
        out.writeBytes(read.body().toByteArray());
        return out.toByteArray();
    }

    static byte[] http2(Read read, int streams) {
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        Frames.field(fields, ":method", "POST");
        Frames.field(fields, ":scheme", "http");
        Frames.field(fields, ":authority", "localhost");
        Frames.field(fields, ":path", read.path());
        Frames.field(fields, "content-type", read.type());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ascii(Frames.PREFACE));
        Frames.write(out, Frames.SETTINGS, 0, 0);
        for (int stream = 1; stream < 2 * streams; stream += 2) {
            Frames.write(out, Frames.HEADERS, Frames.END_HEADERS, stream, fields.toByteArray());
            Frames.write(
                    out, Frames.DATA, Frames.END_STREAM, stream, read.body().toByteArray());
        }
        return out.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}

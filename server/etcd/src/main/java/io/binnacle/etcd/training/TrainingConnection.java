package io.binnacle.etcd.training;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A minimal HTTP/2 client (RFC 9113) on one blocking socket, for {@link Training} only. It sends what Go's gRPC client
 * sends: compressed headers, a timeout, and a ping after each response. Responses are discarded. Single-threaded. Reads
 * wait up to a minute because training runs at the lowest priority.
 */
final class TrainingConnection implements AutoCloseable {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int READ_MILLIS_MAX = (int) TimeUnit.MINUTES.toMillis(1);
    private static final int RESPONSE_BYTES_MAX = 16 << 20;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int INITIAL_WINDOW = 4;
    private static final int ACK = 1; // for SETTINGS and PING
    private static final int END_STREAM = 1; // for DATA and HEADERS
    private static final int END_HEADERS = 4;
    private static final int WINDOW_BYTES = 1 << 30; // larger than all responses combined

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final String authority;
    private final DefaultHttp2HeadersEncoder headers =
            new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true, 16, 0);
    private int nextStream = 1;

    private TrainingConnection(Socket socket, String authority) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        this.authority = authority;
    }

    /** Connects using the given socket factory, which may be plaintext or TLS. */
    static TrainingConnection open(InetSocketAddress address, SocketFactory sockets) throws IOException {
        TrainingConnection connection =
                new TrainingConnection(connect(address, sockets, "h2"), "127.0.0.1:" + address.getPort());
        connection.out.write(PREFACE);
        connection.frame(SETTINGS, 0, 0, new byte[] {0, INITIAL_WINDOW, WINDOW_BYTES >> 24, 0, 0, 0});
        connection.frame(WINDOW_UPDATE, 0, 0, new byte[] {WINDOW_BYTES >> 24, 0, 0, 0});
        return connection;
    }

    /** Sends an HTTP/1.1 request on a separate connection: a POST, or a GET if the body is empty. */
    static void http(InetSocketAddress address, SocketFactory sockets, String path, String body) throws IOException {
        String request = (body.isEmpty() ? "GET " : "POST ") + path + " HTTP/1.1\r\nHost: training\r\n"
                + "Connection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        try (Socket socket = connect(address, sockets, "http/1.1")) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            if (socket.getInputStream().readNBytes(RESPONSE_BYTES_MAX).length == 0) {
                throw new IOException("no response for " + path);
            }
        }
    }

    private static Socket connect(InetSocketAddress address, SocketFactory sockets, String protocol)
            throws IOException {
        Socket socket = sockets.createSocket();
        if (socket instanceof SSLSocket encrypted) {
            SSLParameters parameters = encrypted.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            encrypted.setSSLParameters(parameters);
        }
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_MILLIS_MAX);
        socket.connect(address, READ_MILLIS_MAX);
        return socket;
    }

    /** Makes a gRPC call for each message, all at once, and waits for them to complete. */
    void call(String path, List<byte[]> messages) throws IOException {
        for (byte[] message : messages) send(path, message, END_STREAM);
        await(messages.size());
        frame(WINDOW_UPDATE, 0, 0, new byte[] {0, 0, 0, 1});
        frame(PING, 0, 0, new byte[8]);
    }

    /** Starts a gRPC call, sends one message and leaves the call open. */
    void open(String path, byte[] message) throws IOException {
        send(path, message, 0);
    }

    private void send(String path, byte[] message, int dataFlags) throws IOException {
        int stream = nextStream;
        nextStream += 2;
        Http2Headers fields = new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .path(path)
                .authority(authority)
                .add("content-type", "application/grpc")
                .add("user-agent", "training")
                .add("te", "trailers");
        if (dataFlags == END_STREAM && stream % 3 != 0) fields.add("grpc-timeout", 90_000_000 + stream + "u");
        ByteBuf block = ByteBufAllocator.DEFAULT.buffer(); // the kind of buffer that the server's own encoder sees
        try {
            headers.encodeHeaders(stream, fields, block);
            frame(HEADERS, END_HEADERS, stream, ByteBufUtil.getBytes(block));
        } catch (Http2Exception impossible) {
            throw new IOException(impossible);
        } finally {
            block.release();
        }
        frame(
                DATA,
                dataFlags,
                stream,
                ByteBuffer.allocate(5 + message.length)
                        .put((byte) 0)
                        .putInt(message.length)
                        .put(message)
                        .array());
    }

    private void frame(int type, int flags, int stream, byte[] payload) throws IOException {
        out.writeByte(payload.length >> 16);
        out.writeShort(payload.length);
        out.writeByte(type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    private void await(int calls) throws IOException {
        out.flush();
        for (int ended = 0; ended < calls; ) {
            int typed = in.readInt();
            int type = typed & 0xff;
            int flags = in.readUnsignedByte();
            int from = in.readInt();
            byte[] payload = in.readNBytes(typed >>> 8);
            switch (type) {
                case SETTINGS, PING -> {
                    if ((flags & ACK) == 0) {
                        frame(type, ACK, 0, type == PING ? payload : new byte[0]);
                        out.flush();
                    }
                }
                case DATA, HEADERS -> {
                    if ((flags & END_STREAM) != 0) ended++;
                }
                case RST_STREAM, GOAWAY ->
                    throw new IOException("refused: frame of type " + type + " for stream " + from);
                default -> {
                    /* nothing that concerns an answer thrown away */
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        headers.close();
        socket.close();
    }
}

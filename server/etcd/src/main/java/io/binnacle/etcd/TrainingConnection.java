package io.binnacle.etcd;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A minimal HTTP/2 client (RFC 9113) on one blocking socket, for {@link Training} only. Makes one call at a time,
 * discards responses and sends headers uncompressed. Single-threaded. Reads wait up to a minute because training runs
 * at the lowest priority.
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
    private static final int ACK = 1; // for SETTINGS and PING
    private static final int END_STREAM = 1; // for DATA and HEADERS
    private static final int END_HEADERS = 4;
    private static final int WINDOW_BYTES = 1 << 30; // larger than all responses combined

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final String authority;
    private int nextStream = 1;

    private TrainingConnection(Socket socket, String authority) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        this.authority = authority;
    }

    /** Connects using the given socket factory, which may be plaintext or TLS. */
    static TrainingConnection open(InetSocketAddress address, SocketFactory sockets) throws IOException {
        TrainingConnection connection =
                new TrainingConnection(connect(address, sockets, "h2"), "127.0.0.1:" + address.getPort());
        connection.out.write(PREFACE);
        connection.frame(SETTINGS, 0, 0, new byte[0]);
        connection.frame(WINDOW_UPDATE, 0, 0, new byte[] {WINDOW_BYTES >> 24, 0, 0, 0});
        return connection;
    }

    /** Sends an HTTP/1.1 request on a separate connection. */
    static void get(InetSocketAddress address, SocketFactory sockets, String path) throws IOException {
        try (Socket socket = connect(address, sockets, "http/1.1")) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: training\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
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

    /** Makes a single-message gRPC call and waits for it to complete. */
    void call(String path, byte[] message) throws IOException {
        await(send(path, message, END_STREAM), END_STREAM);
    }

    /**
     * Starts a gRPC call, sends one message and waits for the first response or the end of the stream. Leaves the call
     * open.
     */
    void open(String path, byte[] message) throws IOException {
        await(send(path, message, 0), 0);
    }

    private int send(String path, byte[] message, int dataFlags) throws IOException {
        int stream = nextStream;
        nextStream += 2;
        StringBuilder block = new StringBuilder();
        field(block, ":method", "POST");
        field(block, ":scheme", "http");
        field(block, ":path", path);
        field(block, ":authority", authority);
        field(block, "content-type", "application/grpc");
        field(block, "te", "trailers");
        frame(HEADERS, END_HEADERS, stream, block.toString().getBytes(StandardCharsets.ISO_8859_1));
        byte[] prefixed = new byte[5 + message.length]; // compression flag (0), then a four-byte length
        prefixed[3] = (byte) (message.length >> 8);
        prefixed[4] = (byte) message.length;
        System.arraycopy(message, 0, prefixed, 5, message.length);
        frame(DATA, dataFlags, stream, prefixed);
        return stream;
    }

    /** HPACK's literal field without indexing, new name, no Huffman code (RFC 7541 §6.2.2); lengths below 127. */
    private static void field(StringBuilder block, String name, String value) {
        block.append('\0')
                .append((char) name.length())
                .append(name)
                .append((char) value.length())
                .append(value);
    }

    private void frame(int type, int flags, int stream, byte[] payload) throws IOException {
        out.writeByte(payload.length >> 16);
        out.writeShort(payload.length);
        out.writeByte(type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    private void await(int stream, int flagsWanted) throws IOException {
        out.flush();
        while (true) { // until the stream ends or a read times out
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
                    boolean ended = (flags & END_STREAM) != 0;
                    if (from == stream && (ended || (flagsWanted == 0 && type == DATA))) return;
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
        socket.close();
    }
}

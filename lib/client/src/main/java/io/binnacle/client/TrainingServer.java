package io.binnacle.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A minimal loopback server that gives every call the same response, just enough for training the class cache. Serves
 * connections sequentially on one daemon thread.
 */
public final class TrainingServer implements AutoCloseable {
    private static final int READ_MILLIS_MAX = 10_000;

    private final ServerSocket listener;
    private volatile byte[] reply = {};

    /** Starts listening immediately, in plaintext. */
    public TrainingServer() throws IOException {
        this(new ServerSocket(0, 16, InetAddress.getLoopbackAddress()));
    }

    /** Serves connections on the given socket, which is closed with this server. */
    public TrainingServer(ServerSocket listener) {
        this.listener = listener;
        Thread.ofPlatform().name("training").daemon().start(this::serve);
    }

    /** {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + port();
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Sets the response for subsequent calls. */
    public void answer(byte[] message) {
        reply = message.clone();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(READ_MILLIS_MAX);
                talk(socket);
            } catch (IOException e) {
                // the client is done, or this server was closed
            }
        }
    }

    private void talk(Socket socket) throws IOException {
        socket.getInputStream().skipNBytes(FrameWriter.PREFACE_BYTES);
        FrameReader in = new FrameReader(socket.getInputStream(), () -> {
            throw new IOException("silence");
        });
        FrameWriter out = new FrameWriter(socket.getOutputStream());
        out.frameNow(FrameWriter.SETTINGS, 0, 0, new byte[0], 0, 0);
        while (true) { // until the client closes
            in.next();
            if (in.type() == FrameWriter.DATA && in.has(FrameWriter.END_STREAM)) answer(out, in.stream());
        }
    }

    private void answer(FrameWriter out, int stream) throws IOException {
        byte[] message = reply;
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        HeaderFields.append(head, ":status", "200");
        HeaderFields.append(head, "content-type", "application/grpc");
        out.frame(FrameWriter.HEADERS, FrameWriter.END_HEADERS, stream, head.toByteArray(), 0, head.size());
        byte[] prefix = {0, 0, 0, (byte) (message.length >>> 8), (byte) message.length};
        out.data(0, stream, prefix, message, 0, message.length);
        ByteArrayOutputStream end = new ByteArrayOutputStream();
        HeaderFields.append(end, "grpc-status", "0");
        out.frameNow(
                FrameWriter.HEADERS,
                FrameWriter.END_HEADERS | FrameWriter.END_STREAM,
                stream,
                end.toByteArray(),
                0,
                end.size());
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

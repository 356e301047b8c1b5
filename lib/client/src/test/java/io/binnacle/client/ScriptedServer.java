package io.binnacle.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/** A server that handles each connection with a test-supplied script, on a daemon thread. */
final class ScriptedServer implements AutoCloseable {
    /** The behaviour of one connection. */
    interface Script {
        void run(FrameReader in, FrameWriter out) throws IOException;
    }

    private final ServerSocket listener;
    private final AtomicInteger connections = new AtomicInteger();

    /** Each connection gets these settings, as numbers and values in turn, before the script begins. */
    ScriptedServer(Script script, int... settings) throws IOException {
        listener = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
        ClientThreads.start(() -> {
            while (!listener.isClosed()) {
                try {
                    Socket socket = listener.accept();
                    connections.incrementAndGet();
                    ClientThreads.start(() -> serve(script, settings, socket));
                } catch (IOException e) {
                    return; // closed
                }
            }
        });
    }

    private static void serve(Script script, int[] settings, Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.getInputStream().skipNBytes(FrameWriter.PREFACE_BYTES);
            FrameWriter out = new FrameWriter(socket.getOutputStream());
            settings(out, settings);
            script.run(new FrameReader(socket.getInputStream(), () -> {}), out);
            socket.shutdownOutput(); // then drain input, or a reset could discard the sent data
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            return; // the client went away
        }
    }

    private static void settings(FrameWriter out, int... settings) throws IOException {
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        for (int i = 0; i < settings.length; i += 2) {
            payload.write(0);
            payload.write(settings[i]);
            for (int shift = 24; shift >= 0; shift -= 8) payload.write(settings[i + 1] >>> shift);
        }
        out.frameNow(FrameWriter.SETTINGS, 0, 0, payload.toByteArray(), 0, payload.size());
    }

    static void head(FrameWriter out, int stream) throws IOException {
        fields(out, stream, 0, ":status", "200", "content-type", "application/grpc");
    }

    static void end(FrameWriter out, int stream, String... fields) throws IOException {
        fields(out, stream, FrameWriter.END_STREAM, fields);
    }

    private static void fields(FrameWriter out, int stream, int flags, String... fields) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; i < fields.length; i += 2) HeaderFields.append(block, fields[i], fields[i + 1]);
        out.frameNow(
                FrameWriter.HEADERS, flags | FrameWriter.END_HEADERS, stream, block.toByteArray(), 0, block.size());
    }

    /** Waits for the end of a request and returns its stream id. */
    static int request(FrameReader in) throws IOException {
        do {
            in.next();
        } while (!(in.type() == FrameWriter.DATA && in.has(FrameWriter.END_STREAM)));
        return in.stream();
    }

    static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(5 + message.length)
                .putInt(1, message.length)
                .put(5, message)
                .array();
    }

    int connections() {
        return connections.get();
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

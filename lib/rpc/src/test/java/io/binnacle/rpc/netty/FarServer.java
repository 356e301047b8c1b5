package io.binnacle.rpc.netty;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A loopback proxy that simulates a distant server: it delays data in both directions without limiting bandwidth. */
final class FarServer implements AutoCloseable {

    private static final int PIECE_BYTES = 16 * 1024;
    private static final int PIECES_MAX = 4096; // in flight at once

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final int target;
    private final long oneWayNanos;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Piece(long dueNanos, byte[] bytes, int length) {}

    FarServer(int target, long roundTripMillis) throws IOException {
        this.target = target;
        this.oneWayNanos = TimeUnit.MILLISECONDS.toNanos(roundTripMillis) / 2;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) { // until the listener is closed
                Socket near = listener.accept();
                Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
                far.setTcpNoDelay(true);
                near.setTcpNoDelay(true);
                open.add(near);
                open.add(far);
                pass(near, far);
                pass(far, near);
            }
        } catch (IOException closed) {
            return; // closed by the test
        }
    }

    private void pass(Socket from, Socket to) {
        BlockingQueue<Piece> way = new ArrayBlockingQueue<>(PIECES_MAX);
        Thread.ofVirtual().start(() -> {
            try {
                InputStream in = from.getInputStream();
                for (int read = 0; read >= 0; ) {
                    byte[] bytes = new byte[PIECE_BYTES];
                    read = in.read(bytes);
                    way.put(new Piece(System.nanoTime() + oneWayNanos, bytes, read));
                }
            } catch (IOException | InterruptedException ended) {
                way.offer(new Piece(System.nanoTime(), new byte[0], -1));
            }
        });
        Thread.ofVirtual().start(() -> {
            try (from;
                    to) {
                OutputStream out = to.getOutputStream();
                for (Piece piece = way.take(); piece.length() >= 0; piece = way.take()) {
                    for (long left; (left = piece.dueNanos() - System.nanoTime()) > 0; ) LockSupport.parkNanos(left);
                    out.write(piece.bytes(), 0, piece.length());
                }
            } catch (IOException | InterruptedException ended) {
                return; // closed by either side
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : open) socket.close();
    }
}

package io.binnacle.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Simulates distance on loopback: one TCP connection whose bytes are held back for half a round trip in each direction.
 * TCP's own handshake and slow start are not simulated, so only the round trips of the protocols above it show.
 */
public final class DelayedLink implements AutoCloseable {
    private static final int PIECE_BYTES = 64 << 10;
    private static final int PIECES_MAX = 1024; // in flight in each direction

    private record Piece(long dueNanos, ByteBuffer bytes) {}

    private final ServerSocketChannel listener = ServerSocketChannel.open();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().name("link").daemon().factory());
    private final long delayNanos;

    /** Listens on {@link #port()}, for one connection. */
    public DelayedLink(int serverPort, Duration roundTrip) throws IOException {
        delayNanos = roundTrip.toNanos() / 2;
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        threads.execute(() -> serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort)));
    }

    /** The port that the client connects to. */
    public int port() {
        return listener.socket().getLocalPort();
    }

    private void serve(InetSocketAddress address) {
        try (SocketChannel client = listener.accept();
                SocketChannel server = SocketChannel.open(address)) {
            client.socket().setTcpNoDelay(true);
            server.socket().setTcpNoDelay(true);
            BlockingQueue<Piece> up = new ArrayBlockingQueue<>(PIECES_MAX);
            BlockingQueue<Piece> down = new ArrayBlockingQueue<>(PIECES_MAX);
            CountDownLatch ended = new CountDownLatch(1);
            repeat(() -> up.put(receive(client)), ended);
            repeat(() -> deliver(up.take(), server), ended);
            repeat(() -> down.put(receive(server)), ended);
            repeat(() -> deliver(down.take(), client), ended);
            ended.await();
        } catch (IOException | InterruptedException end) {
            // a client that still needs the link reports its call as failed
        }
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private void repeat(Step step, CountDownLatch ended) {
        threads.execute(() -> {
            try {
                while (ended.getCount() > 0) step.run();
            } catch (IOException | InterruptedException end) {
                ended.countDown();
            }
        });
    }

    private Piece receive(SocketChannel from) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PIECE_BYTES);
        if (from.read(bytes) < 0) throw new EOFException();
        return new Piece(System.nanoTime() + delayNanos, bytes.flip());
    }

    private static void deliver(Piece piece, SocketChannel to) throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(piece.dueNanos() - System.nanoTime());
        while (piece.bytes().hasRemaining()) to.write(piece.bytes());
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        listener.close();
    }
}

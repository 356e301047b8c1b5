package io.binnacle.client.dns;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A scripted name server on loopback, for both UDP and TCP (RFC 1035, RFC 2782). */
final class FakeNameServer implements AutoCloseable {
    static final int FAILURE = 2;
    static final int NO_SUCH_NAME = 3;

    private static final int HEADER_BYTES = 12;
    private static final int PTR = 12;
    private static final int SRV = 33;
    private static final int ANSWER = 0x8180; // recursion desired and available
    private static final int TRUNCATED = 0x0200;

    /** Supplies the server's responses. */
    @FunctionalInterface
    interface Script {
        /** The responses to a query; empty to send nothing. */
        List<byte[]> answers(Asked question);
    }

    /** A received query. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Asked(String name, boolean stream, byte[] message) {

        /** A response with these records, whose names are encoded as pointers to the question's name. */
        byte[] records(SrvRecord... records) {
            ByteBuffer out = answer(ANSWER, records.length);
            for (SrvRecord record : records) {
                byte[] target = wire(record.target());
                out.putShort((short) (0xc000 | HEADER_BYTES))
                        .putShort((short) SRV)
                        .putShort((short) 1)
                        .putInt(60);
                out.putShort((short) (6 + target.length))
                        .putShort((short) record.priority())
                        .putShort((short) record.weight());
                out.putShort((short) record.port()).put(target);
            }
            return bytes(out);
        }

        /** A response with PTR records for these names. */
        byte[] pointers(int lifeSeconds, String... names) {
            ByteBuffer out = answer(ANSWER, names.length);
            for (String each : names) {
                byte[] target = wire(each);
                out.putShort((short) (0xc000 | HEADER_BYTES))
                        .putShort((short) PTR)
                        .putShort((short) 1);
                out.putInt(lifeSeconds).putShort((short) target.length).put(target);
            }
            return bytes(out);
        }

        /** A response with no records and the given code. */
        byte[] refused(int code) {
            return bytes(answer(ANSWER | code, 0));
        }

        byte[] truncated() {
            return bytes(answer(ANSWER | TRUNCATED, 0));
        }

        private ByteBuffer answer(int flags, int records) {
            int end = HEADER_BYTES + wire(name).length + 4;
            return ByteBuffer.allocate(1 << 16)
                    .put(message, 0, 2)
                    .putShort((short) flags)
                    .putShort((short) 1)
                    .putShort((short) records)
                    .putInt(0)
                    .put(message, HEADER_BYTES, end - HEADER_BYTES);
        }
    }

    private final Script script;
    private final ServerSocket streams;
    private final DatagramSocket datagrams;
    private final List<String> asked = new CopyOnWriteArrayList<>();

    FakeNameServer(Script script) throws IOException {
        this.script = script;
        this.streams = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        this.datagrams = new DatagramSocket(streams.getLocalPort(), InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().name("name server").start(() -> serve(this::datagram));
        Thread.ofPlatform().daemon().name("name server").start(() -> serve(this::stream));
    }

    InetSocketAddress address() {
        return (InetSocketAddress) datagrams.getLocalSocketAddress();
    }

    /** The names queried so far, in order. */
    List<String> asked() {
        return List.copyOf(asked);
    }

    /** One question and its answers. */
    @FunctionalInterface
    private interface Turn {
        void take() throws IOException;
    }

    private void serve(Turn turn) {
        while (!datagrams.isClosed()) {
            try {
                turn.take();
            } catch (SocketException closed) {
                return;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    private void datagram() throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1_500], 1_500);
        datagrams.receive(packet);
        for (byte[] answer : answers(Arrays.copyOf(packet.getData(), packet.getLength()), false)) {
            datagrams.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
        }
    }

    private void stream() throws IOException {
        try (Socket socket = streams.accept()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            for (byte[] answer : answers(in.readNBytes(in.readUnsignedShort()), true)) {
                out.writeShort(answer.length);
                out.write(answer);
            }
        }
    }

    private List<byte[]> answers(byte[] message, boolean stream) {
        StringBuilder name = new StringBuilder();
        for (int at = HEADER_BYTES; message[at] != 0; at += message[at] + 1) {
            name.append(new String(message, at + 1, message[at], StandardCharsets.US_ASCII))
                    .append('.');
        }
        asked.add(name.toString());
        return script.answers(new Asked(name.toString(), stream, message));
    }

    static byte[] wire(String name) {
        ByteBuffer out = ByteBuffer.allocate(name.length() + 1); // the empty last label terminates the name
        for (String label : name.split("\\.", -1)) {
            out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        return bytes(out);
    }

    private static byte[] bytes(ByteBuffer out) {
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        streams.close();
    }
}

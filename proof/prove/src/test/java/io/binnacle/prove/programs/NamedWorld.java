package io.binnacle.prove.programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Runs a command alongside a DNS server that advertises one plaintext member of the cluster
 * {@code etcd.ns.svc.cluster.local}, on local port 2379. The last output line lists the first bytes of the connections
 * to that port. Runs in a private network.
 */
final class NamedWorld {
    private static final String SERVICE = "_etcd-client._tcp.etcd.ns.svc.cluster.local.";
    private static final int SRV = 33;
    private static final int ADDRESS = 1;
    private static final int HEADER_BYTES = 12;
    private static final int NO_SUCH_NAME = 3;
    private static final byte[] MEMBER = "\2m0\4etcd\2ns\3svc\7cluster\5local\0".getBytes(StandardCharsets.ISO_8859_1);

    private NamedWorld() {}

    /** Runs the arguments as a command and exits with its exit code. */
    public static void main(String[] command) throws IOException, InterruptedException {
        InetAddress here = InetAddress.getLoopbackAddress();
        Set<Integer> firstBytes = new ConcurrentSkipListSet<>();
        try (DatagramSocket names = new DatagramSocket(53, here);
                ServerSocket member = new ServerSocket(2379, 0, here)) {
            Thread.ofPlatform().daemon().start(() -> {
                while (true) answer(names);
            });
            Thread.ofPlatform().daemon().start(() -> {
                while (true) firstBytes.add(firstByte(member));
            });
            int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
            System.out.println("first bytes " + firstBytes);
            System.exit(exit);
        }
    }

    private static int firstByte(ServerSocket member) {
        try (Socket socket = member.accept()) {
            return socket.getInputStream().read();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void answer(DatagramSocket names) {
        try {
            DatagramPacket asked = new DatagramPacket(new byte[1_500], 1_500);
            names.receive(asked);
            byte[] question = asked.getData();
            StringBuilder name = new StringBuilder();
            int at = HEADER_BYTES;
            for (; question[at] != 0; at += question[at] + 1) {
                name.append(new String(question, at + 1, question[at], StandardCharsets.US_ASCII))
                        .append('.');
            }
            int type = question[at + 2];
            boolean member = name.toString().startsWith("m0.");
            boolean known = member ? type == ADDRESS : name.toString().equals(SERVICE) && type == SRV;

            ByteBuffer out = ByteBuffer.allocate(1_500).put(question, 0, 2);
            out.putShort((short) (0x8180 | (known || member ? 0 : NO_SUCH_NAME)));
            out.putShort((short) 1)
                    .putShort((short) (known ? 1 : 0))
                    .putInt(0)
                    .put(question, HEADER_BYTES, at + 5 - HEADER_BYTES);
            if (known) {
                out.putShort((short) (0xc000 | HEADER_BYTES))
                        .putShort((short) type)
                        .putShort((short) 1)
                        .putInt(60);
                if (member) {
                    out.putShort((short) 4).put(InetAddress.getLoopbackAddress().getAddress());
                } else {
                    out.putShort((short) (6 + MEMBER.length))
                            .putInt(0)
                            .putShort((short) 2379)
                            .put(MEMBER);
                }
            }
            byte[] answer = new byte[out.position()];
            out.flip().get(answer);
            names.send(new DatagramPacket(answer, answer.length, asked.getSocketAddress()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

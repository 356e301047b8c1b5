package io.binnacle.prove.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.limits.RawRequests.Read;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients cannot use up a member's threads, memory mappings or inodes, and a lack of inodes loses nothing. */
@LongTest
@Covers(
        seconds = 10,
        paths = {"etcd/net/", "lib/rpc/src/main"})
final class HostLimitsIT {
    private static final int CLIENTS_PER_CALL = 100;
    private static final int INODES = 64;
    /** The calls that read the whole database, leave the event loop, or stay open. Each takes an empty request. */
    private static final List<String> CALLS = List.of(
            "Maintenance/Snapshot",
            "Maintenance/Hash",
            "Maintenance/HashKV",
            "Maintenance/Defragment",
            "Lease/LeaseKeepAlive");

    private record Usage(long threads, long mappings, long inodes) {
        static Usage of(Node member) throws IOException {
            Path process = Path.of("/proc/" + member.process().pid());
            try (Stream<Path> threads = Files.list(process.resolve("task"));
                    Stream<Path> files = Files.walk(member.dataDir())) {
                return new Usage(
                        threads.count(),
                        Files.readAllLines(process.resolve("maps")).size(),
                        files.count());
            }
        }
    }

    private static CallResult<PutResponse> put(EtcdClient client, int number, int valueBytes) {
        return client.put(Kv.putZeros("k" + number, valueBytes).build());
    }

    @Test
    void hundredsOfClientsGetNoThreadsMappingsOrFilesOfTheirOwn(@TempDir Path temp) throws Exception {
        // The JVM starts threads of its own as they are needed, up to a number that depends on the processors.
        ServerCommand command =
                Needs.ourServer().under("env", "BINNACLE_AOT=off", "BINNACLE_JAVA_OPTS=-XX:ActiveProcessorCount=2");
        List<Socket> sockets = new ArrayList<>();
        try (Node member = Node.serving(command, temp)) {
            EtcdClient client = member.client();
            put(client, 0, 1_000_000).orThrow(); // so that no snapshot fits its flow control window
            Usage before = Usage.of(member);

            for (String call : CALLS) {
                byte[] request = RawRequests.http2(Read.grpc(call, call, Empty.newBuilder()), 1);
                for (int count = 0; count < CLIENTS_PER_CALL; count++) {
                    sockets.add(RawRequests.connect(member.clientPort()));
                    sockets.getLast().getOutputStream().write(request);
                }
                assertThat(sockets.getLast().getInputStream().read())
                        .as("all are accepted")
                        .isNotNegative();
                put(client, 1, 1).orThrow();
                Usage now = Usage.of(member);
                assertThat(now.threads).as(call).isLessThan(before.threads + 16);
                assertThat(now.mappings).as(call).isLessThan(before.mappings + CLIENTS_PER_CALL);
                assertThat(now.inodes).as(call).isLessThan(before.inodes + 4);
            }
        } finally {
            for (Socket socket : sockets) socket.close();
        }
    }

    @Test
    void aMemberWithoutInodesStopsAndLosesNothing(@TempDir Path temp) throws Exception {
        Needs.ownNetwork();
        String mount = "mount -t tmpfs -o size=256m,nr_inodes=" + INODES + " tmpfs \"$0\" && echo && exec cat";
        Process holder = new ProcessBuilder("unshare", "-rm", "sh", "-c", mount, temp.toString()).start();
        ServerCommand inside = Needs.ourServer()
                .under(Needs.program("nsenter"), "-U", "-m", "--preserve-credentials", "--target=" + holder.pid());
        ServerSetup setup = ServerSetup.recorded(temp.resolve("data"), List.of("--snapshot-count=5"));
        try (Node member = Node.alone(setup)) {
            assertThat(holder.getInputStream().read()).as("mounted").isEqualTo('\n');
            int acknowledged = 0;
            member.serve(inside);
            EtcdClient client = member.client();
            List<Path> fillers = fill(Path.of("/proc/" + holder.pid() + "/root" + temp));
            while (acknowledged < 1000 && put(client, acknowledged, 1) instanceof CallResult.Done) acknowledged++;

            assertThat(member.process().awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
            assertThat(member.process().log().lines()).anyMatch(line -> line.contains("No space left on device"));

            for (Path filler : fillers) Files.delete(filler);
            member.serve(inside);
            assertThat(client.everything().getCount()).isBetween((long) acknowledged, acknowledged + 1L);
            put(client, 0, 1).orThrow();
        } finally {
            holder.destroyForcibly().waitFor();
        }
    }

    private static List<Path> fill(Path folder) throws IOException {
        List<Path> made = new ArrayList<>();
        try {
            while (made.size() < INODES) made.add(Files.createFile(folder.resolve("filler" + made.size())));
        } catch (FileSystemException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
        return made;
    }
}

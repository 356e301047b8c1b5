package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.command.Console;
import io.binnacle.command.Output;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientCall;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Saves snapshots of simulated members, and restores them with etcdutl, through the real file {@code saved}. */
final class Restores {
    private Restores() {}

    static void saveWhileWriting(Path temp, Script script) throws IOException {
        Host host = script.leader();
        Download download = new Download();
        ClientCall call = host.call(
                script.link(2, host), "/etcdserverpb.Maintenance/Snapshot", Metadata.EMPTY, 10 * SECOND, download);
        Check.present(call).send(Bytes.EMPTY);
        while (download.end == null) script.put(host, "meanwhile", "v");
        assertThat(download.end.ok()).as("%s", download.end).isTrue();
        Files.write(temp.resolve("saved"), download.bytes.toByteArray());
    }

    private static final class Download implements Replies {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Nullable
        Status end;

        @Override
        public long message(Bytes message) {
            try {
                bytes.writeBytes(SnapshotResponse.parseFrom(message.asByteBuffer())
                        .getBlob()
                        .toByteArray());
            } catch (InvalidProtocolBufferException malformed) {
                throw new AssertionError(malformed);
            }
            return SECOND / 20;
        }

        @Override
        public void ended(Status status) {
            end = status;
        }
    }

    static void restore(Path temp, Host host, int members, long bump, String token) throws IOException {
        List<String> cluster = new ArrayList<>();
        for (int number = 1; number <= members; number++) cluster.add("m" + number + "=" + Setups.peerUrl(number));
        restore(temp, host, "m" + host.number(), Setups.peerUrl(host.number()), cluster, bump, token);
    }

    static void restore(
            Path temp, Host host, String name, String peerUrl, List<String> cluster, long bump, String token)
            throws IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Output output = new Output(said);
        int exit = Etcdutl.run(
                List.of(
                        "snapshot",
                        "restore",
                        "saved",
                        "--name=" + name,
                        "--data-dir=" + name,
                        "--initial-cluster-token=" + token,
                        "--initial-cluster=" + String.join(",", cluster),
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--bump-revision=" + bump,
                        "--mark-compacted=" + (bump > 0)),
                new Console(Map.of(), temp, InputStream.nullInputStream(), output, output, false));
        assertThat(exit).as("%s", said).isZero();
        copy(temp.resolve(name), host.disk(), Path.of("/d/data"));
        new SystemDisk().deleteTree(temp.resolve(name));
    }

    private static void copy(Path from, SimDisk disk, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            disk.createDirectories(to);
            try (Stream<Path> children = Files.list(from)) {
                for (Path child : children.sorted().toList()) copy(child, disk, to.resolve(child.getFileName()));
            }
        } else {
            try (InputStream in = Files.newInputStream(from);
                    DiskFile file = disk.open(to, Disk.Open.CREATE_NEW)) {
                // all but the beginning of a new log segment is preallocated zeros
                file.write(
                        0,
                        ByteBuffer.wrap(to.toString().endsWith(".wal") ? in.readNBytes(1 << 16) : in.readAllBytes()));
                file.allocate(Files.size(from));
                file.sync();
            }
        }
        disk.syncDirectory(Check.present(to.getParent()));
    }
}

package io.binnacle.prove.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.io.SystemDisk;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code etcdutl snapshot restore} writes the same files as etcd's tool, except for checksums and what chance decides.
 */
final class RestoredFilesTest {
    private static final String LOG = "member/wal/0000000000000000-0000000000000000.wal";

    @TempDir
    Path temp;

    @Test
    void aRestoredMemberHasEtcdsRecordsAndEtcdsLogByteForByte() throws IOException {
        String alone = "--name m1 --initial-cluster m1=http://127.0.0.1:12002"
                + " --initial-advertise-peer-urls http://127.0.0.1:12002";
        check("plain", alone);
        check("bump", alone + " --bump-revision 1000000 --mark-compacted");
        check(
                "three",
                "--name b --initial-cluster a=http://127.0.0.1:12703,b=http://127.0.0.1:12713,c=http://127.0.0.1:12723"
                        + " --initial-cluster-token tok-1 --initial-advertise-peer-urls http://127.0.0.1:12713");
    }

    private void check(String name, String flags) throws IOException {
        Path recorded = SharedFolder.etcd("data/restored-3.7-" + name + "/files");
        Path made = temp.resolve(name);

        assertThat(restore(SharedFolder.etcd("snapshots/history-3.7.snapshot"), made, flags.split(" ")))
                .isZero();

        assertThat(contents(made)).isEqualTo(contents(recorded));
        byte[] log = Files.readAllBytes(recorded.resolve(LOG)); // recorded without trailing zeros
        try (InputStream in = Files.newInputStream(made.resolve(LOG))) {
            assertThat(in.readNBytes(log.length)).isEqualTo(log);
        }
        assertThat(Files.size(made.resolve(LOG))).isEqualTo(64_000_000);
    }

    /** The transaction, the length, the findings of a check, and every bucket with its pairs. */
    private static List<Object> contents(Path directory) {
        BoltOptions reading = BoltOptions.defaults().withReadOnly(true);
        try (BoltFile file = BoltFile.open(new SystemDisk(), directory.resolve("member/snap/db"), reading);
                BoltSnapshot state = file.snapshot()) {
            List<Object> all = new ArrayList<>(List.of(state.txid(), state.lengthBytes(), file.check(state)));
            for (Bytes name : state.bucketNames()) {
                all.add(name);
                BoltCursor cursor = Check.present(state.bucket(name)).cursor();
                for (boolean more = cursor.first(); more; more = cursor.next()) {
                    all.add(List.of(cursor.key(), cursor.value()));
                }
            }
            return all;
        }
    }

    @Test
    void aDamagedSnapshotIsRefusedAndLeavesNothingBehind() throws IOException {
        byte[] snapshot = Files.readAllBytes(SharedFolder.etcd("snapshots/history-3.7.snapshot"));
        for (int at : new int[] {100, snapshot.length / 2, snapshot.length - 1}) {
            byte[] damaged = snapshot.clone();
            damaged[at] ^= 1;
            refused(damaged);
        }
        refused(Arrays.copyOf(snapshot, snapshot.length - 4096));
        refused(Arrays.copyOf(snapshot, 10));
    }

    private void refused(byte[] snapshot) throws IOException {
        Path file = temp.resolve("damaged.snapshot");
        Files.write(file, snapshot);

        assertThat(restore(file, temp.resolve("never"))).isEqualTo(1);

        assertThat(temp.resolve("never")).doesNotExist();
    }

    @Test
    void theDatabaseOfACopiedDirectoryIsTakenWithoutASum() throws IOException {
        Path database = SharedFolder.etcd("data/history-3.6-clean/files/member/snap/db");

        assertThat(restore(database, temp.resolve("refused"))).isEqualTo(1);
        assertThat(restore(database, temp.resolve("founded"), "--skip-hash-check"))
                .isZero();

        assertThat(temp.resolve("refused")).doesNotExist();
        assertThat(temp.resolve("founded").resolve(LOG)).exists();
    }

    private int restore(Path snapshot, Path target, String... flags) {

        List<String> line =
                new ArrayList<>(List.of("snapshot", "restore", snapshot.toString(), "--data-dir", target.toString()));
        line.addAll(List.of(flags));
        ToolRun run = InProcessTool.run(Etcdutl::run, temp, line);
        System.out.print(run.exit() <= 1 ? "" : run.stdout());
        return run.exit();
    }
}

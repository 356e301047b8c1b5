package io.binnacle.prove.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.SharedFolder;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ToolRun;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output of {@code etcdutl check takeover} on directories left by real members. */
public final class TakeoverCheckTest {

    public static ToolRun check(Path directory) {
        return InProcessTool.run(
                Etcdutl::run, directory, List.of("check", "takeover", "--data-dir", directory.toString()));
    }

    @Test
    void directoriesOfEtcdCanBeTakenOverUnlessAnAlarmIsRaised() throws Exception {
        int checked = 0;
        try (Stream<Path> recorded = Files.list(SharedFolder.file("golden/etcd/data"))) {
            for (Path each : recorded.filter(path -> Files.exists(path.resolve("files/member/snap/db")))
                    .sorted()
                    .toList()) {
                ToolRun said = check(each.resolve("files"));
                boolean alarmed = each.getFileName().toString().startsWith("alarm-");
                assertThat(said.exit())
                        .as("%s: %s", each.getFileName(), said.stdout())
                        .isEqualTo(alarmed ? 1 : 0);
                assertThat(said.stdout())
                        .startsWith(
                                alarmed
                                        ? "blocker: an alarm is active"
                                        : "this directory can be taken over: storage version 3.");
                if (said.stdout().contains("storage version 3.6")) {
                    assertThat(said.stdout()).contains("3.6.14 or later");
                }
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(20);
    }

    @Test
    void whatIsDamagedOrMissingIsNamed(@TempDir Path temp) throws Exception {
        Path recorded = SharedFolder.etcd("data/history-3.6-clean/files");
        Path database = temp.resolve("member/snap/db");
        Files.createDirectories(database.getParent());
        Files.copy(recorded.resolve("member/snap/db"), database);
        Files.createDirectories(temp.resolve("member/wal"));

        assertThat(check(temp))
                .satisfies(
                        said -> assertThat(said.exit()).isEqualTo(1),
                        said -> assertThat(said.stdout()).startsWith("blocker: the log "));

        try (RandomAccessFile file = new RandomAccessFile(database.toFile(), "rw")) {
            file.write(new byte[8192]);
        }
        assertThat(check(temp).exit()).isEqualTo(1);
        assertThat(check(temp.resolve("nowhere")))
                .satisfies(
                        said -> assertThat(said.exit()).isEqualTo(1),
                        said -> assertThat(said.stdout()).contains("no such file or directory"));
    }
}

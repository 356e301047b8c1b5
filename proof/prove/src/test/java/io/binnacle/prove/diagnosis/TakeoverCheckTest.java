package io.binnacle.prove.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Downgrade;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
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
    void ourDirectoryCanBeTakenOverUntilAnAlarmIsRaised(@TempDir Path temp) throws Exception {
        ServerSetup setup = stoppedMember(temp);
        assertThat(check(temp).output()).startsWith("this directory can be taken over: storage version 3.");

        try (Node member = Node.embedded(setup)) {
            member.client()
                    .call(Kv.alarm(true, AlarmType.NOSPACE, member.memberId()))
                    .orThrow();
        }
        assertThat(check(temp).exit()).isEqualTo(1);
        assertThat(check(temp).stdout()).startsWith("blocker: an alarm is active");
    }

    private static ServerSetup stoppedMember(Path dataDir) throws StartFailure {
        try (Node member = Node.embedded(ServerSetup.recorded(dataDir, List.of()))) {
            member.client().awaitPut("k", "v");
            Downgrade.awaitStorageVersion(member.client(), "3.7.0");
            return member.setup();
        }
    }

    @Test
    void whatIsDamagedOrMissingIsNamed(@TempDir Path temp) throws Exception {
        stoppedMember(temp);
        Directories.delete(temp.resolve("member/wal"));
        Files.createDirectories(temp.resolve("member/wal"));

        assertThat(check(temp))
                .satisfies(
                        said -> assertThat(said.exit()).isEqualTo(1),
                        said -> assertThat(said.stdout()).startsWith("blocker: the log "));

        MemberDamage.write(MemberDamage.database(temp), 0, new byte[8192]);
        assertThat(check(temp).exit()).isEqualTo(1);
        assertThat(check(temp.resolve("nowhere")))
                .satisfies(
                        said -> assertThat(said.exit()).isEqualTo(1),
                        said -> assertThat(said.stdout()).contains("no such file or directory"));
    }
}

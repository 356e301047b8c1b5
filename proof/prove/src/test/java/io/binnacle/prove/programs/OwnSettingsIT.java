package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.etcd.flags.OwnFlags;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the {@code etcd} program has beyond etcd's: its settings, their help, and its first main class. */
@Covers(seconds = 5, paths = "etcd/flags/")
final class OwnSettingsIT {

    @Test
    void theHelpIsEtcdsAndThenOurs() {
        ToolRun theirs = ToolRun.of(Needs.etcd37().server().command(), "--help");
        ToolRun ours = ToolRun.of(Needs.ourServer().command(), "--help");

        assertThat(ours.stderr()).isEqualTo(theirs.stderr());
        assertThat(ours.output())
                .isEqualTo(theirs.output() + OwnFlags.help())
                .contains("--keep-compiler-priority", "BINNACLE_KEEP_COMPILER_PRIORITY", "BINNACLE_JAVA_OPTS");
    }

    @Test
    @LongTest
    void etcdIgnoresOurVariablesAndKeys(@TempDir Path temp) throws Exception {
        List<String> variables = new ArrayList<>(List.of("env"));
        StringBuilder keys = new StringBuilder();
        for (OwnFlags.Setting each : OwnFlags.MEMBER) {
            variables.add(each.definition().variable() + "=" + each.initial());
            keys.append(each.name() + ": " + each.initial() + "\n");
        }
        for (RealEtcd etcd : List.of(Needs.etcd35(), Needs.etcd36(), Needs.etcd37())) {
            ServerCommand server = etcd.server().under(variables.toArray(String[]::new));
            ServerSetup setup = ServerSetup.recorded(temp.resolve(etcd.version()), List.of("--election-timeout=500"));
            StringBuilder yaml = new StringBuilder(keys);
            for (String flag : setup.arguments()) yaml.append(flag.substring(2).replaceFirst("=", ": ") + "\n");
            Path file = Files.writeString(temp.resolve(etcd.version() + ".yaml"), yaml);
            for (ServerSetup way : List.of(setup, setup.withFlags(List.of("--config-file=" + file)))) {
                try (ServerProcess member = ServerProcess.start(server, way)) {
                    assertThat(member.log().lines()).noneMatch(line -> line.contains("BINNACLE_"));
                }
            }
        }
    }

    @Test
    void aFullPrefixIsNamedToPeopleAndKeepsItsTextForGoClients(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp, List.of("--prefix-limits=/logs+%/=1kB"));
        List<String> put = List.of(
                "--endpoints=" + setup.clientAddress(),
                "--dial-timeout=1m",
                "--command-timeout=1m",
                "put",
                "/logs+%/a",
                "x".repeat(1_000));
        String noSpace = "Error: etcdserver: mvcc: database space exceeded";
        try (ServerProcess _ = ServerProcess.start(Needs.ourServer(), setup)) {
            assertThat(InProcessTool.run(Etcdctl::run, temp, put).stdout())
                    .endsWith(noSpace + ": the prefix /logs+%/ is full\n");
            ToolRun theirs = ToolRun.of(List.of(Needs.etcd37().ctl()), put.toArray(String[]::new));
            assertThat(theirs.stderr()).endsWith(noSpace + "\n");
        }
    }

    /** With nothing but the class path, as in a unit or a Dockerfile that does not use the launcher. */
    @Test
    void theFirstMainClassRunsAMember(@TempDir Path temp) throws Exception {
        Needs.ourServer();
        ServerCommand java = new ServerCommand(
                "java",
                "",
                List.of(
                        "env",
                        "BINNACLE_MISSPELT=1",
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Repository.root().resolve("server/etcd/target/dist/lib") + "/*",
                        "io.binnacle.etcd.Etcd"));
        try (Node member = Node.serving(java, temp.resolve("data"))) {
            assertThat(member.process().log().lines())
                    .anyMatch(line -> line.contains("unrecognized environment") && line.contains("BINNACLE_MISSPELT"));
            assertThat(member.stop()).isEqualTo(143);
        }
    }
}

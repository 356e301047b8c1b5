package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.LongTest;
import io.binnacle.prove.process.RealEtcd;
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

/**
 * Our server accepts and rejects the same requests as real etcd when the real etcdctl connects over TLS with client
 * certificates that identify users.
 */
final class TlsIT {

    @LongTest
    @Test
    void etcdctlWithCertificatesGetsTheSameFromOurServerAsFromRealEtcd(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        ServerCommand ours = Needs.ourServer();
        TestAuthority authority = TestAuthority.in(temp);

        List<String> expected = run(etcd, etcd.server(), authority, Files.createDirectory(temp.resolve("etcd")));
        List<String> actual = run(etcd, ours, authority, Files.createDirectory(temp.resolve("ours")));

        System.out.println("etcdctl over TLS: " + expected.size() + " outputs");
        assertThat(actual).isEqualTo(expected);
        assertThat(actual)
                .as("what is refused is refused for its reason")
                .anyMatch(line -> line.contains("permission denied"));
    }

    private static List<String> run(RealEtcd etcd, ServerCommand command, TestAuthority authority, Path directory)
            throws Exception {
        int port = ServerSetup.freePort();
        ServerSetup setup = new ServerSetup(
                directory.resolve("data"),
                ServerSetup.LOOPBACK,
                port,
                ServerSetup.freePort(),
                List.of("--name=default"),
                List.of(
                        "--listen-client-urls=https://127.0.0.1:" + port,
                        "--advertise-client-urls=https://127.0.0.1:" + port,
                        "--initial-advertise-peer-urls=http://localhost:2380",
                        "--initial-cluster=default=http://localhost:2380",
                        "--cert-file=" + authority.certificate("server"),
                        "--key-file=" + authority.key("server"),
                        "--trusted-ca-file=" + authority.authority(),
                        "--client-cert-auth",
                        "--bcrypt-cost=4"));
        List<String> outputs = new ArrayList<>();
        try (ServerProcess server = ServerProcess.start(command, setup)) {
            Tool tool = new Tool(etcd.ctl(), "https://127.0.0.1:" + port, authority, outputs);
            tool.run("root", "put", "a1", "v");
            tool.run("root", "user", "add", "root", "--no-password");
            tool.run("root", "user", "grant-role", "root", "root");
            tool.run("root", "user", "add", "alice", "--no-password");
            tool.run("root", "role", "add", "r");
            tool.run("root", "role", "grant-permission", "r", "read", "a", "b");
            tool.run("root", "user", "grant-role", "alice", "r");
            tool.run("root", "auth", "enable");
            tool.run("alice", "get", "a1");
            tool.run("alice", "put", "a1", "w");
            tool.run("alice", "get", "z");
            tool.run("alice", "user", "list");
            tool.run("nobody", "get", "a1");
            tool.run("root", "user", "list");
            tool.run("root", "role", "get", "r");
            tool.run("root", "put", "a2", "v");
            tool.run("root", "auth", "disable");
            tool.run("alice", "put", "a1", "w");
            tool.run("stranger", "get", "a1");
            server.stop();
        }
        return outputs;
    }

    private record Tool(String ctl, String endpoint, TestAuthority authority, List<String> outputs) {
        void run(String as, String... arguments) {
            List<String> command = new ArrayList<>(List.of(
                    ctl,
                    "--endpoints=" + endpoint,
                    "--cacert=" + authority.authority(),
                    "--cert=" + authority.certificate(as),
                    "--key=" + authority.key(as),
                    "--command-timeout=2s",
                    "--dial-timeout=2s"));
            command.addAll(List.of(arguments));
            ToolRun run = ToolRun.of(command);
            String error = run.stderr()
                    .lines()
                    .filter(line -> line.startsWith("Error:"))
                    .findFirst()
                    .orElse("");
            outputs.add(as + " " + String.join(" ", arguments) + ": " + run.exit() + " " + run.stdout() + error);
        }
    }
}

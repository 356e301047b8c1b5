package io.binnacle.prove.certificates;

import static io.binnacle.prove.process.CertificateFolder.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.CertificateFolder;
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
@Covers(
        seconds = 30,
        paths = {"rpc/netty/Tls", "etcd/net/"})
final class TlsIT {

    @LongTest
    @Test
    void etcdctlWithCertificatesGetsTheSameFromOurServerAsFromRealEtcd(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        ServerCommand ours = Needs.ourServer();
        CertificateFolder authority = TestCertificates.in(temp);
        for (String user : List.of("root", "alice", "nobody")) authority.add(user, user, List.of(), CLIENT, "ca");
        authority.add("stranger", "stranger", List.of(), CLIENT, "other");

        List<String> expected = run(etcd, etcd.server(), authority, Files.createDirectory(temp.resolve("etcd")));
        List<String> actual = run(etcd, ours, authority, Files.createDirectory(temp.resolve("ours")));

        System.out.println("etcdctl over TLS: " + expected.size() + " outputs");
        assertThat(actual).isEqualTo(expected);
        assertThat(actual)
                .as("what is refused is refused for its reason")
                .anyMatch(line -> line.contains("permission denied"));
    }

    private static List<String> run(RealEtcd etcd, ServerCommand command, CertificateFolder authority, Path directory)
            throws Exception {
        ServerSetup setup = authority.member(directory.resolve("data"), "server");
        List<String> outputs = new ArrayList<>();
        try (ServerProcess server = ServerProcess.start(command, setup)) {
            Tool tool = new Tool(etcd.ctl(), "https://" + setup.clientAddress(), authority, outputs);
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

    private record Tool(String ctl, String endpoint, CertificateFolder authority, List<String> outputs) {
        void run(String as, String... arguments) {
            List<String> command = new ArrayList<>(List.of(ctl, "--endpoints=" + endpoint));
            command.addAll(authority.toolFlags(as));
            command.addAll(List.of("--command-timeout=2s", "--dial-timeout=2s"));
            ToolRun run = ToolRun.of(command, arguments);

            outputs.add(as + " " + String.join(" ", arguments) + ": " + run.exit() + " " + run.stdout() + run.error());
        }
    }
}

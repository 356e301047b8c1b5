package io.binnacle.prove.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real etcdctl prints the same output through our proxy as through etcd's, in front of either real etcd or our
 * server.
 */
@LongTest
@Covers(
        seconds = 45,
        paths = {"proxy/grpc/", "etcd/proxy/"})
final class GrpcProxyIT {

    private static final String LEASING = "--experimental-leasing-prefix=held/";

    @Test
    void etcdctlPrintsTheSameThroughOurProxyAsThroughThatOfEtcd(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        ServerCommand ours = Needs.ourServer();
        List<String> script = CtlScenario.script("proxy.txt");

        Map<String, String> expected = run(etcd, etcd.server(), etcd.server(), temp.resolve("expected"), script);

        assertThat(run(etcd, etcd.server(), ours, temp.resolve("before-etcd"), script))
                .as("before real etcd")
                .isEqualTo(expected);
        assertThat(run(etcd, ours, ours, temp.resolve("before-ours"), script))
                .as("before our server")
                .isEqualTo(expected);
        System.out.println("etcdctl through grpc-proxy: " + expected.size() + " outputs equal, before both servers");
    }

    @Test
    void proxiesOfBothKindsHandKeysOverToEachOther(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        ServerCommand ours = Needs.ourServer();
        try (Node member = Node.serving(ours, temp.resolve("data"));
                ProxyProcess own = ProxyProcess.start(ours, member.address(), LEASING);
                ProxyProcess real = ProxyProcess.start(etcd.server(), member.address(), LEASING)) {
            List<ProxyProcess> proxies = List.of(own, real);
            for (int round = 0; round < 6; round++) {
                String value = "round " + round;
                ProxyProcess holder = proxies.get(round % 2);
                // forces the other proxy to release the key
                etcd.etcdctl(proxies.get(1 - round % 2).address(), "put", "key", value);
                for (ProxyProcess proxy : proxies) {
                    assertThat(etcd.etcdctl(proxy.address(), "get", "key", "--print-value-only"))
                            .isEqualTo(value + "\n");
                }
                int reads = 0;
                while (etcd.etcdctl(member.address(), "get", "held/key").isEmpty()) {
                    assertThat(etcd.etcdctl(holder.address(), "get", "key", "--print-value-only"))
                            .isEqualTo(value + "\n");
                    assertThat(reads++).as("until the key is held").isLessThan(1_000);
                }
            }
        }
    }

    /** etcd's proxy loses the status codes of some errors, which the tool shows only in its warnings. */
    private static Map<String, String> run(
            RealEtcd etcd, ServerCommand server, ServerCommand proxy, Path directory, List<String> script)
            throws Exception {
        Map<String, String> outputs = new LinkedHashMap<>();
        new CtlScenario(etcd, server, proxy, Files.createDirectory(directory))
                .run(script)
                .forEach((line, output) -> outputs.put(line, output.replaceAll("(code = )[A-Za-z]+", "$1ANY")));
        return outputs;
    }
}

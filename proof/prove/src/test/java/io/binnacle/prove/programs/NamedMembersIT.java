package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Our tools and etcd's discover members through SRV records in the same way, in a network like a Kubernetes pod's. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 20,
        paths = {"base/url/", "client/dns/"})
final class NamedMembersIT {
    private static final String PLAIN = "first bytes [80]\n"; // the P that starts the HTTP/2 preface
    private static final String SECURED = "first bytes [22]\n"; // a TLS handshake

    @TempDir
    private Path temp;

    @BeforeEach
    void inANetworkOfItsOwn() {
        Needs.ownNetwork();
    }

    /** Runs a tool in a {@link NamedWorld}. */
    private ToolRun run(String tool, String... words) throws Exception {
        Path settings = Files.writeString(
                temp.resolve("resolv.conf"),
                "nameserver 127.0.0.1\nsearch ns.svc.cluster.local svc.cluster.local cluster.local\noptions ndots:5\n");
        List<String> line = new ArrayList<>(List.of(
                "unshare",
                "-rnm",
                "sh",
                "-c",
                "ip link set lo up && mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"",
                settings.toString(),
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-cp",
                "target/test-classes",
                NamedWorld.class.getName(),
                tool));
        line.addAll(List.of(words));
        line.add("--command-timeout=2s");
        return ToolRun.of(line);
    }

    private static List<String> tools() {
        return List.of(Needs.etcd37().ctl(), Repository.launcher("etcdctl"));
    }

    @Test
    void aShortNameIsLookedForInTheDomainsOfTheSearchList() throws Exception {
        for (String tool : tools()) {
            assertThat(run(tool, "get", "a", "--discovery-srv=etcd").stdout())
                    .as(tool)
                    .isEqualTo(PLAIN);
        }
    }

    @Test
    void whereOnlySecuredMembersAreWantedNothingIsWrittenInPlainText() throws Exception {
        for (String tool : tools()) {
            ToolRun run = run(tool, "get", "a", "--discovery-srv=etcd", "--insecure-discovery=false");

            assertThat(run.exit()).as(tool).isEqualTo(1);
            assertThat(run.stdout()).as(tool).isEqualTo(SECURED);
            assertThat(run.stderr())
                    .as(tool)
                    .startsWith("ignoring discovered insecure endpoint \"http://m0.etcd.ns.svc.cluster.local.:2379\"\n")
                    .endsWith("\nError: context deadline exceeded\n");
        }
    }

    @Test
    void theHealthOfEndpointsIsAskedOfTheFlagsOnesButTheDomainMustBeKnown() throws Exception {
        for (String tool : tools()) {
            ToolRun known = run(tool, "endpoint", "health", "--discovery-srv=etcd", "--insecure-discovery=false");
            assertThat(known.stdout()).as(tool).isEqualTo(SECURED);
            assertThat(known.stderr())
                    .as(tool)
                    .startsWith("ignoring discovered insecure endpoint")
                    .contains("\n127.0.0.1:2379 is unhealthy: ");

            ToolRun unknown = run(tool, "endpoint", "health", "--discovery-srv=other.");
            assertThat(unknown.stdout()).as(tool).isEqualTo("first bytes []\n");
            assertThat(unknown.stderr())
                    .as(tool)
                    .isEqualTo("Error: dns lookup errors: "
                            + "lookup _etcd-client-ssl._tcp.other. on 127.0.0.1:53: no such host and "
                            + "lookup _etcd-client._tcp.other. on 127.0.0.1:53: no such host\n");
        }
    }
}

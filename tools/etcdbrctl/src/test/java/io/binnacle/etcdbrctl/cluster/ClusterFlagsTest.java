package io.binnacle.etcdbrctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Code;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.cluster.ClusterFlags;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ClusterFlagsTest {
    private static ClusterConnection read(String line) throws CommandFailure {
        return ClusterFlags.read(Invocations.of(ClusterFlags.flags(), Map.of(), line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({
        "--user=root:a:b, root, a:b",
        "--user=a:b --password=c, a:b, c",
        "--user=root --etcd-password=c, root, c",
        "--etcd-username=root --etcd-password=c, root, c"
    })
    void aLoginMayBeSpelledAsForEtcdctl(String line, String user, String password) throws Exception {
        assertThat(read(line).config().credentials()).isEqualTo(new Credentials("", user, password));
    }

    @Test
    void onlyALimitThatIsGivenHoldsAtEverySize() throws CommandFailure {
        assertThat(read("--etcd-snapshot-timeout=15m").snapshotLimit().fixed()).isTrue();
        assertThat(read("--etcd-snapshot-timeout=15m").defragLimit().fixed()).isFalse();
        assertThat(read("--etcd-defrag-timeout=8m").snapshotLimit().fixed()).isFalse();
        assertThat(read("--etcd-defrag-timeout=8m").defragLimit().fixed()).isTrue();
    }

    @Test
    void twoDifferentUsersAreRefused() {
        assertThatThrownBy(() -> read("--user=a:p --etcd-username=b")).hasMessageContaining("differ");
    }

    @Test
    void aFailedConnectionIsExplainedWithoutItsWrapping() throws CommandFailure {
        var failure = new RpcFailure(
                Code.DEADLINE_EXCEEDED,
                "latest balancer error: connection error: desc = \"transport: Error while dialing: dial tcp:"
                        + " refused\"");
        assertThat(read("--endpoints=http://a:1").explain(failure)).startsWith("etcd at http://a:1: dial tcp: refused");
    }
}

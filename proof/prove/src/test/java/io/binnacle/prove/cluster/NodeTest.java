package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ServerSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code twins} relies on to tell a lost write from a stranger at a member's port. */
final class NodeTest {
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    @Test
    void anAnswerOfAnyKindFromAnotherClusterIsNoticed(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp, List.of());
        List<Consumer<EtcdClient>> calls = List.of(
                client -> client.awaitPut("k", "v"),
                EtcdClient::awaitHeader,
                client -> client.members().orThrow(),
                client -> client.call(Kv.delete("k")).orThrow(),
                client -> client.awaitWatch(Kv.watch("k")));
        try (Node member = Node.embedded(setup)) {
            long id = member.client().awaitHeader().getClusterId();
            for (Consumer<EtcdClient> call : calls) {
                try (Node node = new Node("m", setup.host(), setup, WAIT_MAX)) {
                    node.expectCluster(id);
                    call.accept(node.client());
                    assertThat(node.stranger()).isEmpty();

                    node.expectCluster(7);
                    try (EtcdClient own = node.connect(WAIT_MAX)) {
                        call.accept(calls.indexOf(call) % 2 == 0 ? node.client() : own);
                    }
                    assertThat(node.stranger()).isEqualTo("m has answered as cluster %x, not 7", id);
                }
            }
        }
    }

    @Test
    void aPutIsLostIfItsKeyIsAbsentOrOlder(@TempDir Path temp) throws Exception {
        try (Node member = Node.embedded(ServerSetup.recorded(temp, List.of()))) {
            EtcdClient client = member.client();
            Acknowledged writes = new Acknowledged("/");
            client.awaitPut("/older", "");
            PutResponse response = client.awaitPut("/kept", "");
            for (String key : List.of("/absent", "/kept", "/older")) writes.add(key, response);

            assertThat(writes.lost(client)).containsExactly("/absent at 3", "/older at 3");
        }
    }
}

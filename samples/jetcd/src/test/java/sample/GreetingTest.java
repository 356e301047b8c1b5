package sample;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.embedded.EtcdCluster;
import io.binnacle.junit.WithEtcd;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Test;

@WithEtcd
class GreetingTest {

    @Test
    void aKeyIsStored(EtcdCluster etcd) throws Exception {
        ByteSequence key = ByteSequence.from("greeting", UTF_8);
        try (Client client = Client.builder().endpoints(etcd.clientEndpoints()).build()) {
            client.getKVClient().put(key, ByteSequence.from("hello", UTF_8)).get();
            assertEquals(1, client.getKVClient().get(key).get().getCount());
        }
    }
}

package sample;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.embedded.EtcdCluster;
import io.binnacle.junit.WithEtcd;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three members, emptied and healed before each test. The long timeout keeps a busy machine from causing elections. */
@WithEtcd(
        nodes = 3,
        additionalArgs = {"--election-timeout=30000", "--initial-election-tick-advance=false"})
@Timeout(300)
class ClusterTest {

    private static final ByteSequence KEY = ByteSequence.from("greeting", UTF_8);
    private static final ByteSequence VALUE = ByteSequence.from("hello", UTF_8);

    private Client client;
    private KV kv;

    @BeforeEach
    void connectToTheLeader(EtcdCluster etcd) throws Exception {
        etcd.members().get(0).makeLeader();
        client = Client.builder().endpoints(etcd.leader().clientEndpoint()).build();
        kv = client.getKVClient();
        assertEquals(0, kv.get(KEY).get().getCount());
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void writesGoOnWithoutOneMember(EtcdCluster etcd) throws Exception {
        etcd.members().get(2).kill();

        kv.put(KEY, VALUE).get();

        assertEquals(VALUE, kv.get(KEY).get().getKvs().get(0).getValue());
    }

    @Test
    void aLeaseOfAnHourExpiresWithoutTheWait(EtcdCluster etcd) throws Exception {
        long lease = client.getLeaseClient().grant(3600).get().getID();
        long revision = kv.put(
                        KEY, VALUE, PutOption.builder().withLeaseId(lease).build())
                .get()
                .getHeader()
                .getRevision();
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        WatchOption afterPut = WatchOption.builder().withRevision(revision + 1).build();
        client.getWatchClient().watch(KEY, afterPut, response -> events.addAll(response.getEvents()));

        etcd.leader().jumpClock(Duration.ofHours(2));

        assertEquals(WatchEvent.EventType.DELETE, events.take().getEventType());
    }
}

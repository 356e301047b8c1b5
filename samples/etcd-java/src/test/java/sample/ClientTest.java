package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import com.ibm.etcd.client.EtcdClient;
import com.ibm.etcd.client.KvStoreClient;
import io.binnacle.embedded.EtcdCluster;
import io.binnacle.junit.WithEtcd;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** IBM's client brings SLF4J 1.7, and Binnacle leaves it at that. */
@WithEtcd(shared = true)
@Timeout(300)
class ClientTest {

    @Test
    void aKeyIsStored(EtcdCluster etcd) throws Exception {
        URI endpoint = etcd.clientEndpoints().get(0);
        ByteString key = ByteString.copyFromUtf8("greeting");
        try (KvStoreClient client = EtcdClient.forEndpoint(endpoint.getHost(), endpoint.getPort())
                .withPlainText()
                .build()) {
            client.getKvClient()
                    .put(key, ByteString.copyFromUtf8("hello"))
                    .timeout(60_000)
                    .sync();

            assertEquals(
                    "hello",
                    client.getKvClient()
                            .get(key)
                            .timeout(60_000)
                            .sync()
                            .getKvs(0)
                            .getValue()
                            .toStringUtf8());
        }
    }

    @Test
    void membersWriteToThisProjectsLogWithTheirDetails() {
        Logger log = (Logger) LoggerFactory.getLogger("io.binnacle.embedded");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);

        EtcdCluster.builder().withDebug(true).start().close();

        log.detachAppender(lines);
        assertTrue(lines.list.stream().anyMatch(line -> line.getMessage().contains(" local-member-id=")));
    }
}

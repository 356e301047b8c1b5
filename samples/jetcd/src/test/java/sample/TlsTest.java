package sample;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.junit.EtcdClusterExtension;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One member with TLS and a data directory, set up with the builder that jetcd's users know. */
@Timeout(300)
class TlsTest {

    private static final ByteSequence KEY = ByteSequence.from("greeting", UTF_8);
    private static final ByteSequence VALUE = ByteSequence.from("hello", UTF_8);

    @RegisterExtension
    static final EtcdClusterExtension etcd = EtcdClusterExtension.builder()
            .withNodes(1)
            .withSsl(true)
            .withCluster(cluster -> cluster.withDataDirectory(Path.of("target/data")))
            .withResetBeforeEach(true)
            .build();

    @Test
    void aKeySurvivesARestart() throws Exception {
        try (Client client = connect()) {
            client.getKVClient().put(KEY, VALUE).get();
        }

        etcd.restart(0, TimeUnit.SECONDS);

        try (Client client = connect()) {
            assertEquals(
                    VALUE, client.getKVClient().get(KEY).get().getKvs().get(0).getValue());
        }
    }

    private static Client connect() throws SSLException {
        return Client.builder()
                .endpoints(etcd.clientEndpoints())
                .authority("localhost")
                .sslContext(tls -> tls.trustManager(etcd.cluster().certificate().toFile()))
                .build();
    }
}

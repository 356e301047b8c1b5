package sample;

import io.binnacle.junit.EtcdClusterExtension;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Spring keeps the context and its client for the whole run, so the cluster is shared too. */
@SpringBootTest
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class WithApplication {

    @RegisterExtension
    static final EtcdClusterExtension etcd = EtcdClusterExtension.builder()
            .withShared(true)
            .withResetBeforeEach(true)
            .build();

    @DynamicPropertySource
    static void endpoints(DynamicPropertyRegistry properties) {
        properties.add("etcd.endpoints", () -> etcd.clientEndpoints().get(0).toString());
    }
}

package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.binnacle.embedded.EtcdCluster;
import io.binnacle.junit.EtcdClusterExtension;
import java.util.Optional;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@DirtiesContext // the cluster ends with this class, so Spring must not keep its client
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SettingsTest {

    @RegisterExtension
    static final EtcdClusterExtension etcd =
            EtcdClusterExtension.builder().withResetBeforeEach(true).build();

    @DynamicPropertySource
    static void endpoints(DynamicPropertyRegistry properties) {
        properties.add("etcd.endpoints", () -> etcd.clientEndpoints().getFirst().toString());
    }

    @RepeatedTest(2)
    void aSettingIsAbsentUntilItIsSet(@Autowired Settings settings) {
        assertEquals(Optional.empty(), settings.get("colour"));

        settings.set("colour", "green");

        assertEquals(Optional.of("green"), settings.get("colour"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void membersWriteToTheApplicationsLogOnlyWhenAsked(CapturedOutput output) {
        EtcdCluster.builder().start().close();
        assertFalse(output.getAll().contains("ready to serve client requests"));

        EtcdCluster.builder().withDebug(true).start().close();
        assertTrue(output.getAll().contains("ready to serve client requests"));
    }
}

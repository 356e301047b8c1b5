package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.binnacle.embedded.EtcdCluster;
import java.util.Optional;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class SettingsTest extends WithApplication {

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

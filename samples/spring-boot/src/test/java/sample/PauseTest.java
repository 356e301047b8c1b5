package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.binnacle.embedded.EtcdMember;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A second class, with the same context and cluster. */
class PauseTest extends WithApplication {

    @Test
    void aWriteWaitsForAPausedMember(@Autowired Settings settings) throws Exception {
        EtcdMember member = etcd.cluster().leader();
        member.pause();
        CompletableFuture<Void> write = CompletableFuture.runAsync(() -> settings.set("colour", "red"));
        assertThrows(TimeoutException.class, () -> write.get(100, TimeUnit.MILLISECONDS));

        member.resume();

        write.get();
        assertEquals(Optional.of("red"), settings.get("colour"));
    }
}

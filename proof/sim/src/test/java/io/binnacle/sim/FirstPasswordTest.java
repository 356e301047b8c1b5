package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.sim.world.Host;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstPasswordTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noFounderServesWithoutItWheneverThePowerFails(int founders) {
        for (long millis = 0; millis < 1500; millis += 60) {
            Script script = Script.strict(Seed.value() + millis);
            for (int made = 0; made < founders; made++) script.newHost().rootPassword = "secret";
            script.startAll();
            script.run(millis * Script.MILLI);
            for (Host host : script.hosts) host.kill(true);
            script.startAll();
            script.until("all serve", () -> {
                List<Host> ready = script.hosts.stream().filter(Host::votes).toList();
                assertThat(ready).allMatch(host -> script.published(host).auth().enabled());
                return ready.size() == founders;
            });
        }
    }

    @Test
    void aClusterThatHasServedWithoutItStaysOpen() {
        Script script = new Script(Seed.value(), 3, 10_000);
        for (Host host : script.hosts) {
            host.kill(true);
            host.rootPassword = "secret";
        }
        script.startAll();
        script.run(10 * SECOND);
        script.api.addMember(script.leader(), 4, false);
        script.newHost().rootPassword = "secret";
        script.start(script.host(4), Script.naming(script.hosts), true);
        script.converged();
        assertThat(script.published(script.host(4)).auth().users()).isEmpty();
    }
}

package io.binnacle.client.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a child JVM, since cache settings are global and read once. */
class NameCacheTest {
    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws IOException {
            if (Boolean.parseBoolean(arguments[0])) {
                NameCache.disableWhenNeeded();
            } else {
                NameCache.disable();
            }
            var unused = NameCache.lookUp("127.0.0.1"); // must not make the JVM read its settings
            for (String hosts : List.of("", "127.0.0.2 member.test", "127.0.0.3 member.test")) {
                Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), hosts);
                try {
                    System.out.println(NameCache.lookUp("member.test")[0].getHostAddress());
                } catch (UnknownHostException unknown) {
                    System.out.println("unknown");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherFailuresNorAddressesAreRemembered(boolean postponed, @TempDir Path folder) throws IOException {
        Process child = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        String.valueOf(postponed))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        assertThat(child.inputReader().lines()).containsExactly("unknown", "127.0.0.2", "127.0.0.3");
    }
}

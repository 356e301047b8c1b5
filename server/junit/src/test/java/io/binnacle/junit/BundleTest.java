package io.binnacle.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.EtcdCluster;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the jar of binnacle-embedded, which this module gets just as a user does. */
@Timeout(300)
class BundleTest {

    private static Path home(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Test
    void theBundleHoldsNothingThatCanClashWithAUsersClassPath() throws Exception {
        try (ZipFile jar = new ZipFile(home(EtcdCluster.class).toFile())) {
            assertThat(jar.stream()
                            .filter(entry -> !entry.isDirectory())
                            .map(ZipEntry::getName)
                            .filter(name -> !name.matches(
                                    "(?i)io/binnacle/embedded/.*|META-INF/(MANIFEST|LICENSE|NOTICE|maven/).*")))
                    .isEmpty();
        }
        assertThat(getClass().getResource("/ch/qos/logback/classic/Logger.class"))
                .isNull();
        assertThat(getClass().getResource("/org/slf4j/Logger.class")).isNull();
        assertThat(getClass().getResource("/io/netty/buffer/ByteBuf.class")).isNull();
    }

    /** Must end by itself, so it also shows that no thread is left. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            Set<String> properties = System.getProperties().stringPropertyNames();
            try (EtcdCluster etcd = EtcdCluster.builder().start()) {
                etcd.leader().kill();
                etcd.reset();
            }
            for (String name : System.getProperties().stringPropertyNames()) {
                if (!properties.contains(name) && !name.equals("user.timezone")) System.out.println(name);
            }
        }
    }

    @Test
    void aJvmWithoutFlagsPrintsNothingGainsNoPropertyAndWritesNoFile(@TempDir Path directory) throws Exception {
        String classPath = home(Program.class) + ":" + home(EtcdCluster.class);
        Path output = directory.resolve("output");
        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java", "-cp", classPath, Program.class.getName());
        java.environment().clear();
        Process process = java.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int code = process.waitFor();
            assertThat(output).content().isEmpty();
            assertThat(code).isZero();
            assertThat(directory.toFile().list()).containsExactly("output");
        } finally {
            process.destroyForcibly();
        }
    }
}

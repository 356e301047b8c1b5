package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Skip;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests password entry on a terminal provided by util-linux's {@code script}. */
class PasswordPromptTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script");

    private static String until(InputStream in, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = in.read();
            if (next < 0) break;
            text.append((char) next);
        }
        return text.toString();
    }

    @Test
    void whatIsTypedIsNotShownWhereverErrorsGo(@TempDir Path folder) throws Exception {
        if (!Files.isExecutable(SCRIPT)) throw Skip.absent("the program script, of util-linux");
        String tool = Path.of(System.getProperty("java.home"), "bin/java") + " -XX:TieredStopAtLevel=1 -cp '"
                + System.getProperty("java.class.path")
                + "' io.binnacle.etcdctl.Etcdctl --endpoints=127.0.0.1:1 --dial-timeout=1ms --user=root get x 2>'"
                + folder.resolve("errors") + "'; stty -a";
        Process process = new ProcessBuilder(SCRIPT.toString(), "-qec", tool, "/dev/null")
                .redirectErrorStream(true)
                .start();
        try (InputStream out = process.getInputStream();
                OutputStream in = process.getOutputStream()) {
            assertThat(until(out, "Password: ")).endsWith("Password: ");
            in.write("hidden\n".getBytes(StandardCharsets.US_ASCII));
            in.flush();

            String rest = until(out, "noflsh"); // a terminal setting listed after echo

            assertThat(rest).doesNotContain("hidden").contains(" echo ");
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }
}

package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.command.Console;
import io.binnacle.command.Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("slow")
final class AuditCommandTest {
    private static final String ANSWER = """
        2030-01-01T00:00:01Z  revision 7  deleted by u
        No gaps in entries 9 to 9, from 2030-01-01T00:00:01Z to 2030-01-01T00:00:01Z.
        Changes before 2030-01-01T00:00:02Z may be missing.
        These files know up to 2030-01-01T00:00:09Z. Later changes may be missing.
        """;

    @TempDir
    private Path directory;

    @BeforeEach
    void writeALog() throws IOException {
        Files.createDirectory(directory.resolve("logs"));
        Files.writeString(directory.resolve("log"), """
            {"time":"2030-01-01T00:00:01.120Z","index":9,"op":"delete","key":"/a","revision":7,"user":"u","run":"1"}
            {"time":"2030-01-01T00:00:10.000Z","index":9,"after":9,"op":"mark","known":"2030-01-01T00:00:09.500Z","run":"1"}
            """);
    }

    private void shell(String script) throws Exception {
        Process shell = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(said).isZero();
    }

    private Run audit(String file, InputStream in) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = Main.run(
                List.of("audit", "/a", file),
                new Console(Map.of(), directory, in, new Output(out), new Output(err), false));
        return new Run(exit, out.toString(UTF_8), err.toString(UTF_8));
    }

    private Run audit(String file) {
        return audit(file, InputStream.nullInputStream());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cat log",
                "split -l1 --filter=gzip log",
                "split -l1 --filter=bzip2 log",
                "split -l1 --filter=xz log",
                "split -l1 --filter=zstd log",
                "gzip log; tar cJ log.gz",
                "zip -q - log",
                "head -c 9000 /dev/zero; cat log"
            })
    void aFileAndStandardInputAreReadAfter(String script) throws Exception {
        shell("(" + script + ") >logs/x");

        assertThat(audit("logs")).isEqualTo(new Run(0, ANSWER, ""));
        try (InputStream in = Files.newInputStream(directory.resolve("logs/x"))) {
            assertThat(audit("-", in)).isEqualTo(new Run(0, ANSWER, ""));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
        echo hello >logs/x                        ! 0 ! x: it holds no line of an audit log
        iconv -t UTF-16 log >logs/x               ! 0 ! x: it holds no line of an audit log in UTF-8
        sed 's/$/,/' log >logs/x                  ! 0 ! x: it holds no line of an audit log
        touch a; tar cf logs/x log a              ! 0 ! x/a: it holds no line of an audit log
        mkdir logs/x                              ! 0 ! x: it is a directory
        mkfifo logs/x                             ! 0 ! x: it is no regular file
        ln -s gone logs/x                         ! 2 ! x: no such file
        xz <log | head -c 90 >logs/x              ! 2 ! x: it is cut short
        (gzip <log; cat log) >logs/x              ! 2 ! x: Unexpected data after
        echo age-encryption.org/v1 >logs/x        ! 2 ! x: it is encrypted with age
        """)
    void aSkippedFileIsNamedAfter(String script, int exit, String reason) throws Exception {
        shell("cp log logs; " + script);

        Run run = audit("logs");

        assertThat(run.err()).contains(reason).hasLineCount(1);
        assertThat(run.out()).isEqualTo(ANSWER);
        assertThat(run.exit()).isEqualTo(exit);
    }

    @Test
    void withoutAMarkNoTimeIsClaimed() throws Exception {
        shell("head -1 log >logs/x");

        assertThat(audit("logs").ok())
                .endsWith("do not say up to when they know. Changes after entry 9 may be missing.\n");
    }

    @Test
    void aMissingFileOrNoRecordAtAllIsAnError() {
        assertThat(audit("gone").failure()).contains("gone: no such file");
        assertThat(audit("-").failure()).contains("Skipped standard input", "these files hold no line");
    }
}

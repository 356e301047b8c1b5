package io.binnacle.etcd.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.ThreadDeaths;
import io.binnacle.etcd.flags.ConfigError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Log lines follow the configured outputs, format and minimum level. */
class LogsTest {

    private static final Logger LOG = LoggerFactory.getLogger(LogsTest.class);
    private static final Journal NO_JOURNAL = new Journal("none", new ArrayList<>());

    /** A journal that records the datagrams it receives. */
    private record Journal(String absence, List<String> sent) implements Logs.Journal {
        @Override
        public void send(byte[] datagram) {
            sent.add(new String(datagram, StandardCharsets.ISO_8859_1));
        }
    }

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path directory;

    @AfterEach
    void asBefore() throws ConfigError {
        Logs.setUp(LogSettings.BUILT_IN, NO_JOURNAL);
    }

    private Path setUp(String level, boolean console) throws ConfigError {
        Path file = directory.resolve("a.log");
        Logs.setUp(new LogSettings(level, List.of(file.toString()), console, null), NO_JOURNAL);
        return file;
    }

    private static List<String> lines(Path file) throws IOException {
        Logs.flush();
        return Files.readAllLines(file);
    }

    @Test
    void aConsoleLineIsPartedByTabsAndItsFieldsAreSpaced() throws Exception {
        Path file = setUp("info", true);

        LOG.atInfo()
                .addKeyValue("args", List.of("etcd", "--x"))
                .addKeyValue("n", 1)
                .log("Running: ");
        LOG.info("bare");
        LoggerFactory.getLogger("raft").info("x became leader");

        List<String> lines = lines(file);
        assertThat(lines.get(0))
                .matches("\\d{4}-\\S+\tinfo\tlog/LogsTest\\.java:\\d+\tRunning: \t\\{\"args\": \\[\"etcd\", \"--x\"],"
                        + " \"n\": 1}");
        assertThat(lines.get(1)).matches("\\S+\tinfo\tlog/LogsTest\\.java:\\d+\tbare");
        assertThat(lines.get(2)).matches("\\S+\tinfo\traft\tlog/LogsTest\\.java:\\d+\tx became leader");
    }

    @Test
    void anErrorCarriesItsStackInBothShapes() throws Exception {
        Path file = setUp("info", false);
        LOG.atError().addKeyValue("error", "why").log("bad");
        assertThat(lines(file))
                .singleElement()
                .asString()
                .contains("\"error\":\"why\",\"stacktrace\":\"io.binnacle.etcd.log.LogsTest.");

        LOG.warn("only a warning");
        assertThat(lines(file).getLast()).doesNotContain("stacktrace");
    }

    @Test
    void theLevelsAboveErrorPassOnlyTheEndOfTheProcess() throws Exception {
        Path file = setUp("FATAL", false);

        LOG.error("an error");
        LOG.atError().addMarker(Markers.PANIC).log("a panic");
        LOG.atError().addMarker(Markers.FATAL).log("the end");

        assertThat(lines(file))
                .singleElement()
                .asString()
                .startsWith("{\"level\":\"fatal\"")
                .contains("the end");
    }

    @Test
    void aWarningIsAWarnInAnyCase() throws Exception {
        for (String level : new String[] {"warning", "WARNING", "Warn"}) {
            Path file = setUp(level, false);
            LOG.info("not shown");
            LOG.warn("shown at {}", level);
            assertThat(lines(file).getLast()).contains("shown at " + level);
        }
        assertThat(lines(directory.resolve("a.log"))).hasSize(3);
    }

    @Test
    void aFileGoesOnWhenTheDiskHasRoomAgain() throws Exception {
        List<LogSettings> both =
                List.of(file("plain.log", null), file("rotated.log", new LogRotation(1 << 20, 0, 0, false, false)));
        for (LogSettings settings : both) {
            Path file = Path.of(settings.outputs().getFirst());
            Files.createSymbolicLink(file, Path.of("/dev/full"));
            Logs.setUp(settings, NO_JOURNAL);
            for (int i = 0; i < 3; i++) LOG.info("lost");
            Logs.flush();

            Files.delete(file);
            Files.createSymbolicLink(file, Files.createTempFile(directory, "room", ""));
            LOG.info("hello");

            assertThat(lines(file))
                    .satisfiesExactly(
                            missing -> assertThat(missing)
                                    .startsWith("{\"level\":\"warn\"")
                                    .endsWith("\"msg\":\"log lines were dropped\",\"lines\":3}"),
                            next -> assertThat(next).contains("\"msg\":\"hello\""));
        }
    }

    private LogSettings file(String name, @Nullable LogRotation rotation) {
        return new LogSettings("info", List.of(directory.resolve(name).toString()), false, rotation);
    }

    @Test
    void anUnknownLevelIsAPanicInEtcd() {
        assertThatThrownBy(() -> setUp("foo", false))
                .isInstanceOfSatisfying(
                        ConfigError.class, error -> assertThat(error.kind()).isEqualTo(ConfigError.Kind.PANIC))
                .hasMessage("unrecognized level: \"foo\"");
    }

    @Test
    void nothingIsWrittenWhereNowhereIsAmongTheOutputs() throws Exception {
        Path file = directory.resolve("a.log");
        Logs.setUp(new LogSettings("info", List.of("/dev/null", file.toString()), false, null), NO_JOURNAL);

        LOG.info("x");

        assertThat(file).doesNotExist();
    }

    @Test
    void ofOneMessageInOneSecondTheFirstHundredPassAndThenEveryHundredth() throws Exception {
        Path file = setUp("info", false);

        long before = System.currentTimeMillis() / 1_000;
        for (int i = 0; i < 1_000; i++) LOG.atInfo().addKeyValue("i", i).log("again");
        long seconds = System.currentTimeMillis() / 1_000 - before + 1;

        long passed = lines(file).size();
        if (seconds == 1) {
            assertThat(passed).isEqualTo(109);
        } else {
            assertThat(passed).isBetween(109L, 100L * seconds + 10);
        }
    }

    @Test
    void aFileIsSetAsideBeforeItGrowsBeyondItsLimit() throws Exception {
        Path file = directory.resolve("etcd.log");
        LogRotation rotation = new LogRotation(100, 0, 0, false, false);
        try (RotatingFile rotating = RotatingFile.open(file, rotation)) {
            rotating.write(new byte[60]);
            rotating.write(new byte[60]);
        }

        assertThat(file).hasSize(60);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Stream<Path> all = Files.list(directory)) {
            assertThat(all.map(path -> path.getFileName().toString()).filter(name -> !name.equals("etcd.log")))
                    .singleElement()
                    .asString()
                    .matches("etcd-\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d\\.\\d{3}\\.log");
        }
    }

    @Test
    void aFileThatCannotBeRenamedKeepsEveryLineAndIsTriedAgain() throws Exception {
        Path file = directory.resolve("e".repeat(250) + ".log"); // with a timestamp, the name is too long even for root
        try (RotatingFile rotating = RotatingFile.open(file, new LogRotation(100, 0, 0, false, false))) {
            for (int line = 0; line < 3; line++) rotating.write(new byte[60]);
            assertThat(file).hasSize(180);

            Path moved = Files.move(file, directory.resolve("moved"));
            rotating.write(new byte[60]);

            assertThat(moved).hasSize(180);
            assertThat(file).hasSize(60);
        }
    }

    @Test
    void anOldFileThatCannotBeRemovedIsReported() throws Exception {
        Files.createDirectories(directory.resolve("etcd-2020-01-01T00-00-00.000.log/occupied"));
        try (ThreadDeaths deaths = new ThreadDeaths("log-rotation");
                RotatingFile rotating =
                        RotatingFile.open(directory.resolve("etcd.log"), new LogRotation(100, 0, 1, false, false))) {
            rotating.write(new byte[60]);
            rotating.write(new byte[60]);

            assertThat(deaths.reported()).hasCauseInstanceOf(DirectoryNotEmptyException.class);
        }
    }

    @Test
    void oldFilesBeyondTheNumberAreRemovedAndTheOthersCompressed() throws Exception {
        Path file = directory.resolve("etcd.log");
        for (int day = 1; day <= 3; day++) {
            Files.writeString(directory.resolve("etcd-2020-01-0" + day + "T00-00-00.000.log"), "x");
        }
        Files.writeString(directory.resolve("etcd-notes.log"), "of somebody else");
        LogRotation rotation = new LogRotation(10, 0, 2, false, true);
        try (RotatingFile rotating = RotatingFile.open(file, rotation)) {
            rotating.write(new byte[8]);
            rotating.write(new byte[8]);
            rotating.awaitTidied();
        }

        try (Stream<Path> all = Files.list(directory)) {
            List<String> names =
                    all.map(path -> path.getFileName().toString()).sorted().toList();
            assertThat(names).hasSize(4).contains("etcd.log", "etcd-notes.log", "etcd-2020-01-03T00-00-00.000.log.gz");
        }
    }

    @Test
    void theJournalTakesEachLineWithPriorityAndPackage() throws Exception {
        Journal journal = new Journal("", new ArrayList<>());
        for (boolean console : new boolean[] {false, true}) {
            Logs.setUp(new LogSettings("info", List.of(LogSettings.JOURNAL), console, null), journal);
            LOG.atWarn().addKeyValue("a", 1).log("hello");
        }
        Logs.flush();
        assertThatThrownBy(() ->
                        Logs.setUp(new LogSettings("info", List.of(LogSettings.JOURNAL), false, null), NO_JOURNAL))
                .hasMessage("can't find journal (none)");

        assertThat(journal.sent())
                .hasSize(2)
                .allSatisfy(datagram -> assertThat(datagram)
                        .startsWith("PRIORITY=4\nMESSAGE\n")
                        .contains("hello")
                        .endsWith("\nPACKAGE=log\nSYSLOG_IDENTIFIER=etcd\n"));
        String first = journal.sent().getFirst();
        int line = first.indexOf("{\"level\"");
        assertThat((int) first.charAt(line - 8))
                .as("the line's length, lowest byte first")
                .isEqualTo(first.indexOf("\nPACKAGE") - line & 0xff);
    }

    @Test
    void rotationIsReadAsByEtcd() throws Exception {
        assertThat(LogRotation.of(LogRotation.DEFAULT_JSON)).isEqualTo(new LogRotation(100L << 20, 0, 0, false, false));
        assertThat(LogRotation.of("{\"MaxSize\": 1, \"maxbackups\": 3, \"x\": 1, \"compress\": true}"))
                .isEqualTo(new LogRotation(1L << 20, 0, 3, false, true));
        assertThatThrownBy(() -> LogRotation.of("{"))
                .hasMessage("improperly formatted log rotation config: unexpected end of JSON input");
    }
}

package io.binnacle.etcdbrctl.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.archive.Archive;
import io.binnacle.archive.History;
import io.binnacle.archive.TimelineStart;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import io.binnacle.command.Console;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.objects.FolderStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands, run in process on folders. */
@Tag("slow")
class InspectTest {
    private record Outcome(int exit, String out, String err) {
        JsonNode json() throws IOException {
            return new ObjectMapper().readTree(out);
        }
    }

    @TempDir
    Path home;

    private History history;
    private Archive archive;
    private Item last;

    @BeforeEach
    void backUp() throws IOException {
        history = new History(home);
        archive = history.open(new FolderStore(home.resolve("a")));
        archive.beginTimeline(
                History.inTrunk(archive, 1, "first\u001b[2J"), history.file(1, 1, false), Observation.NONE);
        history.delta(archive, 2, 3);
        history.base(archive, 3);
        last = history.delta(archive, 4, 5);
    }

    private Outcome run(int exit, String line, String... more) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> words =
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toList();
        Outcome outcome = new Outcome(
                Etcdbrctl.run(words, Console.detached(Map.of("PATH", System.getenv("PATH")), home, out, err)),
                out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8));
        assertThat(outcome.exit).as("%s", outcome).isEqualTo(exit);
        return outcome;
    }

    private List<String> unmet(String flags) throws IOException {
        return run(1, "status -o json " + flags)
                .json()
                .get("conditions")
                .valueStream()
                .filter(one -> !one.get("status").asBoolean())
                .map(one -> one.get("type").asText())
                .toList();
    }

    @Test
    void listAndShowDescribeTheBackups() throws IOException {
        assertThat(run(0, "list --store-folder a").out)
                .contains("restorable: 1-5", "first\\x1b")
                .doesNotContain("Incr");
        JsonNode list = run(0, "list --store-folder a --deltas -o json").json();
        assertThat(list.get("objects")).hasSize(4);
        assertThat(list.at("/timelines/0/restorable/0/lastRevision").asLong()).isEqualTo(5);
        assertThat(run(0, "show --store-folder a 4").out)
                .contains(last.path(), Check.present(last.sha256()).toString());
        assertThat(run(0, "show --store-folder a -o json " + last.name().file())
                        .json()
                        .get("changes")
                        .asInt())
                .isEqualTo(2);
        assertThat(run(0, "show --store-folder a latest --changes").out)
                .contains("PUT \"/secret/5\"")
                .hasLineCount(2);
        assertThat(run(1, "show --store-folder a 6").err).contains("see list --deltas");
    }

    @Test
    void statusFailsWhenBackupsAreAbsentStaleUnverifiedOrBroken() throws IOException {
        assertThat(unmet("--store-folder none")).containsExactly("StoreReachable");
        Files.createDirectory(home.resolve("none"));
        assertThat(unmet("--store-folder none")).containsExactly("BackupFresh");
        assertThat(unmet("--store-folder a")).containsExactly("BackupFresh", "LastVerified");
        history.now = Instant.now();
        archive.idle(1, 0, 5, Observation.NONE);
        archive.verified(History.latest(archive), "");
        run(0, "status --store-folder a --max-age 24h");
        Files.delete(home.resolve("a/" + last.path()));
        assertThat(unmet("--store-folder a --max-age 24h")).containsExactly("ChainComplete", "NothingMissing");
    }

    @Test
    void statusFailsOnATimeInTheFutureUntilTheWriterIsHeardAgain() throws IOException {
        history.now = Instant.now();
        archive.verified(History.latest(archive), "");
        history.now = history.now.plus(Duration.ofHours(2));
        archive.idle(1, 0, 5, Observation.NONE);
        assertThat(run(1, "status --store-folder a").out).contains("in the future; set the clock");
        history.now = Instant.now();
        archive.idle(1, 0, 5, Observation.NONE);
        run(0, "status --store-folder a");
    }

    @Test
    void everyCommandFailsOnABrokenChainAndPassesOnceAVerifiedBaseFollows() throws IOException {
        Files.delete(home.resolve("a/" + last.path()));
        List<String> commands = List.of(
                "status --max-age 0 --max-verification-age 0 --store-folder a",
                "list --store-folder a",
                "prune --store-folder a",
                "verify --level records --store-folder a",
                "copy --source-store-folder a --store-folder b");
        for (String command : commands) assertThat(run(1, command).toString()).contains("snapshot --once --full");
        history.base(archive, 5);
        archive.verified(History.latest(archive), "");
        for (String command : commands) run(0, command);
    }

    @Test
    void verifyDoesNotLetTheSecondaryStoreCoverForTheFirst() throws IOException {
        run(0, "copy --source-store-folder a --store-folder b");
        Files.write(home.resolve("a/" + last.path()), new byte[(int) last.storedBytes()]);
        assertThat(run(1, "verify --level hashes --store-folder a --secondary-store-folder b").err)
                .contains(last.path());
        assertThat(unmet("--store-folder a --max-age 0")).containsExactly("LastVerified");
        run(1, "verify --level records --store-folder a");
    }

    @Test
    void aStrangerFailsStatusUntilItIsAccepted() throws IOException {
        archive.beginTimeline(
                History.inTrunk(archive, 2, "the store has none"), history.file(2, 3, false), Observation.NONE);
        String flags = "--store-folder a --max-age 0 --max-verification-age 0";
        assertThat(unmet(flags)).containsExactly("SameCluster");
        assertThat(run(1, "accept --store-folder a --timeline 1").err).contains("accept either timeline 2");
        run(0, "accept --store-folder a --timeline 2");
        run(0, "status " + flags);
        assertThat(run(0, "list --store-folder a").out)
                .contains("by revision only: 1-2")
                .doesNotContain("has none");
        assertThat(run(1, "list --store-folder mistyped").err).contains("mistyped");
    }

    @Test
    void pruneShortensRetentionOnlyWhenToldTo() throws IOException {
        archive.verified(History.latest(archive), "");
        run(0, "prune --store-folder a --keep-window 30d");
        String less = "prune --store-folder a -o json --keep-hourly 1 --keep-window 0";
        assertThat(run(0, less).json().get("deleted")).isEmpty();
        assertThat(run(0, less + " --set-retention --dry-run").json().get("deleted"))
                .hasSize(2);
        assertThat(run(0, "list --store-folder a").out).contains("every moment for 720h");
        assertThat(run(0, less + " --set-retention").json().get("deleted")).hasSize(2);
    }

    @Test
    void pruneDeletesWhatItsDryRunNames() throws IOException {
        String prune = "prune --store-folder a --keep-hourly 5 --keep-window 0";
        assertThat(run(0, prune).out).contains("no newer base of its timeline is verified", "Deleted 0 B");
        archive.verified(History.latest(archive), "");
        JsonNode named = run(0, prune + " --dry-run -o json").json().get("deleted");
        assertThat(run(0, prune + " -o json").json().get("deleted")).hasSize(2).isEqualTo(named);
        assertThat(home.resolve("a/" + named.get(0).asText())).doesNotExist();
    }

    @Test
    void droppingATimelineFailsWhileTheSecondaryStoreKeepsOneOfItsObjects() throws IOException {
        TimelineStart drill = History.newcomer(archive, 7, 1, 5);
        Item base = Check.present(archive.beginTimeline(drill, history.file(2, 6, false), Observation.NONE));
        run(1, "copy --source-store-folder a --store-folder b"); // it has the doubt too
        Path copy = home.resolve("b/" + base.path());
        Files.delete(copy);
        Files.createDirectories(copy.resolve("obstacle"));

        assertThat(run(1, "prune --drop-timeline 2 --store-folder a --secondary-store-folder b").err)
                .contains("cannot delete " + base.path(), "in the secondary store: 1");
        assertThat(home.resolve("a/" + base.path())).doesNotExist();
    }

    @Test
    void copyEncryptsAndRotatesKeys() throws IOException {
        Files.writeString(home.resolve("old"), "a".repeat(64));
        Files.writeString(home.resolve("new"), "b".repeat(64));
        run(0, "copy --source-store-folder a --store-folder b --encryption-key-file old");
        run(
                0,
                "copy --source-store-folder b --store-folder c --source-encryption-key-file old",
                "--encryption-key-command",
                "cat new");
        run(0, "show latest --changes --store-folder c --encryption-key-file new");
        assertThat(run(1, "show latest --changes --store-folder c").err)
                .contains(History.keys("b").currentId());
        assertThat(unmet("--store-folder c --encryption-key-file old")).contains("KeyUsable");
    }

    @Test
    void copyHonoursItsLimitsAndDropsTheFinalMark() throws IOException {
        String copy = "copy -o json --source-store-folder a --store-folder b --wait-for-final-snapshot";
        Outcome none = run(0, copy + " --wait-for-final-snapshot-timeout 1ms --max-backup-age 1");
        assertThat(none.err).contains("No final base", "No source backups");
        Item end = Check.present(archive.putBase(1, history.file(1, 5, true), Observation.NONE));
        assertThat(run(0, copy + " --max-backups-to-copy 2")
                        .json()
                        .get("copied")
                        .asInt())
                .isEqualTo(3);
        assertThat(home.resolve("b/" + end.path().replace(".final", ""))).exists();
        Files.delete(home.resolve("a/" + last.path()));
        assertThat(run(0, "show 4 --changes --store-folder a --secondary-store-folder b").err)
                .contains("reading its copy");
        assertThat(run(1, "copy --source-store-folder a --store-folder c").err).contains(last.path() + " is missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        prune --keep-window=-1h                                     | --keep-window must not be negative
        prune --keep-daily 1 --garbage-collection-policy LimitBased | not both
        list --compression-policy xz                                | xz: Compression Policy
        list --encryption-key-file=                                 | --encryption-key-file is empty
        list --encryption-key-file none                             | no such file
        list --timeline 9                                           | no timeline 9
        prune --ignore-journal                                      | journal is ignored
        copy --source-store-folder a                                | are both
        """)
    void badOptionsAreRefusedWithTheirName(String line, String message) {
        assertThat(run(1, line + " --store-folder a").err).contains(message);
    }
}

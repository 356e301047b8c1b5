package io.binnacle.cli.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.Binnacle;
import io.binnacle.command.Console;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.WaitSignal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The lines that members print, split by a real shell, on a directory whose name needs quotes. */
@Timeout(60)
class DirectoryCommandsTest {
    private static final Disk DISK = new SystemDisk();
    private static final String SEGMENT = "0000000000000000-0000000000000000.wal";

    @TempDir
    private Path temp;

    private Path data;
    private Path wal;
    private WaitSignal signal;

    @BeforeEach
    void makeMember() throws IOException {
        data = temp.resolve("it's $my data");
        wal = temp.resolve("the log");
        signal = new WaitSignal(DISK, data);
        for (String file : List.of(DataLayout.DATABASE, DataLayout.GUARD, DataLayout.REJOIN, DataLayout.RECOVERY)) {
            write(data.resolve(file));
        }
        write(wal.resolve(SEGMENT));
        write(temp.resolve("safe_guard"));
    }

    private static void write(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "content of " + file.getFileName());
    }

    private String paste(int exit, String line) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + line).start();
        List<String> words = shell.inputReader().lines().toList();
        assertThat(words).first().isEqualTo("binnacle");
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Console console = Console.detached(Map.of(), temp, said);
        int exited = Binnacle.run(words.subList(1, words.size()), console);
        String text = said.toString(StandardCharsets.UTF_8);
        assertThat(exited).as(text).isEqualTo(exit);
        return text;
    }

    private List<Path> tree() throws IOException {
        try (Stream<Path> paths = Files.walk(temp)) {
            return paths.sorted().toList();
        }
    }

    private List<String> contents() throws IOException {
        return tree().stream()
                .map(Path::toFile)
                .filter(file -> file.isFile() && file.length() > 0)
                .map(Assertions::contentOf)
                .sorted()
                .toList();
    }

    private static Path target(String said, Path moved) {
        String head = "Moved " + moved + " to ";
        String line =
                said.lines().filter(each -> each.startsWith(head)).findAny().orElseThrow();
        return Path.of(line.substring(head.length(), line.length() - 1));
    }

    private static DiskFile lock(Path file, DiskFile.Lock kind) throws IOException {
        DiskFile held = DISK.open(file, Disk.Open.CREATE_OR_OPEN);
        assertThat(held.tryLock(kind)).isTrue();
        return held;
    }

    @ParameterizedTest
    @EnumSource
    void aPartMovesToWhereTheCommandSaysAndNothingIsDeleted(DataPart part) throws IOException {
        Path path = part.in(DISK, data);
        List<String> before = contents();

        String said = paste(0, part.command(data));

        assertThat(path).doesNotExist();
        assertThat(target(said, path)).exists();
        assertThat(contents()).isEqualTo(before);
        assertThat(paste(1, part.command(data))).contains("does not exist: check --data-dir");
    }

    @Test
    void aSeparateLogMovesTooAndLeavesAnEmptyDirectory() throws IOException {
        String said = paste(0, DataPart.memberCommand(data, wal));

        assertThat(target(said, data.resolve(DataLayout.MEMBER)).resolve("snap/db"))
                .exists();
        assertThat(target(said, wal).resolve(SEGMENT)).exists();
        assertThat(wal).isEmptyDirectory();
    }

    @Test
    void aForgottenLogIsPointedOutAndMovesInASecondRunEvenBehindALink() throws IOException {
        Path link = Files.createSymbolicLink(temp.resolve("link"), wal);
        assertThat(paste(0, DataPart.MEMBER.command(data))).contains("If the member has a --wal-dir");

        String said = paste(0, DataPart.memberCommand(data, link));

        assertThat(target(said, link).resolve(SEGMENT)).exists();
        assertThat(link.resolve(SEGMENT)).doesNotExist();
    }

    @Test
    void aDirectoryWithoutSegmentsIsNotTakenForTheLog() throws IOException {
        Path other = temp.resolve("other/file");
        write(other);

        assertThat(paste(0, DataPart.memberCommand(data, temp.resolve("other"))))
                .contains("No log was found");

        assertThat(other).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "set-aside member --data-dir=other, neither a folder snap nor",
        "set-aside member --data-dir=missing, check --data-dir",
        "set-aside member --data-dir=. --wal-dir=\"the log\", check --data-dir",
        "set-aside member --data-dir=, --data-dir is empty",
        "set-aside ../safe_guard --data-dir=other, invalid argument",
        "set-aside --data-dir=other, accepts 1 arg(s)",
        "stop-waiting --data-dir=other, check --data-dir"
    })
    void whatIsNoDataDirectoryIsRefusedUntouched(String line, String error) throws IOException {
        write(temp.resolve("other/member/list"));
        List<Path> before = tree();

        assertThat(paste(1, "binnacle " + line)).contains(error);

        assertThat(tree()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBER, member/snap/db, stop it first",
        "MEMBER, member/snap/db.standin, stop it first",
        "GUARD, member/snap/db, stop it first",
        "REJOIN, member/snap/db, stop it first",
        "RESTORE_WORK, restore.part/lock, wait for it or stop it"
    })
    void aPartThatIsInUseStays(DataPart part, String locked, String advice) throws IOException {
        try (DiskFile _ = lock(data.resolve(locked), DiskFile.Lock.FLOCK_EXCLUSIVE)) {
            List<Path> before = tree();
            assertThat(paste(1, part.command(data))).contains(advice);
            assertThat(tree()).isEqualTo(before);
        }
    }

    @Test
    void theLogOfAnotherMemberThatRunsStays() throws IOException {
        List<Path> before = tree();
        try (DiskFile _ = lock(wal.resolve(SEGMENT), DiskFile.Lock.OFD_EXCLUSIVE)) {
            assertThat(paste(1, DataPart.memberCommand(data, wal))).contains("check --wal-dir");
        }
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void aStoppedMemberIsLeftASignalThatHoldsAtItsStart() throws IOException {
        assertThat(paste(0, signal.command())).contains("is not running", "15 minutes");

        assertThat(signal.isFresh(System.currentTimeMillis())).isTrue();
    }

    @Test
    void aSignalThatARunningMemberDoesNotTakeIsWithdrawn() throws IOException {
        List<Path> before = tree();
        try (DiskFile _ = lock(data.resolve(DataLayout.DATABASE), DiskFile.Lock.FLOCK_EXCLUSIVE)) {
            assertThat(paste(1, signal.command() + " --timeout=50ms")).contains("nothing was changed");
        }
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void onlyALeftoverThatIsNamedIsDeleted() throws IOException {
        String leftovers = "binnacle leftovers" + DataPart.flags(data, data.resolve(DataLayout.WAL));
        assertThat(paste(0, leftovers)).contains("There are no leftovers");
        paste(0, DataPart.memberCommand(data, wal));
        makeMember();
        List<Path> living = tree().stream()
                .filter(path -> !path.startsWith(data) || !path.toString().contains("quarantine"))
                .toList();
        write(data.resolve(DataLayout.DAMAGED));
        paste(0, DataPart.GUARD.command(data));
        write(data.resolve(DataLayout.GUARD));

        List<Path> before = tree();
        for (String name : List.of("member", DataLayout.DATABASE, ".", "..", "'quarantine-*'"))
            assertThat(paste(1, leftovers + " --delete=" + name)).contains("is no leftover");
        List<String> listed = paste(0, leftovers).lines().toList();
        assertThat(listed).hasSize(3).first().isEqualTo("member/snap/db.damaged (21 B)");
        assertThat(tree()).isEqualTo(before);

        for (String line : listed) paste(0, leftovers + " --delete=" + line.split(" ", -1)[0]);
        assertThat(tree()).isEqualTo(living);
    }

    /** Only root can give files away, so for any other user this shows just that the owner stays. */
    @Test
    void whatTheCommandsMakeBelongsToTheMembersUser() throws IOException {
        Owner owner = Owner.of(temp).user() == 0 ? new Owner(1001, 1002) : Owner.of(temp);
        for (Path path : tree()) {
            Files.setAttribute(path, "unix:gid", owner.group());
            Files.setAttribute(path, "unix:uid", owner.user());
        }

        paste(0, signal.command());
        paste(0, DataPart.RESTORE_WORK.command(data));
        paste(0, DataPart.memberCommand(data, wal));

        for (Path path : tree()) assertThat(Owner.of(path)).as("%s", path).isEqualTo(owner);
    }
}

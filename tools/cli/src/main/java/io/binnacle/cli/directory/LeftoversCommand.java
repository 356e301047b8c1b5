package io.binnacle.cli.directory;

import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.MemberFiles;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code leftovers}: lists what was set aside in a data directory, and deletes the one that the operator names. */
public final class LeftoversCommand {
    private static final Disk DISK = new SystemDisk();
    private static final Pattern SET_ASIDE = Pattern.compile("(.+[.])?" + MemberFiles.QUARANTINE + "\\d{8}T\\d{6}Z.*");

    private LeftoversCommand() {}

    public static Command command() {
        return new Command("leftovers", "Lists the old data in a data directory, or deletes a part of it")
                .describes("""
                    Lists what a repair, a rejoin, a restore or set-aside has kept in a data directory, with its size.
                    No member reads any of it, but it may be the last copy of a write. Run it where the directory is.
                    The member may run.\
                    """)
                .flags(Directories.DATA_DIR, Flag.string("delete", "delete this leftover, named as in the list"))
                .requires("data-dir")
                .exactly(0)
                .runs(LeftoversCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        Path dataDir = Directories.dataDir(call);
        if (Files.notExists(dataDir)) throw Directories.missing(dataDir);
        String doomed = call.flags().string("delete");
        try {
            List<String> names = leftovers(dataDir);
            if (doomed.isEmpty()) {
                for (String name : names) call.out().line(describe(dataDir, name));
                if (names.isEmpty()) call.out().line("There are no leftovers in " + dataDir + ".");
            } else if (names.contains(doomed)) {
                String what = describe(dataDir, doomed);
                DISK.deleteTree(dataDir.resolve(doomed));
                call.out().line("Deleted " + what + ".");
            } else {
                throw CommandFailure.of(
                        1, doomed + " is no leftover in " + dataDir + ": run this without --delete to list them");
            }
        } catch (IOException failed) {
            throw Directories.failure(failed);
        }
    }

    /** Their paths within the data directory. */
    private static List<String> leftovers(Path dataDir) throws IOException {
        List<String> names = new ArrayList<>();
        if (DISK.exists(dataDir.resolve(DataLayout.DAMAGED))) names.add(DataLayout.DAMAGED);
        for (String folder : List.of("", DataLayout.MEMBER + "/")) {
            if (!DISK.isDirectory(dataDir.resolve(folder))) continue;
            for (String name : DISK.list(dataDir.resolve(folder))) {
                if (SET_ASIDE.matcher(name).matches()) names.add(folder + name);
            }
        }
        return names;
    }

    private static String describe(Path dataDir, String name) throws IOException {
        long bytes = 0;
        try (Stream<Path> tree = Files.walk(dataDir.resolve(name))) {
            for (Path path : tree.toList()) {
                if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) bytes += Files.size(path);
            }
        }
        return ReportText.forShell(name) + " (" + HumanBytes.format(bytes) + ")";
    }
}

package io.binnacle.io;

import io.binnacle.base.text.ReportText;
import java.io.IOException;
import java.nio.file.Path;

/** What an operator may have to move out of a member's way, and the {@code binnacle set-aside} line that does it. */
public enum DataPart {
    MEMBER(DataLayout.MEMBER),
    GUARD(DataLayout.GUARD),
    REJOIN(DataLayout.REJOIN),
    RESTORE_WORK(DataLayout.RESTORE_WORK),
    SAFE_GUARD("safe_guard");

    private final String relative;

    DataPart(String relative) {
        this.relative = relative;
    }

    /** Its file name, by which the command knows it. */
    public String word() {
        return relative.substring(relative.lastIndexOf('/') + 1);
    }

    /** Where it is, if it exists. The sidecar keeps its file beside the data directory wherever it can. */
    public Path in(Disk disk, Path dataDir) throws IOException {
        Path beside = dataDir.toAbsolutePath().normalize().resolveSibling(relative);
        return this == SAFE_GUARD && disk.exists(beside) ? beside : dataDir.resolve(relative);
    }

    /** The command that sets it aside, to be pasted in any directory. */
    public String command(Path dataDir) {
        return "binnacle set-aside " + word() + flag("data-dir", dataDir);
    }

    /** The command that sets a member's data aside, with its log wherever that is. */
    public static String memberCommand(Path dataDir, Path wal) {
        return "binnacle set-aside " + MEMBER.word() + flags(dataDir, wal);
    }

    /** The flags that name a member's directories, each after a space. */
    public static String flags(Path dataDir, Path wal) {
        boolean inside =
                wal.toAbsolutePath().startsWith(dataDir.toAbsolutePath().resolve(DataLayout.MEMBER));
        return flag("data-dir", dataDir) + (inside ? "" : flag("wal-dir", wal));
    }

    static String flag(String name, Path path) {
        return " --" + name + "=" + ReportText.forShell(path.toAbsolutePath().toString());
    }
}

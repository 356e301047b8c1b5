package io.binnacle.cli.directory;

import io.binnacle.base.FileFault;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;

/** The flag and the errors that the commands on a data directory share. */
final class Directories {
    static final Flag DATA_DIR =
            Flag.string("data-dir", "the member's data directory").offeringDirectories();

    private Directories() {}

    static Path dataDir(Invocation call) throws CommandFailure {
        String given = call.flags().string(DATA_DIR.name());
        if (given.isEmpty()) throw CommandFailure.of(1, "--data-dir is empty");
        return call.console().file(given).toAbsolutePath();
    }

    static CommandFailure missing(Path path) {
        return CommandFailure.of(1, path + " does not exist: check --data-dir, and that the volume is mounted here");
    }

    static CommandFailure failure(IOException failed) {
        String file = failed instanceof FileSystemException named ? named.getFile() + ": " : "";
        String reason = FileFault.reason(failed);
        boolean denied = reason.toLowerCase(Locale.ROOT).endsWith("permission denied");
        return CommandFailure.of(1, file + reason + (denied ? "; run this as the member's user, or as root" : ""));
    }
}

package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.IOException;
import java.nio.file.Path;

/** A command's work with the archive that its flags name. */
@FunctionalInterface
public interface ArchiveAction {
    /** For commands that can be told to take an empty store for success. */
    Flag ALLOW_EMPTY = Flag.bool("allow-empty-store", "exit with 0 and do nothing if the store holds no backup");

    void run(Invocation call, Archive archive) throws IOException, CommandFailure, InterruptedException;

    static Path tempDirectory(Invocation call) throws CommandFailure {
        return StoreFlags.PRIMARY.read(call.flags(), call.console()).tempDirectory();
    }

    /** Opens the archive around an action, and words its failures. */
    static Command.Action of(ArchiveAction action) {
        return call -> {
            try (Archive archive = ArchiveFlags.open(call)) {
                action.run(call, archive);
            } catch (IOException e) {
                if (Thread.interrupted()) throw new InterruptedException();
                boolean allowed =
                        call.flags().has(ALLOW_EMPTY.name()) && call.flags().bool(ALLOW_EMPTY.name());
                if (!(allowed && e instanceof Unrestorable why && why.empty())) {
                    throw CommandFailure.of(1, Log.describe(e));
                }
                Log.of(call).info("No base snapshot found. Will do nothing.");
            }
        };
    }

    /** Like {@link #of}, for a command to which a missing folder is a mistake and not an empty store. */
    static Command.Action ofExisting(ArchiveAction action) {
        return call -> {
            try (Archive archive = ArchiveFlags.openExisting(call)) {
                action.run(call, archive);
            } catch (IOException e) {
                throw CommandFailure.of(1, Log.describe(e));
            }
        };
    }
}

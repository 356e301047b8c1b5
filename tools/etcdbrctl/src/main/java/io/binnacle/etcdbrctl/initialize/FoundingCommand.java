package io.binnacle.etcdbrctl.initialize;

import io.binnacle.archive.Archive;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code etcdbrctl check-founding}: keeps an empty StatefulSet from founding a cluster beside its backups. It answers
 * with a file and not with its exit code, because a pod that has lost its volume must still start and join the others.
 */
public final class FoundingCommand {
    private static final List<String> REQUIRED = List.of("name", "only-on", "data-dir", "marker");

    private FoundingCommand() {}

    public static Command command() {
        return new Command("check-founding", "Forbid an empty pod to found a cluster, unless the store has no backup")
                .exactly(0)
                .flags(
                        Flag.string("name", "this pod's name"),
                        Flag.string("only-on", "the pod that would found the cluster; the others do nothing"),
                        Flag.string("data-dir", "the member's data directory; with data in it, the store is not asked"),
                        Flag.string("marker", "the file to create, which is the member's --forbid-founding-file"))
                .flags(ArchiveFlags.flags())
                .runs(FoundingCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        for (String name : REQUIRED) {
            if (flags.string(name).isEmpty()) throw Options.invalid("--" + name + " is missing");
        }
        Path database = call.console().file(flags.string("data-dir")).resolve(DataLayout.DATABASE);
        if (!flags.string("name").equals(flags.string("only-on")) || Files.exists(database)) return;
        String objection;
        try (Archive archive = ArchiveFlags.open(call)) {
            if (archive.source().catalog().timelines().isEmpty()) return;
            objection = archive.location() + " holds a backup. Restore it, or choose another store";
        } catch (IOException | CommandFailure unreadable) {
            objection = "the store may hold a backup: " + Log.describe(unreadable) + ". Fix that, and delete this pod";
        }
        Log.of(call).warn("This pod may join a cluster, but founds none, since " + objection);
        try {
            Files.writeString(call.console().file(flags.string("marker")), objection + "\n");
        } catch (IOException e) {
            throw CommandFailure.of(1, Log.describe(e));
        }
    }
}

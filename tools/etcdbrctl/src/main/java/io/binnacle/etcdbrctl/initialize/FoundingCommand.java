package io.binnacle.etcdbrctl.initialize;

import io.binnacle.archive.Archive;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.kubernetes.ApiServer;
import io.binnacle.io.DataLayout;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * {@code etcdbrctl check-founding}: keeps an empty StatefulSet from founding a cluster beside its backups. It answers
 * with a file and not with its exit code, because a pod that has lost its volume must still start and join the others.
 *
 * <p>It runs once in a pod's life, so while the store cannot be read it keeps asking. That ends when another pod is
 * ready, since there is a cluster to join then, and until then this pod could do nothing but found one.
 */
public final class FoundingCommand {
    private static final List<String> REQUIRED = List.of("name", "statefulset", "data-dir", "marker");
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*");
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** Some meshes give an init container no network, and the pod must still get to join. */
    private static final Duration WITHOUT_API_MAX = Duration.ofMinutes(2);

    private FoundingCommand() {}

    public static Command command() {
        return new Command("check-founding", "Forbid an empty pod to found a cluster, unless the store has no backup")
                .exactly(0)
                .flags(
                        Flag.string("name", "this pod's name"),
                        Flag.string("statefulset", "its StatefulSet, of whose pods only the first does anything"),
                        Flag.string("data-dir", "the member's data directory; with data in it, the store is not asked"),
                        Flag.string("marker", "the file to create, which is the member's --forbid-founding-file"))
                .flags(ArchiveFlags.flags())
                .runs(FoundingCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        FlagValues flags = call.flags();
        for (String name : REQUIRED) {
            if (flags.string(name).isEmpty()) throw Options.invalid("--" + name + " is missing");
        }
        String set = flags.string("statefulset");
        if (!NAME.matcher(set).matches()) throw Options.invalid("--statefulset must be a Kubernetes name");
        Path database = call.console().file(flags.string("data-dir")).resolve(DataLayout.DATABASE);
        if (!flags.string("name").equals(set + "-0") || Files.exists(database)) return;
        Optional<String> objection = objection(call, set);
        if (objection.isEmpty()) return;
        Log.of(call).warn("This pod may join a cluster, but founds none, since " + objection.get());
        try {
            Files.writeString(call.console().file(flags.string("marker")), objection.get() + "\n");
        } catch (IOException e) {
            throw CommandFailure.of(1, Log.describe(e));
        }
    }

    /** Why the pod must found no cluster; nothing once the store has shown that it holds no backup. */
    private static Optional<String> objection(Invocation call, String set) throws InterruptedException {
        long answeredNanos = System.nanoTime();
        for (String told = ""; ; Thread.sleep(PAUSE)) {
            String unknown;
            try (Archive archive = ArchiveFlags.open(call)) {
                if (archive.source().catalog().timelines().isEmpty()) return Optional.empty();
                return Optional.of(archive.location() + " holds a backup. Restore it, or choose another store");
            } catch (IOException | CommandFailure unreadable) {
                unknown = "the store may hold a backup: " + Log.describe(unreadable);
            }
            try {
                if (ApiServer.hasReadyPod(call.console(), set)) return Optional.of(unknown);
                answeredNanos = System.nanoTime();
            } catch (IOException e) {
                unknown += ". Nor can it read the StatefulSet: " + Log.describe(e);
                if (System.nanoTime() - answeredNanos > WITHOUT_API_MAX.toNanos()) {
                    return Optional.of(unknown + ". Fix that, and delete this pod");
                }
            }
            if (!unknown.equals(told)) {
                Log.of(call).warn("This pod waits, since " + unknown + ". To give it new variables, delete it");
            }
            told = unknown;
        }
    }
}

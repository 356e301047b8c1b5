package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.restore.ArchiveAction;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;

/** {@code accept}: lets an operator approve a change of cluster or key that the archive would otherwise refuse. */
public final class AcceptCommand {
    private static final String TIMELINE = "timeline";
    private static final String OTHER_KEY = "other-key";

    private AcceptCommand() {}

    public static Command command() {
        return new Command("accept", "Let another cluster or another key take over the store")
                .exactly(0)
                .flags(
                        Flag.of(
                                FlagType.UINT32,
                                TIMELINE,
                                "0",
                                "the newest timeline, to vouch for it, or the next, to let any cluster begin it"),
                        Flag.bool(OTHER_KEY, "let the next backup use another encryption key, or none"))
                .flags(ArchiveFlags.flags())
                .runs(ArchiveAction.ofExisting(AcceptCommand::run));
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        long timeline = call.flags().number(TIMELINE);
        boolean otherKey = call.flags().bool(OTHER_KEY);
        if (timeline == 0 && !otherKey) throw Options.invalid("give --" + TIMELINE + " or --" + OTHER_KEY);
        Timeline newest = archive.catalog().current();
        if (newest == null) throw CommandFailure.of(1, "there is no backup in " + archive.location());
        if (timeline != 0) {
            archive.accept(timeline);
            call.out()
                    .line(
                            timeline == newest.id()
                                    ? "Timeline " + timeline + " is accepted as the newest."
                                    : "The next cluster that is backed up here may begin timeline " + timeline + ".");
        }
        if (otherKey) {
            archive.acceptOtherKey();
            call.out().line("The next backup may use another key, or none.");
        }
    }
}

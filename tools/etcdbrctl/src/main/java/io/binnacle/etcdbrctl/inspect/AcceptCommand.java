package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.base.Check;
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
    private static final String CLUSTER = "cluster";
    private static final String OTHER_KEY = "other-key";

    private AcceptCommand() {}

    public static Command command() {
        return new Command("accept", "Say which cluster the store is for, or allow another key")
                .exactly(0)
                .flags(
                        Flag.of(
                                FlagType.UINT32,
                                TIMELINE,
                                "0",
                                "the cluster's newest timeline, or the next if it has none yet"),
                        Flag.string(CLUSTER, "the cluster's id in hexadecimal, as restore and status print it"),
                        Flag.bool(OTHER_KEY, "let the next backup use another encryption key, or none"))
                .flags(ArchiveFlags.flags())
                .runs(ArchiveAction.ofExisting(AcceptCommand::run));
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        long timeline = call.flags().number(TIMELINE);
        String id = call.flags().string(CLUSTER);
        if (!id.matches("[0-9a-fA-F]{0,16}"))
            throw Options.invalid("--" + CLUSTER + " must be up to 16 hexadecimal digits");
        long cluster = id.isEmpty() ? 0 : Long.parseUnsignedLong(id, 16);
        boolean otherKey = call.flags().bool(OTHER_KEY);
        if (timeline == 0 && cluster == 0 && !otherKey) {
            throw Options.invalid("give --" + TIMELINE + ", --" + CLUSTER + " or --" + OTHER_KEY);
        }
        if (archive.catalog().current() == null)
            throw CommandFailure.of(1, "there is no backup in " + archive.location());
        Approvals approvals = new Approvals(archive);
        if (timeline != 0 || cluster != 0) {
            approvals.accept(timeline, cluster);
            call.out().line(outcome(archive.catalog()));
        }
        if (otherKey) {
            approvals.acceptOtherKey();
            call.out().line("The next backup may use another key, or none.");
        }
    }

    private static String outcome(Catalog catalog) {
        Setting.Claim approval = catalog.tree().get(Setting.APPROVAL);
        if (catalog.tree().awaited() != 0) {
            return "Cluster %x may begin timeline %d.".formatted(approval.cluster(), approval.timeline());
        }
        return "A restore now takes "
                + ItemText.text(Check.present(catalog.current()).describe()) + ".";
    }
}

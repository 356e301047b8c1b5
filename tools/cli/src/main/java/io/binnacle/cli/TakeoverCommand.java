package io.binnacle.cli;

import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;

/** {@code check takeover}: the hidden commands of that name in etcdctl and etcdutl, as one. */
final class TakeoverCommand {
    private TakeoverCommand() {}

    static Command command() {
        return new Command("takeover", "Checks whether Binnacle can replace etcd, member by member")
                .describes("""
                    Checks whether Binnacle can replace the members of a running cluster one by one. With --data-dir,
                    checks the directory of a stopped member instead. Changes nothing. Prints a line for each blocker,
                    and exits with 1 if there is any.

                    For a cluster, it says which members are still etcd, and compares the voters' keys at one revision.
                    Each reads its whole store for that, and an etcd member completes no write meanwhile.\
                    """)
                .flags(
                        Flag.string("data-dir", "check this data directory, not a cluster")
                                .offeringDirectories(),
                        Flag.string("wal-dir", "its WAL directory, if not the default")
                                .offeringDirectories(),
                        Flag.of(FlagType.DURATION, "timeout", "10s", "how long to wait for a member to release it"))
                .exactly(0)
                .runs(TakeoverCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        if (!call.flags().string("data-dir").isEmpty()) {
            io.binnacle.etcdutl.CheckTakeover.run(call);
        } else if (call.flags().given("data-dir") || call.flags().given("wal-dir")) {
            throw CommandFailure.of(1, "--data-dir must name the data directory to check");
        } else {
            io.binnacle.etcdctl.CheckTakeover.run(call);
        }
    }
}

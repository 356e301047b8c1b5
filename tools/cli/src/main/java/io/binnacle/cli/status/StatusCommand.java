package io.binnacle.cli.status;

import io.binnacle.base.command.Command;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Invocation;
import io.binnacle.base.status.ClusterStatus;
import io.binnacle.base.status.Verdict;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.etcdctl.ConnectionFlags;

/** {@code status}: its help, its formats and its exit codes. */
public final class StatusCommand {
    /** Also what a bad command line and a failed launcher exit with, so that neither passes for a verdict. */
    private static final int NO_VERDICT = 1;

    private StatusCommand() {}

    /** The command, for a root that has {@link ConnectionFlags}. */
    public static Command command() {
        return new Command("status", "Shows how a cluster is doing")
                .describes("""
                    Shows the members, their lag and space, the leader, alarms, certificates, and how many members may
                    still fail. One endpoint is enough: the other members are asked at their client URLs. Each member
                    has --command-timeout to answer.

                    Exit codes:
                      0  healthy
                      1  unknown: no voter could be checked, or a flag is wrong
                      2  degraded: the cluster serves, and something needs attention
                      3  critical: no quorum, an alarm, or two leaders\
                    """)
                .exactly(0)
                .runs(StatusCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        ClusterStatus status;
        boolean json;
        try {
            ClientConfig config = ConnectionFlags.read(call);
            json = wantsJson(call);
            long nanos = call.flags().nanos("command-timeout");
            if (nanos <= 0) throw CommandFailure.of(NO_VERDICT, "--command-timeout must be positive");
            status = Survey.of(config, call.console(), Math.max(nanos, config.dialNanos()));
        } catch (CommandFailure failure) { // etcdctl's exit codes mean something else here
            String message = failure.getMessage();
            throw message == null ? CommandFailure.silent(NO_VERDICT) : CommandFailure.of(NO_VERDICT, message);
        }
        call.out().print(json ? StatusJson.of(status) + "\n" : StatusText.of(status));
        int exit = exit(status.verdict());
        if (exit != 0) throw CommandFailure.silent(exit);
    }

    private static boolean wantsJson(Invocation call) throws CommandFailure {
        String format = call.flags().string("write-out");
        return switch (format) {
            case "json" -> true;
            case "table", "simple" -> false;
            default ->
                throw CommandFailure.of(NO_VERDICT, "status has no format " + format + ": use -w table or -w json");
        };
    }

    private static int exit(Verdict verdict) {
        return switch (verdict) {
            case HEALTHY -> 0;
            case UNKNOWN -> NO_VERDICT;
            case DEGRADED -> 2;
            case CRITICAL -> 3;
        };
    }
}

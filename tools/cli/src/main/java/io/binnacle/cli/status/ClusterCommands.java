package io.binnacle.cli.status;

import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.etcdctl.ConnectionFlags;

/** What the commands that look at a cluster share: their flags, and the exit code of each verdict. */
public final class ClusterCommands {
    /** Also what a bad command line and a failed launcher exit with, so that neither passes for a verdict. */
    private static final int NO_VERDICT = 1;

    /** Queries the cluster, prints a report and returns the cluster's health. */
    interface Examiner {
        ClusterHealth examine(Surveyor surveyor, boolean json) throws CommandFailure, InterruptedException;
    }

    private ClusterCommands() {}

    /** A surveyor of the cluster that the connection flags name. */
    public static Surveyor surveyor(Invocation call) throws CommandFailure {
        ClientConfig config = ConnectionFlags.read(call);
        long nanos = call.flags().nanos("command-timeout");
        if (nanos <= 0) throw CommandFailure.of(NO_VERDICT, "--command-timeout must be positive");
        return new Surveyor(config, ConnectionFlags::transport, call.console(), Math.max(nanos, config.dialNanos()));
    }

    static void run(Invocation call, Examiner examiner) throws CommandFailure, InterruptedException {
        ClusterHealth verdict;
        try {
            verdict = examiner.examine(surveyor(call), wantsJson(call));
        } catch (CommandFailure failure) { // etcdctl's exit codes mean something else here
            String message = failure.getMessage();
            throw message == null ? CommandFailure.silent(NO_VERDICT) : CommandFailure.of(NO_VERDICT, message);
        }
        int exit = switch (verdict) {
            case HEALTHY -> 0;
            case UNKNOWN -> NO_VERDICT;
            case DEGRADED -> 2;
            case CRITICAL -> 3;
        };
        if (exit != 0) throw CommandFailure.silent(exit);
    }

    private static boolean wantsJson(Invocation call) throws CommandFailure {
        String format = call.flags().string("write-out");
        return switch (format) {
            case "json" -> true;
            case "table", "simple" -> false;
            default ->
                throw CommandFailure.of(
                        NO_VERDICT, call.command().name() + " has no format " + format + ": use -w table or -w json");
        };
    }
}

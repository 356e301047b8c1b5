package io.binnacle.cli.status;

import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.status.StatusJson;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.etcdctl.ConnectionFlags;
import java.util.List;

/** {@code status}: its help and its formats. */
public final class StatusCommand {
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
        ClusterCommands.run(call, (surveyor, json) -> {
            ClusterStatus status = surveyor.status();
            List<HealthFinding> findings = new PastedFlags(call).inCures(status.findings());
            call.out().print(json ? StatusJson.of(status, findings) + "\n" : StatusText.of(status));
            return status.verdict();
        });
    }
}

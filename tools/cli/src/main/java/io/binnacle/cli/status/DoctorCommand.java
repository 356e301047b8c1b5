package io.binnacle.cli.status;

import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.status.StatusJson;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdctl.ConnectionFlags;
import java.time.Duration;
import java.util.List;

/** {@code doctor}: its help and its flags. */
public final class DoctorCommand {
    private DoctorCommand() {}

    /** The command, for a root that has {@link ConnectionFlags}. */
    public static Command command() {
        return new Command("doctor", "Says what is wrong or about to be, and what cures it")
                .describes("""
                    Checks the quorum, how many members may fail, the quota and its trend, the largest prefixes, disks,
                    lag, certificates, versions and the backup. Prints the worst first, each with its cure, and changes
                    nothing. It needs no quorum. One endpoint is enough: the other members are asked at their client
                    URLs. A member that does not connect within --dial-timeout counts as down.

                    It also compares the voters' keys at one revision. Each reads its whole store for that, one after
                    the other, and an etcd member completes no write meanwhile.

                    Exit codes:
                      0  healthy, though there may be notes
                      1  unknown: no voter could be checked, or a flag is wrong
                      2  degraded: the cluster serves, and something needs attention
                      3  critical: no quorum, an alarm, keys that differ, or two leaders\
                    """)
                .flags(
                        Flag.of(FlagType.DURATION, "observe", "2s", "how long to measure growth and disks"),
                        Flag.of(FlagType.BOOL, "compare-hashes", "true", "compare the voters' keys"),
                        Flag.of(FlagType.STRINGS, "backup-metrics", "", "where each etcdbrctl serves its metrics"))
                .exactly(0)
                .runs(DoctorCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        ClusterCommands.run(call, (patient, json) -> {
            Duration observe = Duration.ofNanos(call.flags().nanos("observe"));
            if (observe.isNegative()) throw CommandFailure.of(1, "--observe must not be negative");
            Surveyor surveyor = patient.hasty();
            List<String> writers = call.flags().strings("backup-metrics");
            Checkup checkup = surveyor.checkup(observe, writers.isEmpty() ? null : surveyor.backup(writers));
            if (call.flags().bool("compare-hashes")) checkup = checkup.with(surveyor.hashes(checkup.status()));
            List<HealthFinding> findings = new PastedFlags(call).inCures(checkup.findings());
            call.out().print(json ? StatusJson.of(checkup, findings) + "\n" : DoctorText.of(checkup, findings));
            return checkup.verdict();
        });
    }
}

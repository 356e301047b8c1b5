package io.binnacle.etcdctl;

import io.binnacle.command.Command;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;

/** The flags and help text of the concurrency commands. */
final class ConcurrencyGroup {
    static final String HEADING = "Concurrency commands";

    private ConcurrencyGroup() {}

    static Command lock() {
        return new Command("lock <lockname> [exec-command arg1 arg2 ...]", "Acquires a named lock")
                .group(HEADING)
                .flags(Flag.of(FlagType.INT, "ttl", "10", "timeout for session"))
                .runs(LockCommand::run);
    }

    static Command elect() {
        return new Command("elect <election-name> [proposal]", "Observes and participates in leader election")
                .group(HEADING)
                .flags(Flag.bool("listen", "observation mode").letter('l'))
                .runs(ElectCommand::run);
    }
}

package io.binnacle.prove.node;

import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Runs command lines on the node. Thread-safe. */
final class Shell {
    /** The folder of etcd 3.6's own tools. */
    static final String ETCD = "proof/interop/target/etcd36";

    private Shell() {}

    static ToolRun attempt(String line) {
        return ToolRun.of("bash", "-ec", line);
    }

    /** Returns the output of a line that must succeed. */
    static String run(String line) {
        return attempt(line).output().strip();
    }

    /** Polls slowly, since most conditions start a program. */
    static void until(String what, BooleanSupplier condition) {
        Waiting.until(what, Duration.ofMinutes(5), Duration.ofSeconds(1), condition);
    }

    static void untilSuccess(String line) {
        until(line, () -> attempt(line).exit() == 0);
    }
}

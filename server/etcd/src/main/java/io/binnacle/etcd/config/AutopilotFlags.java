package io.binnacle.etcd.config;

import io.binnacle.base.command.GoDuration;
import io.binnacle.base.command.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import java.util.concurrent.TimeUnit;

/** Reads the autopilot's settings. */
final class AutopilotFlags {

    /** Less is surely a mistake, such as a number of seconds in a file, which counts as nanoseconds. */
    private static final long PATIENCE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private AutopilotFlags() {}

    static AutopilotSettings settings(Flags flags) throws ConfigError {
        long patience = flags.number("autopilot-patience", AutopilotSettings.DEFAULT.patienceNanos());
        if (patience < PATIENCE_NANOS_MIN) {
            throw new ConfigError(
                    "--autopilot-patience must be at least 1s (set to " + GoDuration.format(patience) + ")");
        }
        return new AutopilotSettings(
                mode(flags.text("autopilot", AutopilotSettings.DEFAULT.mode().label())), patience);
    }

    private static Mode mode(String word) throws ConfigError {
        for (Mode mode : Mode.values()) {
            if (mode.label().equals(word)) return mode;
        }
        throw new ConfigError("--autopilot must be off, self or full (set to " + GoQuote.quote(word) + ")");
    }
}

package io.binnacle.etcd.config;

import io.binnacle.base.text.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.LogRotation;
import io.binnacle.etcd.log.LogSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the logging flags, validating them in etcd's order. */
public final class LogFlags {

    private LogFlags() {}

    public static LogSettings settings(Flags flags) throws ConfigError {
        String logger = flags.text("logger", "zap");
        if (logger.equals("capnslog")) throw new ConfigError("--logger=capnslog is removed in v3.5");
        if (!logger.equals("zap")) throw new ConfigError("unknown logger option \"" + logger + "\"");
        List<String> given = flags.list("log-outputs", List.of());
        List<String> outputs = given.isEmpty() ? List.of(LogSettings.DEFAULT) : given;
        if (outputs.size() > 1 && outputs.contains(LogSettings.DEFAULT)) {
            throw new ConfigError("multi logoutput for \"default\" is not supported yet");
        }
        @Nullable LogRotation rotation = flags.bool("enable-log-rotation", false) ? rotation(flags, outputs) : null;
        if (outputs.size() > 1 && outputs.contains(LogSettings.JOURNAL)) {
            throw new ConfigError(
                    "running with systemd/journal but other '--log-outputs' values (" + GoQuote.list(outputs)
                            + ") are configured with 'default'; override 'default' value with something else");
        }
        String format = flags.text("log-format", "json");
        if (!format.equals("json") && !format.equals("console")) {
            throw new ConfigError("unknown log format: " + format + ", supported values json, console");
        }
        return new LogSettings(flags.text("log-level", "info"), outputs, format.equals("console"), rotation);
    }

    private static LogRotation rotation(Flags flags, List<String> outputs) throws ConfigError {
        long files = outputs.stream()
                .filter(output -> !List.of("default", "stderr", "stdout").contains(output))
                .count();
        if (files > 1 || (outputs.size() == 1 && files == 0)) {
            throw new ConfigError("--log-outputs requires a single file path when --log-rotate-config-json is defined");
        }
        return LogRotation.of(flags.text("log-rotation-config-json", LogRotation.DEFAULT_JSON));
    }
}

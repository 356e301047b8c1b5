package io.binnacle.etcd.log;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Log outputs and format, named after etcd's flags.
 *
 * @param level the minimum level, case-insensitive; empty means info
 * @param outputs {@code default}, {@code stderr}, {@code stdout}, {@code systemd/journal} or file paths; at least one
 * @param console whether to use the console format instead of JSON
 * @param rotation rotation settings for the single file output; null for none
 */
public record LogSettings(
        String level,
        List<String> outputs,
        boolean console,
        @Nullable LogRotation rotation) {

    /** The settings used until the flags are read: JSON on standard error. */
    public static final LogSettings BUILT_IN = new LogSettings("info", List.of("stderr"), false, null);

    /** An alias for standard error that cannot be combined with other outputs. */
    public static final String DEFAULT = "default";

    /** The output name for systemd's journal. */
    public static final String JOURNAL = "systemd/journal";

    public LogSettings {
        outputs = List.copyOf(outputs);
    }
}

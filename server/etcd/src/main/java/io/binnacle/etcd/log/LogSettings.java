package io.binnacle.etcd.log;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where lines go and how they look; named as etcd's flags.
 *
 * @param level the least level that is written, in any case of letters; empty means info
 * @param outputs {@code default}, {@code stderr}, {@code stdout}, {@code systemd/journal} or paths of files; at least
 *     one
 * @param console whether lines are in the console's shape instead of JSON
 * @param rotation of the one file among the outputs; null for none
 */
public record LogSettings(
        String level,
        List<String> outputs,
        boolean console,
        @Nullable LogRotation rotation) {

    /** What is used until the flags are read: JSON on standard error. */
    public static final LogSettings BUILT_IN = new LogSettings("info", List.of("stderr"), false, null);

    /** The output that stands for standard error, alone only. */
    public static final String DEFAULT = "default";

    /** The output that is the journal of systemd. */
    public static final String JOURNAL = "systemd/journal";

    /** Copies the list. */
    public LogSettings {
        outputs = List.copyOf(outputs);
    }
}

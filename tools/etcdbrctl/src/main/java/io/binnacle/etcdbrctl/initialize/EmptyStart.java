package io.binnacle.etcdbrctl.initialize;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Options;
import java.util.Locale;

/** When a member may start without data, if neither the cluster nor a backup can supply any. */
enum EmptyStart {
    /** If nothing shows that there ever was data. */
    AUTO,
    /** Never: the cluster is known to have been running. */
    NEVER,
    /** Also if its data is unusable, or its cluster has a backup but no quorum. */
    ALWAYS;

    private static final String VARIABLE = "ETCDBRCTL_EMPTY_START";

    static final Flag FLAG = Flag.of(
                    FlagType.STRING,
                    "empty-start",
                    "auto",
                    "when a member may start without data: auto (if there never was any), never or always; also "
                            + VARIABLE)
            .offering("auto", "never", "always");

    static EmptyStart read(Invocation call) throws CommandFailure {
        return valueOf(Options.choice(call, FLAG, VARIABLE).toUpperCase(Locale.ROOT));
    }

    boolean allows(boolean hadData) {
        return this == ALWAYS || (this == AUTO && !hadData);
    }
}

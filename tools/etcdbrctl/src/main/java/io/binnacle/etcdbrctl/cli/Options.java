package io.binnacle.etcdbrctl.cli;

import io.binnacle.base.command.CommandFailure;

/** Refusals of flag values that parse but make no sense. */
public final class Options {
    private Options() {}

    /** The failure for an invalid option, in the words that scripts match on. */
    public static CommandFailure invalid(String why) {
        return CommandFailure.of(1, "failed to validate the options: " + why);
    }
}

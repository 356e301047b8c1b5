package io.binnacle.toolkit.cli;

import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;

/** How a command prints its result. */
public enum OutputFormat {
    TABLE,
    JSON;

    public static final Flag FLAG = Flag.of(FlagType.STRING, "output", "table", "format of the result: table or json")
            .letter('o')
            .offering("table", "json");

    public static OutputFormat of(FlagValues flags) throws CommandFailure {
        String name = flags.string(FLAG.name());
        return switch (name) {
            case "table" -> TABLE;
            case "json" -> JSON;
            default -> throw Options.invalid("--output must be table or json, not " + GoQuote.quote(name));
        };
    }
}

package io.binnacle.toolkit.cli;

import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.objects.RateLimit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks of flag values beyond their type. */
public final class Options {
    private static final Pattern RATE = Pattern.compile("(\\d{1,12})(?:([kKMG])(i?))?B?(?:/s)?");

    private Options() {}

    /** The failure for an invalid option, in the words that scripts match on. */
    public static CommandFailure invalid(String why) {
        return CommandFailure.of(1, "failed to validate the options: " + why);
    }

    /** Reads a flag that holds bytes per second. Without a value, there is no limit. */
    public static RateLimit rate(FlagValues values, String name) throws CommandFailure {
        String text = values.string(name);
        Matcher rate = RATE.matcher(text.isEmpty() ? "0" : text);
        if (!rate.matches()) {
            throw invalid(
                    "--" + name + " must be bytes per second, such as 20MB or 512KiB, not " + GoQuote.quote(text));
        }
        int power = rate.group(2) == null ? 0 : 1 + "KMG".indexOf(rate.group(2).toUpperCase(Locale.ROOT));
        double unit = Math.pow("i".equals(rate.group(3)) ? 1024 : 1000, power);
        return new RateLimit((long) (Double.parseDouble(rate.group(1)) * unit));
    }

    /** Reads a flag that takes one of its candidates. If it is not given, a variable may stand in for it. */
    public static String choice(Invocation call, Flag flag, String variable) throws CommandFailure {
        String word = call.flags().string(flag.name());
        if (!call.flags().given(flag.name())) {
            word = call.console().environment().getOrDefault(variable, word);
        }
        if (flag.candidates().contains(word)) return word;
        List<String> others = flag.candidates().subList(0, flag.candidates().size() - 1);
        throw invalid("--" + flag.name() + " and " + variable + " take " + String.join(", ", others) + " or "
                + flag.candidates().getLast() + ", not " + GoQuote.quote(word));
    }

    /** Reads a boolean flag. If it is not given, a variable may stand in for it. */
    public static boolean isOn(Invocation call, String name, String variable) throws CommandFailure {
        if (call.flags().given(name)) return call.flags().bool(name);
        try {
            return GoNumbers.parseBool(call.console().environment().getOrDefault(variable, "false"));
        } catch (GoNumbers.Malformed e) {
            throw invalid(variable + " must be true or false");
        }
    }
}

package io.binnacle.base.text;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats values for the tools' reports. */
public final class ReportText {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ReportText() {}

    /** An enum constant in lower case. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** A duration in the largest unit of which it holds at least two, rounded down. */
    public static String of(Duration time) {
        if (time.toDays() >= 2) return time.toDays() + " days";
        if (time.toHours() >= 2) return time.toHours() + " hours";
        return time.toMinutes() >= 2 ? time.toMinutes() + " minutes" : time.toSeconds() + " s";
    }

    /** Quotes a text that has control characters, so that a name from the cluster cannot control the terminal. */
    public static String printable(String text) {
        return text.chars().anyMatch(Character::isISOControl) ? GoQuote.quote(text) : text;
    }

    /** Quotes a shell argument, so that pasting a suggested command cannot execute a name from the cluster. */
    public static String forShell(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

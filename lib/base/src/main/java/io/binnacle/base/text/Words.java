package io.binnacle.base.text;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/** How findings and reports spell their parts. */
public final class Words {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private Words() {}

    /** A verdict, a state and the like. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** A time in its largest unit that occurs twice, rounded down. */
    public static String of(Duration time) {
        if (time.toDays() >= 2) return time.toDays() + " days";
        if (time.toHours() >= 2) return time.toHours() + " hours";
        return time.toMinutes() >= 2 ? time.toMinutes() + " minutes" : time.toSeconds() + " s";
    }

    /** Names come from the cluster, and must not steer the terminal. */
    public static String printable(String text) {
        return text.chars().anyMatch(Character::isISOControl) ? GoQuote.quote(text) : text;
    }

    /** One word of a shell command. Names come from the cluster, and pasting a cure must not run them. */
    public static String forShell(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

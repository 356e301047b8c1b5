package io.binnacle.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Redacts command lines and environment variables for display. Every argument keeps its position, and passwords become
 * asterisks.
 */
public final class ShownLine {
    private static final String HIDDEN = "***";
    private static final Pattern SECRET = Pattern.compile("passw|secret|credential|key-command");
    /** Matches the password before a URL's host. */
    private static final Pattern OF_URL = Pattern.compile("(?<=://)([^/?#@,:]*):[^/?#,]*@");

    private ShownLine() {}

    /** Redacts the arguments of a command line. */
    public static List<String> of(List<String> words) {
        List<String> shown = new ArrayList<>(words.size());
        String flag = ""; // the flag whose value may come next
        for (String word : words) {
            int equals = word.indexOf('=');
            if (!word.startsWith("-") || isSecret(flag)) {
                shown.add(value(flag, word));
                flag = "";
            } else if (equals < 0) {
                shown.add(word);
                flag = word;
            } else {
                shown.add(word.substring(0, equals + 1) + value(word.substring(0, equals), word.substring(equals + 1)));
                flag = "";
            }
        }
        return shown;
    }

    /** Redacts the value of the named flag or variable. */
    public static String value(String name, String value) {
        if (isSecret(name)) return value.isEmpty() ? "" : HIDDEN;
        int colon = value.indexOf(':');
        if (colon >= 0 && name.toLowerCase(Locale.ROOT).endsWith("user")) return value.substring(0, colon + 1) + HIDDEN;
        return value.contains("@") ? OF_URL.matcher(value).replaceAll("$1:" + HIDDEN + "@") : value;
    }

    private static boolean isSecret(String name) {
        return SECRET.matcher(name.toLowerCase(Locale.ROOT)).find();
    }
}

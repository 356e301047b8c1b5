package io.binnacle.prove.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Placeholders in recordings for run-specific values, such as {@code <MEMBER_ID>}. A value is captured when it first
 * appears in a response and must then stay the same, except for those that vary every time. Not thread-safe.
 */
final class Placeholders {
    private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Z][A-Za-z0-9_ ]*>");
    /** Placeholders that may have a different value each time. */
    private static final Pattern VARYING =
            Pattern.compile("<(TIME|RANDOM_ID|BASE64 of \\d+ bytes|METRICS|PPROF|GO MEMSTATS)>");
    /** Numbers that depend on the file size, or on entries that members append to the log on their own. */
    private static final Pattern SIZES =
            Pattern.compile("(\\\\Q)?(\"(?:dbSize|dbSizeInUse|raftIndex|raftAppliedIndex)\":\")\\d+\"");

    private final Map<String, String> known = new LinkedHashMap<>();

    void set(String name, String value) {
        known.put("<" + name + ">", value);
    }

    /** Substitutes the known values into the text. */
    String filled(String text) {
        String filled = text;
        for (Map.Entry<String, String> each : known.entrySet()) filled = filled.replace(each.getKey(), each.getValue());
        return filled;
    }

    /** Puts the placeholders for the known values, and drops the whitespace that varies between Go builds. */
    String named(String text) {
        String named = text.startsWith("{\"") ? compact(text) : text;
        for (Map.Entry<String, String> each : known.entrySet()) {
            named = named.replaceAll("\\b" + Pattern.quote(each.getValue()) + "\\b", each.getKey());
        }
        return named;
    }

    /**
     * Returns whether a response matches the recording, and captures any new placeholder values. Ignores whitespace
     * that varies between Go builds: spaces after commas and colons, either of two space characters after
     * {@code proto:}, and single or double spaces within a message's text.
     */
    boolean matches(String recorded, String answer) {
        String expected = filled(compact(recorded));
        String actual = compact(answer);
        StringBuilder pattern = new StringBuilder();
        Map<String, Integer> groups = new LinkedHashMap<>();
        Matcher placeholder = PLACEHOLDER.matcher(expected);
        int done = 0;
        while (placeholder.find()) {
            pattern.append(Pattern.quote(expected.substring(done, placeholder.start())));
            String name = placeholder.group();
            Integer before = groups.get(name);
            if (before == null || VARYING.matcher(name).matches()) {
                groups.put(name, groups.size() + 1);
                pattern.append(
                        name.startsWith("<BASE64")
                                        || name.equals("<METRICS>")
                                        || name.equals("<PPROF>")
                                        || name.startsWith("<GO")
                                ? "([\\s\\S]*?)"
                                : "([^\"<>,\\s]+)");
            } else {
                pattern.append("\\").append(before);
            }
            done = placeholder.end();
        }
        pattern.append(Pattern.quote(expected.substring(done)));
        Matcher whole = Pattern.compile(withoutSizes(pattern.toString())).matcher(actual);
        if (!whole.matches()) return false;
        groups.forEach((name, group) -> {
            if (!VARYING.matcher(name).matches()) known.put(name, whole.group(group));
        });
        return true;
    }

    private static String compact(String text) {
        StringBuilder compact = new StringBuilder(text.length());
        boolean quoted = false;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            char before = at == 0 ? ' ' : text.charAt(at - 1);
            if (c == '"' && before != '\\') quoted = !quoted;
            if (quoted || c != ' ' || (before != ',' && before != ':')) compact.append(c);
        }
        // decoded as UTF-8 or bytewise
        return compact.toString()
                .replace('\u00a0', ' ')
                .replace("proto:\u00c2 ", "proto: ")
                .replace("  ", " ");
    }

    private static String withoutSizes(String pattern) {
        return SIZES.matcher(pattern)
                .replaceAll(found -> Matcher.quoteReplacement(
                        (found.group(1) == null ? "" : found.group(1)) + found.group(2) + "\\E\\d+\\Q\""));
    }
}

package io.binnacle.prove.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What stands in recordings for values of a run: {@code <MEMBER_ID>} and so on. A value is learnt where it is first met
 * in an answer and must be the same from then on, but for those that vary each time. One thread.
 */
final class Placeholders {
    private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Z][A-Za-z0-9_ ]*>");
    /** The same name may stand for something else each time. */
    private static final Pattern VARYING =
            Pattern.compile("<(TIME|RANDOM_ID|BASE64 of \\d+ bytes|METRICS|PPROF|GO MEMSTATS)>");
    /** Numbers that depend on the size of the file, or on what members write into the log by themselves. */
    private static final Pattern SIZES =
            Pattern.compile("(\\\\Q)?(\"(?:dbSize|dbSizeInUse|raftIndex|raftAppliedIndex)\":\")\\d+\"");

    private final Map<String, String> known = new LinkedHashMap<>();

    void set(String name, String value) {
        known.put("<" + name + ">", value);
    }

    /** A text with what is known put in. */
    String filled(String text) {
        String filled = text;
        for (Map.Entry<String, String> each : known.entrySet()) filled = filled.replace(each.getKey(), each.getValue());
        return filled;
    }

    /**
     * Whether an answer is what was recorded; learns from it what was not known. Go puts blanks behind commas and
     * colons, and either of two blanks behind {@code proto:}, and one or two within a message's text, as it was built;
     * here they do not count.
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
        // read as UTF-8, or by byte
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

package io.binnacle.etcdbrctl.schedule;

import io.binnacle.command.CommandFailure;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values that one field of a cron line selects.
 *
 * @param bits bit n is set if n is selected
 * @param wildcard whether the field was left open with {@code *} or {@code ?}
 */
record CronField(long bits, boolean wildcard) {
    private static final Pattern RANGE = Pattern.compile("(?:[*?]|(\\w+)(?:-(\\w+))?)(?:/(\\w+))?");

    /** Parses a list of ranges. The names stand for the values from {@code min} on. */
    static CronField parse(String text, int min, int max, List<String> names) throws CommandFailure {
        long bits = 0;
        boolean wildcard = false;
        for (String part : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) throw refusal("expected a value, a range or *", text);
            boolean open = range.group(1) == null;
            boolean stepped = range.group(3) != null;
            int from = open ? min : value(range.group(1), min, names);
            int to = open || stepped ? max : from;
            if (range.group(2) != null) to = value(range.group(2), min, names);
            int step = stepped ? value(range.group(3), 0, List.of()) : 1;
            if (from < min) throw refusal("beginning of range (" + from + ") below minimum (" + min + ")", part);
            if (to > max) throw refusal("end of range (" + to + ") above maximum (" + max + ")", part);
            if (from > to) throw refusal("the range ends before it begins", part);
            if (step == 0) throw refusal("the step must be positive", part);
            for (int value = from; value <= to; value += step) bits |= 1L << value;
            wildcard |= open && step == 1;
        }
        return new CronField(bits, wildcard);
    }

    private static int value(String word, int min, List<String> names) throws CommandFailure {
        int named = names.indexOf(word.toLowerCase(Locale.ROOT));
        if (named >= 0) return min + named;
        if (!word.matches("[0-9]{1,9}")) throw refusal("not a value of this field", word);
        return Integer.parseInt(word);
    }

    private static CommandFailure refusal(String why, String text) {
        return CommandFailure.of(1, why + ": " + text);
    }

    boolean has(int value) {
        return (bits >>> value & 1) != 0;
    }
}

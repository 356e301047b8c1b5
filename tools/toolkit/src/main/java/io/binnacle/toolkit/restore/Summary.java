package io.binnacle.toolkit.restore;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.RawText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.toolkit.cli.OutputFormat;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** A command's result, collected once for both output formats: labelled lines and tables, or one JSON object. */
public final class Summary {
    private static final int LABEL_COLUMNS = 20;

    private final OutputFormat format;
    private final JsonObject json = new JsonObject();
    private final StringBuilder text = new StringBuilder();

    public Summary(Invocation call) throws CommandFailure {
        format = OutputFormat.of(call.flags());
    }

    /** The label in a table is the field's name in words: "start revision" for {@code startRevision}. */
    public Summary put(String field, String value) {
        json.put(field, value);
        return line(field, value);
    }

    public Summary put(String field, long value) {
        json.put(field, value);
        return line(field, Long.toString(value));
    }

    public Summary put(String field, boolean value) {
        json.put(field, value);
        return line(field, value ? "yes" : "no");
    }

    public Summary size(String field, long bytes) {
        json.put(field + "Bytes", bytes);
        return line(field, HumanBytes.format(bytes));
    }

    public Summary texts(String field, List<String> values) {
        json.list(field, values);
        for (int at = 0; at < values.size(); at++) line(at == 0 ? field : "", values.get(at));
        return this;
    }

    /** Adds a field that people are told in other words. */
    public Summary put(String field, JsonObject value, String words) {
        json.put(field, value);
        return line(field, words);
    }

    public Summary put(String field, long value, String words) {
        json.put(field, value);
        return line(field, words);
    }

    public Summary time(String field, Instant time) {
        json.put(field, time.toString());
        return line(field, Wording.time(time));
    }

    /** Adds a moment's revision and time. The history inside a later base has no times. */
    public Summary moment(Plan plan, long revision, Instant time) {
        put("revision", revision);
        if (!plan.rewinds()) return time("time", time);
        json.put("time", time.toString()).put("timeRecorded", false);
        return line("time", "not recorded; before " + Wording.time(time.plusSeconds(1)));
    }

    /** Adds a field that would only mislead people. */
    public Summary forPrograms(String field, String value) {
        json.put(field, value);
        return this;
    }

    /** Adds objects, which people get as a paragraph of printable lines. */
    public Summary list(String field, List<JsonObject> objects, List<String> lines) {
        json.list(field, objects);
        if (!lines.isEmpty()) text.append('\n');
        for (String line : lines) text.append(line).append('\n');
        return this;
    }

    private Summary line(String field, String value) {
        String label = field.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
        text.append(label).repeat(' ', Math.max(1, LABEL_COLUMNS - label.length()));
        text.append(printable(value)).append('\n');
        return this;
    }

    /** Quotes a text if it has characters that a terminal would not simply show. */
    public static String printable(String text) {
        String quoted = GoQuote.quote(RawText.bytes(text));
        return quoted.length() == text.length() + 2 ? text : quoted;
    }

    public void print(Output out) {
        out.print(format == OutputFormat.JSON ? json + "\n" : text.toString()).flush();
    }
}

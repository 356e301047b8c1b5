package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.restore.Difference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** A command's result, collected once for both output formats: labelled lines and tables, or one JSON object. */
final class CommandResult {
    private static final int LABEL_COLUMNS = 20;

    private final OutputFormat format;
    private final JsonObject json = new JsonObject();
    private final StringBuilder text = new StringBuilder();

    CommandResult(Invocation call) throws CommandFailure {
        format = OutputFormat.of(call.flags());
    }

    /** The label in a table is the field's name in words: "start revision" for {@code startRevision}. */
    CommandResult put(String field, String value) {
        json.put(field, value);
        return line(field, value);
    }

    CommandResult put(String field, long value) {
        json.put(field, value);
        return line(field, Long.toString(value));
    }

    CommandResult put(String field, boolean value) {
        json.put(field, value);
        return line(field, value ? "yes" : "no");
    }

    CommandResult counts(ToLongFunction<Difference.Kind> count) {
        for (Difference.Kind kind : Difference.Kind.values()) put(ReportText.of(kind), count.applyAsLong(kind));
        return this;
    }

    CommandResult size(String field, long bytes) {
        json.put(field + "Bytes", bytes);
        return line(field, HumanBytes.format(bytes));
    }

    CommandResult duration(String field, Duration taken) {
        json.put(field + "Millis", taken.toMillis());
        return line(field, String.format(Locale.ROOT, "%.1f s", taken.toMillis() / 1000.0));
    }

    CommandResult texts(String field, List<String> values) {
        json.list(field, values);
        for (int at = 0; at < values.size(); at++) line(at == 0 ? field : "", values.get(at));
        return this;
    }

    /** Adds a field that has {@code value} in JSON and {@code words} in the table. */
    CommandResult put(String field, JsonObject value, String words) {
        json.put(field, value);
        return line(field, words);
    }

    CommandResult put(String field, long value, String words) {
        json.put(field, value);
        return line(field, words);
    }

    CommandResult time(String field, Instant time) {
        json.put(field, time.toString());
        return line(field, HistoryText.time(time));
    }

    /** Adds a moment's revision and time. The history inside a later base has no times. */
    CommandResult moment(Plan plan, long revision, Instant time) {
        put("revision", revision);
        if (!plan.rewinds()) return time("time", time);
        json.put("time", time.toString()).put("timeRecorded", false);
        return line("time", "not recorded; before " + HistoryText.time(time.plusSeconds(1)));
    }

    /** Adds a field to the JSON only. */
    CommandResult forPrograms(String field, String value) {
        json.put(field, value);
        return this;
    }

    /** Adds a list: the objects in JSON, and the lines, which must be printable, in the table. */
    CommandResult list(String field, List<JsonObject> objects, List<String> lines) {
        json.list(field, objects);
        if (!lines.isEmpty()) text.append('\n');
        for (String line : lines) text.append(line).append('\n');
        return this;
    }

    private CommandResult line(String field, String value) {
        String label = field.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
        text.append(label).repeat(' ', Math.max(1, LABEL_COLUMNS - label.length()));
        text.append(Log.printable(value)).append('\n');
        return this;
    }

    void print(Output out) {
        out.print(format == OutputFormat.JSON ? json + "\n" : text.toString()).flush();
    }
}

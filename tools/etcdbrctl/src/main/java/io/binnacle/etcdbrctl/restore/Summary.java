package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.GoQuote;
import io.binnacle.base.command.HumanBytes;
import io.binnacle.base.command.Invocation;
import io.binnacle.base.command.Output;
import io.binnacle.base.command.RawText;
import io.binnacle.base.command.TextTable;
import io.binnacle.etcdbrctl.cli.JsonObject;
import io.binnacle.etcdbrctl.cli.OutputFormat;
import java.util.List;
import java.util.Locale;

/** A command's result, collected once for both output formats: labelled lines and tables, or one JSON object. */
final class Summary {
    private static final int LABEL_COLUMNS = 20;

    private final OutputFormat format;
    private final JsonObject json = new JsonObject();
    private final StringBuilder text = new StringBuilder();

    Summary(Invocation call) throws CommandFailure {
        format = OutputFormat.of(call.flags());
    }

    /** The label in a table is the field's name in words: "start revision" for {@code startRevision}. */
    Summary put(String field, String value) {
        json.put(field, value);
        return line(field, value);
    }

    Summary put(String field, long value) {
        json.put(field, value);
        return line(field, Long.toString(value));
    }

    Summary put(String field, boolean value) {
        json.put(field, value);
        return line(field, value ? "yes" : "no");
    }

    Summary size(String field, long bytes) {
        json.put(field + "Bytes", bytes);
        return line(field, HumanBytes.format(bytes));
    }

    Summary texts(String field, List<String> values) {
        json.texts(field, values);
        for (int at = 0; at < values.size(); at++) line(at == 0 ? field : "", values.get(at));
        return this;
    }

    void table(String field, List<JsonObject> rows, TextTable table) {
        json.objects(field, rows);
        if (!rows.isEmpty()) text.append(table.text());
    }

    private Summary line(String field, String value) {
        String label = field.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
        text.append(label).repeat(' ', Math.max(1, LABEL_COLUMNS - label.length()));
        text.append(printable(value)).append('\n');
        return this;
    }

    /** Quotes a text if it has characters that a terminal would not simply show. */
    static String printable(String text) {
        String quoted = GoQuote.quote(RawText.bytes(text));
        return quoted.length() == text.length() + 2 ? text : quoted;
    }

    void print(Output out) {
        out.print(format == OutputFormat.JSON ? json + "\n" : text.toString()).flush();
    }
}

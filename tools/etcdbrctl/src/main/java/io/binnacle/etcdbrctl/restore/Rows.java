package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.GoQuote;
import io.binnacle.base.command.HumanBytes;
import io.binnacle.base.command.Invocation;
import io.binnacle.base.command.RawText;
import io.binnacle.base.json.JsonObject;
import io.binnacle.etcdbrctl.cli.OutputFormat;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Makes a line of output for each key.
 *
 * @param layout for whom
 * @param values whether to show values, which may be secrets
 */
record Rows(Layout layout, boolean values) {
    static final Flag VALUES = Flag.bool("show-values", "print values, which may be secrets, and not only their sizes");

    enum Layout {
        JSON,
        /** Fields between tabs, for pipes. */
        TABS,
        /** For a terminal. The key comes last, so that rows line up although no width is known in advance. */
        COLUMNS
    }

    static Rows of(Invocation call) throws CommandFailure {
        Layout text = call.console().terminal() && Console.onTerminal(1) ? Layout.COLUMNS : Layout.TABS;
        boolean json = OutputFormat.of(call.flags()) == OutputFormat.JSON;
        return new Rows(json ? Layout.JSON : text, call.flags().bool(VALUES.name()));
    }

    String line(Difference difference) {
        String change = difference.kind().word();
        if (layout == Layout.JSON) {
            return json(difference.key())
                    .put("change", change)
                    .put("from", json(difference.from()))
                    .put("to", json(difference.to()))
                    .toString();
        }
        return line(change, difference.key(), text(difference.from()) + " -> " + text(difference.to()));
    }

    String skipped(Bytes key, String reason) {
        return layout == Layout.JSON
                ? json(key).put("change", "skipped").put("reason", reason).toString()
                : line("skipped", key, Summary.printable(reason));
    }

    private String line(String change, Bytes key, String detail) {
        return layout == Layout.TABS
                ? change + "\t" + text(key) + "\t" + detail
                : "%-7s  %-56s  %s".formatted(change, detail, text(key));
    }

    static String text(Bytes key) {
        return Summary.printable(RawText.of(key));
    }

    private String text(@Nullable KeyValue pair) {
        if (pair == null) return "none";
        String value = values
                ? GoQuote.quote(pair.value().toByteArray())
                : HumanBytes.format(pair.value().length());
        return value + " of revision " + pair.modRevision()
                + (pair.lease() == 0 ? "" : ", lease " + Long.toHexString(pair.lease()));
    }

    /** Begins an object about a key. A key that is not UTF-8 is also given in Base64. */
    static JsonObject json(Bytes key) {
        JsonObject json = new JsonObject().put("key", key.toUtf8());
        return RawText.isUtf8(RawText.of(key)) ? json : json.put("keyBase64", base64(key));
    }

    private @Nullable JsonObject json(@Nullable KeyValue pair) {
        if (pair == null) return null;
        JsonObject json = new JsonObject()
                .put("modRevision", pair.modRevision())
                .put("valueBytes", pair.value().length());
        if (pair.lease() != 0) json.put("lease", Long.toHexString(pair.lease()));
        return values ? json.put("valueBase64", base64(pair.value())) : json;
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}

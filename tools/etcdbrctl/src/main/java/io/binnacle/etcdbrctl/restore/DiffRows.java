package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.Diff;
import io.binnacle.kubernetes.View;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.restore.DecoderFlags;
import io.binnacle.toolkit.restore.Difference;
import java.util.Base64;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a line of output for each key.
 *
 * @param layout for whom
 * @param values whether to show values, which may be secrets
 * @param decoder null unless each line is followed by a diff of the values
 */
record DiffRows(Layout layout, boolean values, @Nullable Decoder decoder) {
    private static final Flag VALUES =
            Flag.bool("show-values", "print values, which may be secrets, and not only their sizes");
    private static final Flag DIFF = Flag.bool(
            "show-diff",
            "print the lines that differ, with Kubernetes objects as YAML and Secrets masked unless --show-values");

    enum Layout {
        JSON,
        /** Fields between tabs, for pipes. */
        TABS,
        /** For a terminal. The key comes last, so that rows line up although no width is known in advance. */
        COLUMNS
    }

    static Flag[] flags() {
        return new Flag[] {VALUES, DIFF, DecoderFlags.ENCRYPTION_CONFIG};
    }

    static DiffRows of(Invocation call) throws CommandFailure {
        Layout text = call.console().terminal() && Console.onTerminal(1) ? Layout.COLUMNS : Layout.TABS;
        boolean json = OutputFormat.of(call.flags()) == OutputFormat.JSON;
        boolean diff = call.flags().bool(DIFF.name());
        return new DiffRows(
                json ? Layout.JSON : text,
                call.flags().bool(VALUES.name()),
                diff ? DecoderFlags.read(call.flags()) : null);
    }

    String line(Difference difference) {
        String change = ReportText.of(difference.kind());
        String diff = decoder == null
                ? ""
                : Diff.of(decoder.decode(difference.from(), values), decoder.decode(difference.to(), values), View.YAML)
                        .unified();
        if (layout == Layout.JSON) {
            JsonObject json = json(difference.key())
                    .put("change", change)
                    .put("from", json(difference.from()))
                    .put("to", json(difference.to()));
            return (decoder == null ? json : json.put("diff", diff)).toString();
        }
        return line(change, difference.key(), text(difference.from()) + " -> " + text(difference.to()))
                + diff.lines().map(each -> "\n    " + each).collect(Collectors.joining());
    }

    String skipped(Bytes key, String reason) {
        return layout == Layout.JSON
                ? json(key).put("change", "skipped").put("reason", reason).toString()
                : line("skipped", key, Log.printable(reason));
    }

    private String line(String change, Bytes key, String detail) {
        return layout == Layout.TABS
                ? change + "\t" + text(key) + "\t" + detail
                : "%-7s  %-56s  %s".formatted(change, detail, text(key));
    }

    static String text(Bytes key) {
        return Log.printable(RawText.of(key));
    }

    private String text(@Nullable KeyValue pair) {
        if (pair == null) return "none";
        String value = values && decoder == null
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

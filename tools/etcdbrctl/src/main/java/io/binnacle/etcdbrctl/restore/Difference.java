package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.command.GoQuote;
import io.binnacle.base.command.HumanBytes;
import io.binnacle.base.command.RawText;
import io.binnacle.etcdbrctl.cli.JsonObject;
import io.binnacle.etcdbrctl.cli.OutputFormat;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One key in two states. It counts as unchanged if value and lease are the same, whatever its revisions.
 *
 * @param from the key in the first state, or null
 * @param to the key in the second state, or null
 */
record Difference(@Nullable KeyValue from, @Nullable KeyValue to) {
    /** What leads from the first state to the second. */
    enum Kind {
        ADDED,
        CHANGED,
        REMOVED,
        UNCHANGED;

        static final List<Kind> CHANGES = List.of(ADDED, CHANGED, REMOVED);

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    interface Visitor {
        void accept(Difference difference) throws IOException;
    }

    /** Visits every key of either state, in order. */
    static void each(OrderedPairs first, OrderedPairs second, Visitor visitor) throws IOException {
        KeyValue from = first.next();
        KeyValue to = second.next();
        while (from != null || to != null) {
            int order = order(from, to);
            visitor.accept(new Difference(order <= 0 ? from : null, order >= 0 ? to : null));
            if (order <= 0) from = first.next();
            if (order >= 0) to = second.next();
        }
    }

    private static int order(@Nullable KeyValue from, @Nullable KeyValue to) {
        if (from == null) return 1;
        return to == null ? -1 : from.key().compareTo(to.key());
    }

    Bytes key() {
        return Check.present(from == null ? to : from).key();
    }

    Kind kind() {
        if (from == null) return Kind.ADDED;
        if (to == null) return Kind.REMOVED;
        return from.value().equals(to.value()) && from.lease() == to.lease() ? Kind.UNCHANGED : Kind.CHANGED;
    }

    /** One line of output. Values may be secrets, so they are shown only on request. */
    String line(OutputFormat format, boolean values) {
        if (format == OutputFormat.JSON) {
            return json(key())
                    .put("change", kind().word())
                    .put("from", json(from, values))
                    .put("to", json(to, values))
                    .toString();
        }
        return kind().word() + "\t" + text(key()) + "\t" + text(from, values) + " -> " + text(to, values);
    }

    static String text(Bytes key) {
        return Summary.printable(RawText.of(key));
    }

    private static String text(@Nullable KeyValue pair, boolean values) {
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

    private static @Nullable JsonObject json(@Nullable KeyValue pair, boolean values) {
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

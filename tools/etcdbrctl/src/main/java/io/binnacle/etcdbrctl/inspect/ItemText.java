package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.GoQuote;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** How the commands present what an archive holds. */
final class ItemText {
    private ItemText() {}

    /** Escapes text that came from a store, which must not control the terminal. */
    static String text(String stored) {
        String quoted = GoQuote.quote(stored);
        return quoted.substring(1, quoted.length() - 1).replace("\\\"", "\"");
    }

    static String state(Catalog catalog, Item item) {
        if (catalog.missing(item)) return "missing";
        Fact.Verified verdict = catalog.verdict(item);
        if (verdict != null) return verdict.passed() ? "verified" : "failed";
        return item.timeline() == 0 ? "stray" : "stored";
    }

    /** Writes the {@link #fields} as one object. */
    static JsonWriter write(JsonWriter json, Catalog catalog, Item item) {
        fields(catalog, item).forEach(json.open('{')::field);
        return json.close('}');
    }

    /** What is known of an object, by JSON name. */
    static Map<String, Object> fields(Catalog catalog, Item item) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", item.path());
        fields.put("kind", item.name().base() ? "base" : "delta");
        fields.put("state", state(catalog, item));
        fields.put("timeline", item.timeline());
        fields.put("firstRevision", item.first());
        fields.put("lastRevision", item.last());
        if (item.events() > 0) {
            fields.put("changes", item.events());
            fields.put("firstTime", item.firstTime());
        }
        fields.put("time", item.time());
        fields.put("storedBytes", item.storedBytes());
        if (item.rawBytes() > 0) fields.put("rawBytes", item.rawBytes());
        fields.put(
                "compression", Objects.toString(item.name().codec(), "unknown").toLowerCase(Locale.ROOT));
        fields.put("encrypted", item.name().encrypted());
        fields.put("final", item.name().isFinal());
        if (!item.keyId().isEmpty()) fields.put("keyId", item.keyId());
        if (item.sha256() != null) fields.put("sha256", item.sha256());
        if (!item.writer().isEmpty()) fields.put("writer", item.writer());
        Fact.Verified verdict = catalog.verdict(item);
        if (verdict != null) {
            fields.put("verificationTime", verdict.time());
            fields.put("verificationRevision", verdict.revision());
            if (!verdict.passed()) fields.put("verificationFailure", verdict.failure());
        }
        return fields;
    }
}

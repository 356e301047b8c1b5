package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Diff;
import io.binnacle.kubernetes.View;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The lines in which a key differs between two moments. */
public record KeyDiff(Source source) {

    /** Takes {@code key}, {@code from}, {@code to}, {@code reveal} and {@code managedFields}. */
    public String answer(Query query) throws IOException {
        Bytes key = query.key("key");
        if (query.text("from").isEmpty()) throw Problem.invalid("give \"from\": the revision or time to compare with");
        KeyValue from = source.at(query.text("from")).get(key);
        KeyValue to = source.at(query.text("to")).get(key);
        Decoded before = decode(from, query.flag("reveal"));
        Decoded after = decode(to, query.flag("reveal"));
        Diff diff = Diff.of(before, after, new View(View.Syntax.YAML, query.flag("managedFields")));
        JsonWriter json = new JsonWriter(new StringBuilder())
                .open('{')
                .field("key", Keys.text(key))
                .field("from", from == null ? null : from.modRevision())
                .field("to", to == null ? null : to.modRevision())
                .field("masked", (before != null && before.isMasked()) || (after != null && after.isMasked()))
                .field("truncated", diff.truncated());
        json.name("hunks").open('[');
        for (Diff.Hunk hunk : diff.hunks()) {
            json.open('{').field("fromLine", hunk.beforeStart()).field("toLine", hunk.afterStart());
            json.name("lines").open('[');
            for (Diff.Line line : hunk.lines()) {
                json.open('{')
                        .field("op", line.sign())
                        .field("text", line.text())
                        .close('}');
            }
            json.close(']').close('}');
        }
        return json.close(']').close('}').toString();
    }

    private @Nullable Decoded decode(@Nullable KeyValue pair, boolean reveal) {
        if (pair == null) return null;
        Decoded decoded = source.decoder().decode(pair);
        return reveal ? decoded.revealed() : decoded;
    }
}

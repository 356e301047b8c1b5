package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Diff;
import io.binnacle.kubernetes.View;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The lines in which a key differs between two moments. */
public record DiffRoute(Source source) {

    /** Takes {@code key}, {@code from}, {@code to}, {@code reveal} and {@code managedFields}. At 0, no key exists. */
    public Contract.Diff answer(Query query) throws IOException {
        Bytes key = query.key("key");
        if (query.text("from").isEmpty()) throw Problem.invalid("give \"from\": the revision or time to compare with");
        return between(
                query.text("from").equals("0")
                        ? null
                        : source.at(query.text("from")).get(key),
                source.at(query.text("to")).get(key),
                query);
    }

    /** The same for two values that are at hand. */
    public Contract.Diff between(@Nullable KeyValue from, @Nullable KeyValue to, Query query) throws Problem {
        Decoded before = source.decoder().decode(from, query.flag("reveal"));
        Decoded after = source.decoder().decode(to, query.flag("reveal"));
        Diff diff = Diff.of(before, after, new View(View.Syntax.YAML, query.flag("managedFields")));
        return new Contract.Diff(
                query.key("key"),
                from == null ? null : from.modRevision(),
                to == null ? null : to.modRevision(),
                (before != null && before.isMasked()) || (after != null && after.isMasked()),
                diff.truncated(),
                diff.hunks());
    }
}

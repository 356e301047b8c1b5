package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract.Child;
import io.binnacle.console.contract.ObjectContract.Preview;
import io.binnacle.console.contract.ObjectContract.Previews;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The start of each value on a page of a folder. Values are decoded whole before they are cut, to find the secrets. */
public record PreviewRoute(Source source) {
    private static final int TEXT_POINTS_MAX = 160;
    private static final long READ_BYTES_MAX = 4 << 20;
    private static final long READ_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final Pattern SPACE = Pattern.compile("\\s+");

    public Previews answer(Query query) throws IOException {
        RevisionView moment = source.at(query.text("at"));
        Bytes prefix = query.prefix("prefix");
        List<Child> page = new ArrayList<>();
        KeyRange range = Keys.under(prefix, query.prefix("from"));
        new TreeRoute(source).counted(page, moment.index(), prefix, range, TreeRoute.PAGE);
        Set<Bytes> wanted = new HashSet<>();
        long readBytes = 0;
        for (Child child : page) {
            if (child.folder() || child.bytes() == null || readBytes + child.bytes() > READ_BYTES_MAX) continue;
            readBytes += child.bytes();
            wanted.add(child.key());
        }
        List<Preview> previews = new ArrayList<>();
        long began = System.nanoTime();
        for (KeyRange run : runs(page, wanted, moment.origin())) {
            moment.each(
                    run,
                    wanted::contains,
                    pair -> previews.add(new Preview(pair.key().compact(), start(pair))));
            if (System.nanoTime() - began > READ_NANOS_MAX) break;
        }
        return new Previews(previews);
    }

    /** A cluster would list all keys of the folders within a range. A file is read whole for each range. */
    private static List<KeyRange> runs(List<Child> page, Set<Bytes> wanted, Origin origin) {
        List<KeyRange> runs = new ArrayList<>();
        boolean joins = false;
        for (Child child : page) {
            if (child.folder() && origin == Origin.CLUSTER) joins = false;
            if (!wanted.contains(child.key())) continue;
            runs.add(new KeyRange(joins ? runs.removeLast().from() : child.key(), Keys.after(child.key())));
            joins = true;
        }
        return runs;
    }

    private String start(KeyValue pair) {
        Decoded value = source.decoder().decode(pair);
        if (value.format() == ValueFormat.BINARY) return "(binary)";
        String line = SPACE.matcher(value.text(View.JSON)).replaceAll(" ").strip();
        if (line.codePointCount(0, line.length()) <= TEXT_POINTS_MAX) return line;
        return line.substring(0, line.offsetByCodePoints(0, TEXT_POINTS_MAX)) + "…";
    }
}

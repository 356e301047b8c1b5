package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.RevisionTime;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.toolkit.cli.Log;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** How the commands put a history into words and JSON. */
public final class HistoryText {
    private HistoryText() {}

    public static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String revisions(long first, long last) {
        return first == last ? "revision " + first : "revisions " + first + " to " + last;
    }

    /** Such as "2026-05-04T03:14:07Z to 03:14:09Z". */
    static String times(RevisionTime first, RevisionTime last) {
        String from = time(first.time());
        String to = time(last.time());
        String begin = first.dated() ? from : "before " + time(first.time().plusSeconds(1));
        if (from.equals(to)) return begin;
        int clock = to.indexOf('T') + 1;
        return begin + " to " + (from.regionMatches(0, to, 0, clock) ? to.substring(clock) : to);
    }

    static String sentence(Burst burst) {
        return times(burst.first(), burst.last()) + ": " + what(burst) + " ("
                + revisions(burst.first().revision(), burst.last().revision()) + ")";
    }

    private static String what(Burst burst) {
        String name = Log.printable(burst.group().name());
        String where = switch (burst.group().type()) {
            case ALL, KIND -> burst.prefix().isEmpty() ? "" : " under " + DiffRows.text(burst.prefix());
            case NAMESPACE, WHOLE_NAMESPACE -> " of namespace " + name;
        };
        if (burst.kind() == ChangeLogEntry.Kind.UPDATED) return burst.count() + " updates of keys" + where;
        String keys = burst.count() + (burst.count() == 1 ? " key" : " keys");
        if (burst.group().type() == Burst.Type.WHOLE_NAMESPACE) {
            return "namespace " + name + " marked for deletion, and " + keys + " of it deleted";
        }
        return burst.count() == 0
                ? "marked for deletion"
                : keys + where + " " + ReportText.of(burst.kind())
                        + (burst.requests() > 1 ? " by " + burst.requests() + " requests" : "");
    }

    static String sentence(ChangeLogEntry.Gap gap) {
        return "no changes are known for " + revisions(gap.first(), gap.last()) + ": " + Log.printable(gap.reason());
    }

    static JsonObject json(RevisionTime stamp) {
        return put(new JsonObject(), stamp);
    }

    static JsonObject put(JsonObject json, RevisionTime stamp) {
        return json.put("revision", stamp.revision())
                .put(stamp.dated() ? "time" : "timeAtLatest", stamp.time().toString());
    }

    static JsonObject json(Burst burst) {
        JsonObject json = new JsonObject()
                .put("change", ReportText.of(burst.kind()))
                .put("count", burst.count())
                .put("requests", burst.requests());
        String name = RawText.shown(burst.group().name());
        switch (burst.group().type()) {
            case ALL, KIND -> {
                if (!burst.prefix().isEmpty()) json.put("prefix", RawText.shown(RawText.of(burst.prefix())));
            }
            case NAMESPACE -> json.put("namespace", name);
            case WHOLE_NAMESPACE -> json.put("namespace", name).put("wholeNamespace", true);
        }
        return json.put("first", json(burst.first())).put("last", json(burst.last()));
    }
}

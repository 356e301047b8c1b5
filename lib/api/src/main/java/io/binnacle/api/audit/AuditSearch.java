package io.binnacle.api.audit;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes of one key in the lines of any members, in any order. Not thread-safe.
 *
 * <p>Indexes start over after a restore, often under the same ids. So two runs of members count as one history only if
 * they have recorded the same entry, or if one went on with the data of the other.
 */
public final class AuditSearch {
    /** How a line begins. What precedes it is a collector's prefix, or a line that a crash has cut off. */
    private static final String START = "{\"time\":\"";

    /** Runs are compared at one index in so many, at each start of a member, and at each change of the key. */
    private static final int SAMPLE = 256;

    /** The lines of one process. */
    private static final class Run {
        final AuditHistory history = new AuditHistory();

        /** Its cluster, member and restore; empty until a line has told them. */
        String owner = "";

        boolean resumed;

        /** Another run of the same history, or null for the one that stands for them all. */
        @Nullable
        Run parent;

        Run root() {
            Run root = this;
            while (root.parent != null) root = root.parent;
            return root;
        }

        void join(@Nullable Run other) {
            if (other != null && !other.root().equals(root())) root().parent = other.root();
        }
    }

    private final Bytes key;
    private final Map<String, Run> runs = new HashMap<>();
    private final Map<String, Run> byEntry = new HashMap<>();

    public AuditSearch(Bytes key) {
        this.key = key;
    }

    /**
     * Takes a line, and returns whether it has a record. One that cannot be read accounts for nothing, and so becomes a
     * gap.
     */
    public boolean add(String text) {
        int start = text.lastIndexOf(START);
        if (start < 0 && text.contains("\"run\"")) start = text.indexOf('{'); // a collector has written it anew
        if (start < 0) return false;
        try {
            Json line = Json.parse(Bytes.utf8(text.substring(start)));
            if (line.get("run").text().isEmpty()) return false;
            Long index = line.get("index").whole();
            if (index != null) add(line, index);
            return true;
        } catch (BadJson | DateTimeException | IllegalArgumentException damaged) {
            return false;
        }
    }

    private void add(Json line, long index) {
        Instant time = Instant.parse(line.get("time").text());
        KeyChange change = KeyChange.of(line, time, key);
        String known = line.get("known").text();
        Instant knownUpTo = known.isEmpty() ? null : Instant.parse(known);
        Run run = runs.computeIfAbsent(line.get("run").text(), unused -> new Run());
        Long after = line.get("after").whole();
        run.history.add(new AuditHistory.Span(after == null ? index - 1 : after, time, index, time));
        run.history.knowUpTo(knownUpTo);
        if (change != null) run.history.add(change);
        if (line.get("op").text().equals("diverged")) run.history.diverge();
        if (!line.get("cluster").text().isEmpty()) {
            run.owner =
                    line.get("cluster").text() + "/" + line.get("member").text() + "/" + line.wholeOrZero("restore");
            run.resumed = line.get("resumed").isTrue();
            run.history.skip(line.get("skip").texts());
        }
        String request = line.get("request").text();
        boolean compared =
                change != null || index % SAMPLE == 0 || line.get("op").text().equals("member-start");
        if (compared && !request.isEmpty()) run.join(byEntry.putIfAbsent(index + "/" + request, run));
    }

    /** The histories, oldest first. */
    public List<AuditHistory> histories() {
        List<Run> inOrder = runs.values().stream()
                .sorted(Comparator.comparing(run -> run.history.extent().began()))
                .toList();
        Map<String, Run> latest = new HashMap<>();
        for (Run run : inOrder) {
            Run before = latest.put(run.owner, run);
            if (run.resumed) run.join(before);
        }
        Map<Run, AuditHistory> joined = new LinkedHashMap<>();
        for (Run run : inOrder)
            joined.computeIfAbsent(run.root(), unused -> new AuditHistory()).add(run.history);
        return List.copyOf(joined.values());
    }
}

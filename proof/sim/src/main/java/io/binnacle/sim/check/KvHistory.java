package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.sim.world.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Every change a store has made, by revision, as received by a watcher of all keys. Yields the state at any revision.
 * Each change must follow from the preceding state.
 */
public final class KvHistory {

    private final List<List<Event>> changes = new ArrayList<>();
    /** The pairs of each key by revision; null for a deletion. */
    private final TreeMap<String, TreeMap<Long, @Nullable KeyValue>> keys = new TreeMap<>();
    /** The most recently viewed state and its revision. */
    private final TreeMap<String, KeyValue> looked = new TreeMap<>();

    private long lookedAt = 1;

    /** The history of an empty store, which is at revision 1. */
    public KvHistory() {
        changes.add(List.of());
        changes.add(List.of());
    }

    /** Converts a key to a string that sorts in byte order. */
    public static String name(ByteString key) {
        return key.toString(StandardCharsets.ISO_8859_1);
    }

    /** The newest revision. */
    public long revision() {
        return changes.size() - 1L;
    }

    /** The changes at a revision, in order. */
    public List<Event> changes(long revision) {
        return revision < 2 || revision > revision() ? List.of() : changes.get((int) revision);
    }

    /** Adds the next revision. */
    public void append(long revision, List<Event> events) {
        if (revision != revision() + 1) {
            throw new Violation(
                    "history", "after revision " + revision() + " a watcher of all keys received " + revision);
        }
        if (events.isEmpty()) throw new Violation("history", "revision " + revision + " changed nothing");
        for (Event event : events) add(revision, event);
        changes.add(List.copyOf(events));
    }

    private void add(long revision, Event event) {
        String key = name(event.getKv().getKey());
        KeyValue before = at(key, revision);
        KeyValue after = event.getKv();
        boolean put = event.getType() == Event.EventType.PUT;
        long create = before == null ? revision : before.getCreateRevision();
        long version = before == null ? 1 : before.getVersion() + 1;
        boolean follows = put ? after.getCreateRevision() == create && after.getVersion() == version : before != null;
        KeyValue atStart = after.getCreateRevision() == revision ? null : at(key, revision - 1);
        boolean showsPrevious = event.hasPrevKv() ? event.getPrevKv().equals(atStart) : atStart == null;
        if (after.getModRevision() != revision || !follows || !showsPrevious) {
            throw new Violation(
                    "history",
                    "at revision " + revision + " event " + event + " is inconsistent with the previous state "
                            + before);
        }
        keys.computeIfAbsent(key, _ -> new TreeMap<>()).put(revision, put ? after : null);
    }

    /** The key-value pair at a revision; null if the key did not exist. */
    public @Nullable KeyValue at(String key, long revision) {
        var versions = keys.get(key);
        var version = versions == null ? null : versions.floorEntry(revision);
        return version == null ? null : version.getValue();
    }

    /** Whether a key has ever been attached to a lease. */
    boolean hadLease(String key, long lease) {
        var versions = keys.get(key);
        return versions != null
                && versions.values().stream().anyMatch(pair -> pair != null && pair.getLease() == lease);
    }

    /**
     * All pairs at a revision, by key, valid until the next call. Callers must restore what they change. Fast for a
     * revision close to the previous call's.
     */
    NavigableMap<String, KeyValue> look(long revision) {
        while (lookedAt < revision) restore(changes(++lookedAt), lookedAt);
        while (lookedAt > revision) restore(changes(lookedAt), --lookedAt);
        return looked;
    }

    /** Gives the keys of these events, in the state that is looked at, their pairs of a revision. */
    void restore(List<Event> events, long revision) {
        for (Event event : events) {
            String key = name(event.getKv().getKey());
            looked.compute(key, (_, _) -> at(key, revision));
        }
    }

    /** The pairs of a range at a revision, in the order of their keys. */
    List<KeyValue> pairs(ByteString key, ByteString rangeEnd, long revision) {
        List<KeyValue> pairs = new ArrayList<>();
        for (var versions : KvModel.within(keys, key, rangeEnd)) {
            var version = versions.floorEntry(revision);
            if (version != null && version.getValue() != null) pairs.add(version.getValue());
        }
        return pairs;
    }
}

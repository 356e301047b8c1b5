package io.binnacle.prove.kubernetes;

import io.binnacle.base.Check;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The states of one collection as a watch reported them, against which writes and lists are checked. A state maps
 * names to resource versions. Thread-safe.
 */
final class Ledger {
    private final NavigableMap<Long, Map<String, Long>> states = new TreeMap<>();
    private final NavigableMap<Long, String> acknowledged = new TreeMap<>();
    /** The versions of states that came from a list. The changes just before them were not watched. */
    private final Set<Long> listed = new HashSet<>();

    /** Starts or restarts the watch from a list. */
    synchronized void listed(long version, Map<String, Long> state) {
        states.put(version, state);
        listed.add(version);
    }

    synchronized void acknowledged(String name, long version) {
        Check.that(acknowledged.put(version, name) == null, "two writes got version " + version);
    }

    synchronized void watched(String type, String name, long version) {
        String event = type + " " + name + " at " + version;
        Check.that(version > position(), event + " came after " + position());
        Map<String, Long> state = new HashMap<>(states.lastEntry().getValue());
        Long before = type.equals("DELETED") ? state.remove(name) : state.put(name, version);
        Check.that((before == null) == type.equals("ADDED"), event + " does not fit the events before it");
        states.put(version, state);
    }

    /** The version that the watch has reached. */
    synchronized long position() {
        return states.lastKey();
    }

    synchronized int relists() {
        return listed.size() - 1;
    }

    /** Checks the writes that the watch has passed, and returns how many it reported. */
    synchronized int checkWrites() {
        int reported = 0;
        for (var write : acknowledged.headMap(position(), true).entrySet()) {
            long version = write.getKey();
            if (isUnwatched(version)) continue;
            Check.that(stateAt(version).getOrDefault(write.getValue(), 0L) == version, "the watch lost " + write);
            reported++;
        }
        return reported;
    }

    /** Checks a list that the watch has passed. Returns false if its version was skipped by a restart. */
    synchronized boolean checkList(long version, Map<String, Long> list) {
        if (isUnwatched(version)) return false;
        Check.that(
                list.equals(stateAt(version)), "the list at " + version + " is " + list + ", not " + stateAt(version));
        return true;
    }

    private boolean isUnwatched(long version) {
        return listed.contains(states.ceilingKey(version));
    }

    private Map<String, Long> stateAt(long version) {
        return Objects.requireNonNull(states.floorEntry(version)).getValue();
    }
}

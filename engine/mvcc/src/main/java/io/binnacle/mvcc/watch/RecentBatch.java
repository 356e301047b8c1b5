package io.binnacle.mvcc.watch;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.Event;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One revision's events as they pass through a shard: the groups they match and the payloads built for those groups so
 * far. Confined to the shard's loop.
 */
final class RecentBatch {

    /**
     * Marks a payload too large for one step of the loop or for the heap, or one that would wait for the disk. Its
     * watchers read from the store instead.
     */
    static final Payload TOO_LONG = new Payload(0, Bytes.EMPTY, List.of());

    private static final Matched NONE = new Matched(0);

    final long revision;
    private final List<Event> changes;
    /** The first events, each created when it is needed. Further ones are rare, and every shard has such an array. */
    private final @Nullable WatchEvent[] events;

    private @Nullable Map<Integer, WatchEvent> furtherEvents;
    private final Bytes header;
    private final WatchSource source;
    private final WatchLimits limits;
    /**
     * The events matched by each group. Unused for a single-event batch, where all matching groups get the same event.
     */
    private final Map<WatchGroup, Matched> matched = new HashMap<>(2);

    private final Matched one = new Matched(1);
    private final long recordBytes;
    /** The size of the previous pairs read for all groups. The batch holds them for as long as it is being sent. */
    private long previousBytes;
    /** The number of events matched against groups so far. */
    private int looked;

    private int visited;

    private static final class Matched {
        private int[] places;
        private int count;
        private final @Nullable Payload[] payloads = new Payload[Flavor.COUNT];
        /** One bit per flavor whose payload (possibly null) has been computed. */
        private int known;

        /** Starts with the first {@code count} event positions. */
        Matched(int count) {
            this.places = new int[count];
            this.count = count;
        }

        void add(int place) {
            if (count == places.length) places = Arrays.copyOf(places, Math.max(4, 2 * count));
            places[count++] = place;
        }
    }

    /**
     * A batch of at least one event.
     *
     * @param header the encoded header of its responses
     */
    RecentBatch(PublishedBatch published, Bytes header, WatchSource source, WatchLimits limits) {
        this.revision = published.batch().revision();
        this.changes = published.batch().events();
        this.events = new WatchEvent[Math.min(changes.size(), limits.turnSteps())];
        this.header = header;
        this.recordBytes = published.bytes();
        this.source = source;
        this.limits = limits;
    }

    /** The size in bytes of the batch's records and of the previous pairs read for it. */
    long bytes() {
        return recordBytes + previousBytes;
    }

    /** Whether all matching groups have been found. */
    boolean isMatched() {
        return looked == changes.size();
    }

    /** Continues finding matching groups, adding each to the list once. Returns the number of steps left. */
    int match(RangeIndex<WatchGroup> index, List<WatchGroup> to, int steps) {
        if (changes.size() == 1) {
            looked = 1;
            index.visit(changes.getFirst().key(), to::add);
            return steps;
        }
        int left = steps;
        while (!isMatched() && left > 0) {
            int place = looked++;
            visited = 1;
            index.visit(changes.get(place).key(), group -> {
                visited++;
                if (group.since >= revision) return; // created while matching was in progress
                Matched of = matched.get(group);
                if (of == null) {
                    of = new Matched(0);
                    matched.put(group, of);
                    to.add(group);
                }
                if (of.count <= limits.turnSteps()) of.add(place);
            });
            left -= visited;
        }
        return Math.max(0, left);
    }

    /**
     * This revision's payload for a group's watchers of one flavor: null if there are no events, or possibly
     * {@link #TOO_LONG}.
     */
    @Nullable
    Payload payload(WatchGroup group, int flavor) {
        Matched of = matchedBy(group);
        int bit = 1 << flavor;
        if ((of.known & bit) == 0 && of.count > 0) {
            of.payloads[flavor] = of.count > limits.turnSteps() ? TOO_LONG : make(of, flavor);
            of.known |= bit;
        }
        return of.payloads[flavor];
    }

    private Matched matchedBy(WatchGroup group) {
        if (changes.size() == 1) return group.range.contains(changes.getFirst().key()) ? one : NONE;
        Matched of = matched.get(group);
        if (of == null) { // the group was created after the batch
            of = new Matched(0);
            for (int at = 0; at < changes.size() && of.count <= limits.turnSteps(); at++) {
                if (group.range.contains(changes.get(at).key())) of.add(at);
            }
            matched.put(group, of);
        }
        return of;
    }

    private @Nullable Payload make(Matched of, int flavor) {
        var fields = new ArrayList<io.binnacle.api.kv.Event>(of.count);
        int at = 0;
        try (PreviousPairs pairs = new PreviousPairs(source)) {
            for (; at < of.count && pairs.bytes() <= limits.recentBytes(); at++) {
                WatchEvent event = event(of.places[at]);
                if (!event.passes(flavor)) continue;
                boolean full = previousBytes + pairs.bytes() > limits.previousBytes();
                if (full && Flavor.previous(flavor) && !event.isMade(flavor)) break;
                if (event.waitsForDisk(flavor, pairs)) break;
                fields.add(event.field(flavor, pairs));
            }
            previousBytes += pairs.bytes();
        }
        if (at < of.count) return TOO_LONG;
        return fields.isEmpty() ? null : new Payload(revision, header, fields);
    }

    private WatchEvent event(int place) {
        if (place >= events.length) {
            if (furtherEvents == null) furtherEvents = new HashMap<>();
            return furtherEvents.computeIfAbsent(place, this::newEvent);
        }
        WatchEvent event = events[place];
        if (event == null) {
            event = newEvent(place);
            events[place] = event;
        }
        return event;
    }

    private WatchEvent newEvent(int place) {
        Event change = changes.get(place);
        return new WatchEvent(revision, place, change.put(), change.key(), change.keyValue(), change.create());
    }
}

package io.binnacle.raft.tracker;

import io.binnacle.raft.quorum.IdSet;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The progress of each member, in ascending ID order. The map is immutable, but its values are mutable. */
public final class ProgressMap {

    public static final ProgressMap EMPTY = new ProgressMap(IdSet.EMPTY, new Progress[0]);

    private final IdSet ids;
    private final Progress[] values;

    private ProgressMap(IdSet ids, Progress[] values) {
        this.ids = ids;
        this.values = values;
    }

    public int size() {
        return values.length;
    }

    public long idAt(int place) {
        return ids.at(place);
    }

    public Progress at(int place) {
        return values[place];
    }

    /** The progress of a member, or null. */
    public @Nullable Progress get(long id) {
        int place = ids.place(id);
        return place < 0 ? null : values[place];
    }

    /** The progress of a member that must exist. */
    public Progress of(long id) {
        return Objects.requireNonNull(get(id), "unknown member id");
    }

    public ProgressMap plus(long id, Progress progress) {
        ProgressMap without = minus(id);
        int at = -without.ids.place(id) - 1;
        Progress[] more = Arrays.copyOf(without.values, without.values.length + 1);
        System.arraycopy(without.values, at, more, at + 1, without.values.length - at);
        more[at] = progress;
        return new ProgressMap(without.ids.plus(id), more);
    }

    public ProgressMap minus(long id) {
        int place = ids.place(id);
        if (place < 0) return this;
        Progress[] fewer = Arrays.copyOf(values, values.length - 1);
        System.arraycopy(values, place + 1, fewer, place, fewer.length - place);
        return new ProgressMap(ids.minus(id), fewer);
    }

    /** Returns a copy whose values can be modified independently. */
    public ProgressMap copy() {
        Progress[] copies = new Progress[values.length];
        for (int at = 0; at < copies.length; at++) copies[at] = values[at].copy();
        return new ProgressMap(ids, copies);
    }
}

package io.binnacle.raft.tracker;

import io.binnacle.base.Check;
import java.util.ArrayDeque;

/** The in-flight appends to one member, oldest first, bounded by count and bytes. */
public final class Inflights {
    private record Append(long lastIndex, long dataBytes) {}

    private final int messagesMax;
    private final long bytesMax;
    private final ArrayDeque<Append> appends = new ArrayDeque<>();
    private long bytes; // sum of the sizes held

    /** Allows at most {@code messagesMax} appends and {@code bytesMax} bytes, which the last append may exceed. */
    public Inflights(int messagesMax, long bytesMax) {
        this.messagesMax = messagesMax;
        this.bytesMax = bytesMax;
    }

    /** Whether nothing more may be sent. */
    public boolean isFull() {
        return count() == messagesMax || bytes >= bytesMax;
    }

    public int count() {
        return appends.size();
    }

    /** Records an append whose last entry has this index. Indexes must be ascending. */
    public void add(long lastIndex, long dataBytes) {
        Check.that(!isFull(), "cannot add into a full in-flight window");
        appends.add(new Append(lastIndex, dataBytes));
        bytes += dataBytes;
    }

    /** Releases all appends up to this acknowledged index. */
    public void freeTo(long index) {
        while (!appends.isEmpty() && appends.getFirst().lastIndex() <= index) {
            bytes -= appends.removeFirst().dataBytes();
        }
    }

    /** Releases all appends. */
    public void reset() {
        appends.clear();
        bytes = 0;
    }
}

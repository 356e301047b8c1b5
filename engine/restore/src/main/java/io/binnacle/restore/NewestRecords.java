package io.binnacle.restore;

import io.binnacle.base.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds each key's newest record with an external sort: {@link #add} the records oldest first, {@link #sort}, then read
 * them in key order.
 */
final class NewestRecords implements Closeable {
    static final long HELD_BYTES_MAX = 16 << 20;

    /** The heap that an entry takes besides its key's bytes. */
    private static final int ENTRY_BYTES = 136;

    private static final int MERGED_RUNS_MAX = 16;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int END = -1;

    /** By key, and for one key newest first. */
    private static final Comparator<Entry> ORDER = (a, b) -> {
        int byKey = a.key().compareTo(b.key());
        return byKey != 0 ? byKey : Integer.compare(b.ordinal(), a.ordinal());
    };

    /** A record without its value. The ordinal is its position among all records. */
    record Entry(Bytes key, int ordinal, long main, long sub, boolean tombstone, long lease) {}

    /** Entries in key order, one for each key. */
    private interface Run {
        @Nullable
        Entry next() throws IOException;
    }

    private record Head(Entry entry, Run rest) {}

    private final Path scratch;
    private final long heldBytesMax;
    private final Map<Bytes, Entry> held = new HashMap<>();
    private final Deque<Path> spilled = new ArrayDeque<>();
    private final List<InputStream> reading = new ArrayList<>();
    private long heldBytes;
    private Run sorted = () -> null;

    NewestRecords(Path scratch, long heldBytesMax) {
        this.scratch = scratch;
        this.heldBytesMax = heldBytesMax;
    }

    void add(Entry entry) throws IOException {
        // Replacing the value alone would keep two copies of the key.
        if (held.remove(entry.key()) == null) {
            heldBytes += ENTRY_BYTES + entry.key().length();
        }
        held.put(entry.key(), entry);
        if (heldBytes > heldBytesMax) spill(takeHeld());
    }

    void sort() throws IOException {
        if (spilled.isEmpty()) {
            sorted = takeHeld();
            return;
        }
        spill(takeHeld());
        while (spilled.size() > MERGED_RUNS_MAX) {
            spill(merge(MERGED_RUNS_MAX));
            closeReaders();
        }
        sorted = merge(spilled.size());
    }

    @Nullable
    Entry next() throws IOException {
        return sorted.next();
    }

    /** Like {@link #next}, but skips deleted keys. */
    @Nullable
    Entry nextLive() throws IOException {
        Entry entry = next();
        while (entry != null && entry.tombstone()) entry = next();
        return entry;
    }

    private Run takeHeld() {
        List<Entry> entries = new ArrayList<>(held.values());
        held.clear();
        heldBytes = 0;
        entries.sort(ORDER);
        Iterator<Entry> each = entries.iterator();
        return () -> each.hasNext() ? each.next() : null;
    }

    private void spill(Run run) throws IOException {
        Path file = Files.createTempFile(scratch, "keys-", ".run");
        spilled.add(file);
        try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES))) {
            for (Entry entry; (entry = run.next()) != null; ) {
                Bytes key = entry.key();
                out.writeInt(key.length());
                out.write(key.array(), key.offset(), key.length());
                out.writeInt(entry.ordinal());
                out.writeLong(entry.main());
                out.writeLong(entry.sub());
                out.writeBoolean(entry.tombstone());
                out.writeLong(entry.lease());
            }
            out.writeInt(END);
        }
    }

    private Run read(Path file) throws IOException {
        InputStream stored = Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE);
        reading.add(stored);
        DataInputStream in = new DataInputStream(new BufferedInputStream(stored, BUFFER_BYTES));
        return () -> {
            int length = in.readInt();
            if (length == END) return null;
            byte[] key = new byte[length];
            in.readFully(key);
            return new Entry(
                    Bytes.of(key), in.readInt(), in.readLong(), in.readLong(), in.readBoolean(), in.readLong());
        };
    }

    private Run merge(int runs) throws IOException {
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::entry, ORDER));
        for (int run = 0; run < runs; run++) advance(read(spilled.remove()), heads);
        return () -> {
            if (heads.isEmpty()) return null;
            Entry newest = heads.element().entry();
            while (!heads.isEmpty() && heads.element().entry().key().equals(newest.key())) {
                advance(heads.remove().rest(), heads);
            }
            return newest;
        };
    }

    private static void advance(Run run, PriorityQueue<Head> heads) throws IOException {
        Entry entry = run.next();
        if (entry != null) heads.add(new Head(entry, run));
    }

    private void closeReaders() throws IOException {
        while (!reading.isEmpty()) reading.removeLast().close();
    }

    @Override
    public void close() throws IOException {
        closeReaders();
        while (!spilled.isEmpty()) Files.deleteIfExists(spilled.remove());
    }
}

package io.binnacle.wal;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalRecord;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The rules for turning records into log contents, and the two ways to read a log without opening it for writing. */
public final class WalReading {

    /** Receives every record in order, with the reader that has just read it. */
    interface RecordSink {
        void record(FrameReader reader, WalRecord record) throws IOException;
    }

    /** Entry types. */
    private static final int NORMAL = 0;

    private static final int CHANGE = 1;
    private static final int CHANGE_V2 = 2;

    private final WalSnapshot at;
    private final EntryPositions positions;
    private final UnaryOperator<Entry> kept;
    private final List<Entry> entries = new ArrayList<>();
    private @Nullable Bytes metadata;
    private @Nullable SegmentName withMetadata;
    private @Nullable HardState state;
    private long lastIndex;
    private boolean snapshotFound;
    /** The term of the most recently read entry at the snapshot index, or 0 if none was read. */
    private long termAtSnapshot;
    /**
     * Whether an entry up to the snapshot has replaced all {@link #entries}. They count again if a later entry follows
     * them, since etcd revives them at a start.
     */
    private boolean replaced;

    WalReading(WalSnapshot at, EntryPositions positions, UnaryOperator<Entry> kept) {
        this.at = at;
        this.kept = kept;
        this.positions = positions;
    }

    /**
     * Reads an offline log, starting after a snapshot recorded in it. A torn tail is tolerated but not repaired.
     *
     * @throws WalException if the log is corrupt or has no record of the snapshot
     */
    public static WalContents readOnly(Disk disk, Path directory, WalSnapshot at) throws IOException {
        return readOnly(disk, directory, at, UnaryOperator.identity());
    }

    /**
     * Reads an offline log that may be larger than the heap.
     *
     * @param kept gives what to keep of an entry, which must have the entry's term and index
     */
    public static WalContents readOnly(Disk disk, Path directory, WalSnapshot at, UnaryOperator<Entry> kept)
            throws IOException {
        List<SegmentName> names = select(SegmentName.among(disk.list(directory)), at.index(), directory);
        WalReading reading = new WalReading(at, new EntryPositions(), kept);
        scan(disk, directory, names, reading::take);
        if (!reading.snapshotFound) {
            throw new WalException(
                    WalException.Kind.SNAPSHOT_NOT_FOUND,
                    "wal: snapshot not found: no record of index " + at.index() + " in " + directory);
        }
        return reading.contents();
    }

    /** An entry without its data, unless it changes the membership. */
    public static Entry outline(Entry entry) {
        return entry.type() == NORMAL ? new Entry(NORMAL, entry.typeSet(), entry.term(), entry.index(), null) : entry;
    }

    /** All snapshot records covered by the last hard state's commit index, in log order. */
    public static List<WalSnapshot> validSnapshots(Disk disk, Path directory) throws IOException {
        List<SegmentName> names = SegmentName.among(disk.list(directory));
        List<WalSnapshot> snapshots = new ArrayList<>();
        HardState[] last = {new HardState(0, 0, 0)};
        scan(disk, directory, names, (reader, record) -> {
            Bytes data = Objects.requireNonNullElse(record.data(), Bytes.EMPTY);
            try {
                if (record.type() == RecordType.SNAPSHOT) {
                    snapshots.add(WalSnapshot.decode(data));
                } else if (record.type() == RecordType.STATE) {
                    last[0] = HardState.decode(data);
                }
            } catch (ProtoFormatException malformed) {
                throw malformed(reader, malformed);
            }
        });
        snapshots.removeIf(snapshot -> Long.compareUnsigned(snapshot.index(), last[0].commit()) > 0);
        return snapshots;
    }

    /** The last of {@link #validSnapshots}, or the start of the log if there are none. */
    public static WalSnapshot newestSnapshot(Disk disk, Path directory) throws IOException {
        List<WalSnapshot> valid = validSnapshots(disk, directory);
        return valid.isEmpty() ? new WalSnapshot(0, 0, null) : valid.getLast();
    }

    /** What identifies a log's owner. It stands at the start, so damage further on does not hide it. */
    public static @Nullable Bytes metadata(Disk disk, Path directory) throws IOException {
        List<SegmentName> names = SegmentName.among(disk.list(directory));
        if (names.isEmpty()) return null;
        SegmentName first = names.getFirst();
        try (DiskFile file = disk.open(directory.resolve(first.toString()), Disk.Open.READ)) {
            FrameReader reader = new FrameReader(file, first, names.size() == 1, 0);
            for (WalRecord record; (record = reader.next()) != null; ) {
                if (record.type() == RecordType.METADATA) return record.data();
            }
            return null;
        }
    }

    /** Whether a directory contains a log. As in etcd, any file with the segment suffix counts. */
    public static boolean exists(Disk disk, Path directory) throws IOException {
        return disk.isDirectory(directory)
                && disk.list(directory).stream().anyMatch(name -> name.endsWith(SegmentName.SUFFIX));
    }

    /** The segments to read for a snapshot index, starting with the last one that begins at or below it. */
    static List<SegmentName> select(List<SegmentName> names, long index, Path directory) throws WalException {
        int first = names.size() - 1;
        while (first >= 0 && Long.compareUnsigned(names.get(first).index(), index) > 0) first--;
        if (first < 0) {
            throw new WalException(
                    WalException.Kind.MISSING_SEGMENT,
                    "wal: file not found: no segment in " + directory + " reaches back to index " + index);
        }
        List<SegmentName> selected = names.subList(first, names.size());
        for (int next = 1; next < selected.size(); next++) {
            if (selected.get(next).sequence() != selected.get(next - 1).sequence() + 1) {
                throw new WalException(
                        WalException.Kind.MISSING_SEGMENT,
                        "wal: file not found: a segment is missing between " + selected.get(next - 1) + " and "
                                + selected.get(next) + " in " + directory);
            }
        }
        return selected;
    }

    /** Passes every record in the segments to the sink. The last segment may have a torn tail. */
    private static void scan(Disk disk, Path directory, List<SegmentName> names, RecordSink sink) throws IOException {
        int crc = 0;
        for (int index = 0; index < names.size(); index++) {
            SegmentName name = names.get(index);
            boolean last = index == names.size() - 1;
            try (DiskFile file = disk.open(directory.resolve(name.toString()), Disk.Open.READ)) {
                FrameReader reader = new FrameReader(file, name, last, crc);
                readAll(reader, sink);
                crc = reader.crc();
            } catch (WalException failed) {
                if (!last || failed.kind() != WalException.Kind.UNEXPECTED_END) throw failed;
            }
        }
    }

    /** Reads to the segment's end. */
    static void readAll(FrameReader reader, RecordSink sink) throws IOException {
        for (WalRecord record; (record = reader.next()) != null; ) {
            sink.record(reader, record);
        }
    }

    void take(FrameReader reader, WalRecord record) throws WalException {
        Bytes data = Objects.requireNonNullElse(record.data(), Bytes.EMPTY);
        try {
            switch ((int) record.type()) {
                case (int) RecordType.METADATA -> metadata(reader, data);
                case (int) RecordType.ENTRY -> entry(reader, Entry.decode(data));
                case (int) RecordType.STATE -> state(reader, HardState.decode(data));
                case (int) RecordType.CRC -> {}
                case (int) RecordType.SNAPSHOT -> snapshot(reader, WalSnapshot.decode(data));
                default ->
                    throw reader.failure(WalException.Kind.UNKNOWN_RECORD, "unexpected block type " + record.type());
            }
        } catch (ProtoFormatException malformed) {
            throw malformed(reader, malformed);
        }
    }

    private void metadata(FrameReader reader, Bytes data) throws WalException {
        if (metadata != null && !metadata.equals(data)) {
            throw reader.failure(WalException.Kind.METADATA_CONFLICT, "wal: conflicting metadata found");
        }
        metadata = data;
        withMetadata = reader.segment();
    }

    /**
     * The checksum does not cover a record's type, and hard states and entries have similar encodings, so terms are
     * checked to detect a mix-up. Terms never decrease, and term 0 has no commit or vote.
     */
    private void state(FrameReader reader, HardState next) throws WalException {
        boolean later = state == null || Long.compareUnsigned(next.term(), state.term()) >= 0;
        boolean empty = next.term() == 0 && (next.vote() != 0 || next.commit() != 0);
        if (!later || empty) {
            throw reader.failure(
                    WalException.Kind.MALFORMED,
                    "wal: hard state of term " + Long.toUnsignedString(next.term()) + " after term "
                            + (state == null ? "0" : Long.toUnsignedString(state.term())));
        }
        state = next;
    }

    /**
     * Detects a hard state misread as an entry: an entry has a term and a known type, a membership change has data, and
     * terms never decrease.
     */
    private void checkEntry(FrameReader reader, Entry entry) throws WalException {
        long position = entry.index() - at.index() - 1;
        Entry before = position > 0 && position <= entries.size() ? entries.get((int) position - 1) : null;
        boolean known = switch (entry.type()) {
            case NORMAL -> true;
            case CHANGE -> entry.data() != null;
            // Leaving a joint configuration needs no data, but is never the first entry of a term.
            case CHANGE_V2 -> entry.data() != null || !startsTerm(entry, before);
            default -> false;
        };
        boolean ordered = before == null || Long.compareUnsigned(before.term(), entry.term()) <= 0;
        if (known && ordered && entry.term() != 0 && entry.index() != 0) return;
        throw reader.failure(
                WalException.Kind.MALFORMED,
                "wal: entry " + Long.toUnsignedString(entry.index()) + " of type " + entry.type()
                        + " and term " + Long.toUnsignedString(entry.term())
                        + (before == null ? "" : " after one of term " + Long.toUnsignedString(before.term())));
    }

    private boolean startsTerm(Entry entry, @Nullable Entry before) {
        if (before != null) return entry.term() != before.term();
        return state != null && Long.compareUnsigned(entry.term(), state.term()) > 0;
    }

    private void entry(FrameReader reader, Entry entry) throws WalException {
        checkEntry(reader, entry);
        long index = entry.index();
        if (index == at.index()) termAtSnapshot = entry.term();
        if (index > at.index()) {
            long position = index - at.index() - 1;
            if (position > entries.size()) {
                throw reader.failure(
                        WalException.Kind.GAP,
                        "wal: slice bounds out of range, entry " + index + " after " + entries.size()
                                + " entries from snapshot index " + at.index());
            }
            // a new leader's entries replace the uncommitted tail
            entries.subList((int) position, entries.size()).clear();
            entries.add(kept.apply(entry));
            positions.put(index, reader.segment(), reader.frameOffset(), reader.crcBefore());
        }
        replaced = index <= at.index();
        lastIndex = index;
    }

    private void snapshot(FrameReader reader, WalSnapshot snapshot) throws WalException {
        if (snapshot.index() == at.index()) {
            if (snapshot.term() != at.term()) {
                throw reader.failure(
                        WalException.Kind.SNAPSHOT_MISMATCH,
                        "wal: snapshot mismatch: index " + at.index() + " has term " + snapshot.term() + ", not "
                                + at.term());
            }
            snapshotFound = true;
            if (termAtSnapshot != at.term()) { // a snapshot from another member replaced the whole log
                entries.clear();
                lastIndex = at.index();
            }
        }
        lastIndex = Math.max(lastIndex, snapshot.index());
    }

    /** Every segment must start with metadata that identifies the log's owner. */
    void checkHead(SegmentName segment) throws WalException {
        if (withMetadata == null || withMetadata.sequence() != segment.sequence()) {
            throw new WalException(
                    WalException.Kind.MALFORMED, "wal: no metadata record: in file '" + segment + "' at position: 0");
        }
    }

    /**
     * Checks that the log contains all entries up to {@code reach} and up to its own commit index.
     *
     * @param torn the error that ended reading early, or null
     */
    void checkReach(long reach, Path directory, @Nullable WalException torn) throws WalException {
        long there =
                replaced || entries.isEmpty() ? at.index() : entries.getLast().index();
        long committed = state == null ? 0 : state.commit();
        long wanted = Long.compareUnsigned(committed, reach) > 0 ? committed : reach;
        if (Long.compareUnsigned(there, wanted) >= 0) return;
        WalException missing = new WalException(
                WalException.Kind.ENTRIES_MISSING,
                "wal: the log in " + directory + " ends at entry " + there + ", but there were entries up to " + wanted
                        + (torn == null ? "" : "; reading ended with " + torn.getMessage()));
        if (torn != null) missing.initCause(torn);
        throw missing;
    }

    WalContents contents() {
        List<Entry> current = replaced ? List.of() : List.copyOf(entries);
        return new WalContents(metadata, state, current, lastIndex);
    }

    private static WalException malformed(FrameReader reader, ProtoFormatException why) {
        return reader.failure(WalException.Kind.MALFORMED, "proto: " + why.getMessage());
    }
}

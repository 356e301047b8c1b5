package io.binnacle.wal;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Opens a log for writing: locks and reads its segments, verifies that no required entries are missing, repairs a torn
 * tail once, and zeroes everything after the last record. A rejected log is left byte-for-byte unchanged.
 */
final class WalOpening {

    /** A segment that is held open and locked. */
    record Held(SegmentName name, DiskFile file) {}

    /** An opened log; writing continues in the last segment. {@code discarded}: see {@link Wal#discarded}. */
    record Opened(
            List<Held> held,
            WalContents contents,
            EntryPositions positions,
            int crc,
            long offset,
            @Nullable String discarded) {}

    private static final int COPY_BYTES = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final WalSnapshot at;
    private final long reach;
    private final UnaryOperator<Entry> kept;
    private final List<Held> held = new ArrayList<>();
    private EntryPositions positions = new EntryPositions();
    private WalReading reading;
    private int crc;
    private long end;
    private @Nullable String discarded;

    /** Prepares to open a log at a snapshot. The log must contain all entries up to {@code reach}. */
    WalOpening(Disk disk, Path directory, WalSnapshot at, long reach, UnaryOperator<Entry> kept) {
        this.disk = disk;
        this.directory = directory;
        this.at = at;
        this.reach = reach;
        this.kept = kept;
        this.reading = new WalReading(at, positions, kept);
    }

    Opened open() throws IOException {
        List<SegmentName> names = WalReading.select(SegmentName.among(disk.list(directory)), at.index(), directory);
        try {
            for (SegmentName name : names) held.add(lock(name));
            long formerLength = held.getLast().file().size();
            try {
                read();
                reading.checkReach(reach, directory, null);
            } catch (WalException torn) {
                if (torn.kind() != WalException.Kind.UNEXPECTED_END) throw torn;
                // never treat acknowledged entries as a torn tail
                reading.checkReach(reach, directory, torn);
                if (!repair()) throw torn;
                discarded = torn.getMessage() + "; a copy is in " + copyOf(held.getLast());
                formerLength = held.getLast().file().size();
                read();
            }
            clearTail(formerLength);
            nameDurably();
            return new Opened(held, reading.contents(), positions, crc, end, discarded);
        } catch (IOException failed) {
            for (Held segment : held) segment.file().close();
            throw failed;
        }
    }

    private Held lock(SegmentName name) throws IOException {
        Path path = directory.resolve(name.toString());
        DiskFile file = disk.open(path, Disk.Open.WRITE);
        if (file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)) return new Held(name, file);
        file.close();
        throw WalException.locked(path);
    }

    private void read() throws IOException {
        positions = new EntryPositions();
        reading = new WalReading(at, positions, kept);
        crc = 0;
        for (int index = 0; index < held.size(); index++) {
            Held segment = held.get(index);
            boolean last = index == held.size() - 1;
            FrameReader reader = new FrameReader(segment.file(), segment.name(), last, crc);
            WalReading.readAll(reader, reading::take);
            reading.checkHead(segment.name());
            crc = reader.crc();
            end = reader.offset();
            if (last && reader.hasRemains()) {
                discarded = "data after a missing record: in file '" + segment.name() + "' at position: " + end;
            }
        }
    }

    /**
     * Backs up the last segment, then truncates it after its last valid record. Returns false if that segment is not
     * torn.
     */
    private boolean repair() throws IOException {
        Held last = held.getLast();
        FrameReader reader = new FrameReader(last.file(), last.name(), true, 0);
        try {
            WalReading.readAll(reader, (unused, record) -> {});
            return false; // an earlier segment is truncated, which cannot be repaired
        } catch (WalException torn) {
            if (torn.kind() != WalException.Kind.UNEXPECTED_END) return false;
        }
        try (DiskFile copy = disk.open(copyOf(last), Disk.Open.CREATE_OR_TRUNCATE)) {
            ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
            for (long position = 0; position < reader.size(); ) {
                buffer.clear();
                position += last.file().read(position, buffer);
                copy.write(position - buffer.position(), buffer.flip());
            }
            copy.sync();
        }
        disk.syncDirectory(directory);
        last.file().truncate(reader.offset());
        last.file().sync();
        return true;
    }

    private Path copyOf(Held segment) {
        return directory.resolve(segment.name() + ".broken");
    }

    /**
     * Durably zeroes everything after the last record. If remnants of an unacknowledged write reappeared after new
     * records, their checksums would make the log unreadable.
     */
    private void clearTail(long formerLength) throws IOException {
        DiskFile tail = held.getLast().file();
        tail.truncate(end);
        if (formerLength > end) tail.allocate(formerLength);
        try {
            tail.sync(); // also persists a previous process's unsynced writes
        } catch (IOException failed) {
            writeAgain(tail, failed);
            throw failed;
        }
    }

    /**
     * After a failed sync the next one succeeds, even though the page cache holds data that never reached the disk. The
     * next start would then build on records that a power loss can erase, so they are rewritten to mark them dirty
     * again.
     */
    private void writeAgain(DiskFile tail, IOException failed) {
        ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
        try {
            for (long position = 0; position < end; position += buffer.limit()) {
                buffer.clear().limit((int) Math.min(COPY_BYTES, end - position));
                tail.read(position, buffer);
                tail.write(position, buffer.flip());
            }
        } catch (IOException also) {
            failed.addSuppressed(also);
        }
    }

    /**
     * A previous process may have exited after renaming the log or its last segment, but before syncing the directory.
     */
    private void nameDurably() throws IOException {
        disk.syncDirectory(directory);
        Path parent = directory.getParent();
        if (parent != null) disk.syncDirectory(parent);
    }
}

package io.binnacle.wal;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalRecord;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.GradualShrink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a running member.
 *
 * <p>Any number of appends are encoded into a buffer; {@link #flush()} then persists them with one write and, if
 * needed, one {@code fdatasync}. Nothing is guaranteed until it returns. A failed write or sync is unrecoverable: the
 * log truncates unsynced data on a best-effort basis and rejects all further operations.
 *
 * <p>Confined to the log writer's thread; only the {@link #pipeline()} runs elsewhere.
 */
public final class Wal implements AutoCloseable {

    /** A temporary name that the pipeline does not use. */
    private static final String SPARE_NAME = "2.tmp";

    /** When reading entries back, gaps up to this size are read through rather than skipped with a seek. */
    private static final long SKIP_BYTES_MAX = 1 << 16;

    private static final int ZERO_STEP_BYTES_MAX = 256 * 1024;
    /** Writes longer than this part of a step would gain too little from {@link #zeroAhead}. */
    private static final int SHORT_WRITES_PER_STEP = 16;

    private final Disk disk;
    private final Path directory;
    private final WalConfig config;
    private final Bytes metadata;
    private final WalContents contents;
    private final @Nullable String discarded;
    private final SegmentPipeline pipeline;
    private final EntryPositions positions;
    private final FrameWriter frames;
    private final ProtoWriter scratch = new ProtoWriter(4096);
    /** Locked segments, oldest first; the last one is written to. */
    private final List<WalOpening.Held> held;
    /** The file offset of the buffer's first byte. Invariant: {@code syncedOffset <= writtenOffset}. */
    private long writtenOffset;

    private long syncedOffset;
    private long lastIndex;
    /** The last hard state appended by this process, or null if none. */
    private @Nullable HardState state;

    private boolean mustSync;
    private @Nullable IOException failed;

    private Wal(Disk disk, Path directory, WalConfig config, WalOpening.Opened opened) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
        this.contents = opened.contents();
        this.discarded = opened.discarded();
        this.metadata = Objects.requireNonNullElse(contents.metadata(), Bytes.EMPTY);
        this.pipeline = new SegmentPipeline(disk, directory, config);
        this.positions = opened.positions();
        this.held = opened.held();
        this.frames = new FrameWriter(Math.min(config.bufferBytes(), 1 << 16), opened.offset(), opened.crc());
        this.writtenOffset = opened.offset();
        this.syncedOffset = opened.offset();
        this.lastIndex = contents.lastIndex();
    }

    /**
     * Creates a log under a temporary name, renames it into place and opens it. A directory that exists may be the root
     * of a volume, so it stays with all that it holds.
     *
     * @throws WalException EXISTS if the directory already has segments
     */
    public static Wal create(Disk disk, Path directory, Bytes metadata, WalConfig config) throws IOException {
        if (WalReading.exists(disk, directory)) {
            throw new WalException(WalException.Kind.EXISTS, "create " + directory + ": file already exists");
        }
        String first = new SegmentName(0, 0).toString();
        if (disk.isDirectory(directory)) {
            Path temporary = directory.resolve(SPARE_NAME);
            writeFirstSegment(disk, temporary, metadata, config);
            disk.rename(temporary, directory.resolve(first));
            disk.syncDirectory(directory);
        } else {
            Path parent = Objects.requireNonNull(directory.getParent(), "the log directory must have a parent");
            Path temporary = parent.resolve(directory.getFileName() + ".tmp");
            disk.deleteTree(temporary);
            disk.createDirectories(temporary);
            writeFirstSegment(disk, temporary.resolve(first), metadata, config);
            disk.syncDirectory(temporary);
            disk.deleteTree(directory);
            disk.rename(temporary, directory);
            disk.syncDirectory(parent);
        }
        return open(disk, directory, new WalSnapshot(0, 0, null), config);
    }

    private static void writeFirstSegment(Disk disk, Path path, Bytes metadata, WalConfig config) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Open.CREATE_OR_TRUNCATE)) {
            file.allocate(config.segmentBytes());
            FrameWriter head = new FrameWriter(256, 0, 0);
            head.crcRecord();
            head.record(RecordType.METADATA, metadata);
            head.record(RecordType.SNAPSHOT, new WalSnapshot(0, 0, null).encoded());
            file.write(0, head.encoded());
            file.sync();
        }
    }

    /** Opens a log when only the log itself indicates how far it must extend. */
    public static Wal open(Disk disk, Path directory, WalSnapshot at, WalConfig config) throws IOException {
        return open(disk, directory, at, 0, UnaryOperator.identity(), config);
    }

    /**
     * Opens a log for writing and reads its contents after a snapshot. A torn tail is repaired once, and the truncated
     * data is preserved in a copy of the segment.
     *
     * @param reach the last entry known to have been in the log, which is never treated as part of a torn tail; 0 for
     *     none
     * @param kept maps each entry to what {@link #contents} retains; it must preserve the term and index
     * @throws WalException if the log is otherwise corrupt, is locked by another process, or does not extend back to
     *     the snapshot or up to {@code reach}; its files are then left unchanged
     */
    public static Wal open(
            Disk disk, Path directory, WalSnapshot at, long reach, UnaryOperator<Entry> kept, WalConfig config)
            throws IOException {
        return new Wal(disk, directory, config, new WalOpening(disk, directory, at, reach, kept).open());
    }

    /** The contents read when the log was opened. */
    public WalContents contents() {
        return contents;
    }

    /** What was cut off the log's end when it was opened, and why; null if nothing was. */
    public @Nullable String discarded() {
        return discarded;
    }

    /** The agent that preallocates segments. The log's owner must run it, on a separate thread if available. */
    public SegmentPipeline pipeline() {
        return pipeline;
    }

    /** The last entry or snapshot index that was appended or read. */
    public long lastIndex() {
        return lastIndex;
    }

    /**
     * Buffers the entries and then the hard state for the next flush.
     *
     * @param next the hard state; null or all zero if unchanged
     */
    public void append(@Nullable HardState next, List<Entry> entries) throws IOException {
        usable();
        for (Entry entry : entries) {
            Check.that(entry.index() > 0, "entry index must be positive");
            scratch.reset();
            entry.encode(scratch);
            positions.put(entry.index(), held.getLast().name(), writtenOffset + frames.length(), frames.crc());
            frames.record(RecordType.ENTRY, scratch);
            lastIndex = entry.index();
            mustSync = true;
            if (frames.length() >= config.bufferBytes()) write();
        }
        if (next == null || (next.term() == 0 && next.vote() == 0 && next.commit() == 0)) return;
        if (state == null || state.term() != next.term() || state.vote() != next.vote()) mustSync = true;
        state = next;
        scratch.reset();
        next.encode(scratch);
        frames.record(RecordType.STATE, scratch);
    }

    /**
     * Whether the next flush must sync: true for new entries or a new term or vote, but not for a commit index change
     * alone.
     */
    public boolean mustSync() {
        return mustSync;
    }

    /**
     * Writes all appended records, syncs if {@link #mustSync()}, and starts a new segment if the current one is full.
     *
     * @throws IOException on a disk failure, which is fatal and never retried
     */
    public void flush() throws IOException {
        usable();
        write();
        if (writtenOffset >= config.segmentBytes() && cut()) return;
        if (mustSync) sync();
    }

    /** Appends a snapshot record. On return, it and all earlier appends are durable. */
    public void snapshot(WalSnapshot snapshot) throws IOException {
        usable();
        Check.that(snapshot.index() == 0 || snapshot.confState() != null, "snapshot record has no membership");
        frames.record(RecordType.SNAPSHOT, snapshot.encoded());
        lastIndex = Math.max(lastIndex, snapshot.index());
        write();
        sync();
    }

    /** Makes all appended records durable, including commit index changes that would not normally require a sync. */
    public void persist() throws IOException {
        usable();
        write();
        if (syncedOffset != writtenOffset) sync();
    }

    private void write() throws IOException {
        if (frames.length() == 0) return;
        try {
            held.getLast().file().write(writtenOffset, frames.encoded());
            zeroAhead(writtenOffset, writtenOffset + frames.length());
        } catch (IOException why) {
            throw fail(why);
        }
        writtenOffset += frames.length();
        frames.clear();
    }

    /**
     * After a short write into a new step of the segment, fills the rest of that step with zeros. The first write to a
     * preallocated block also changes the file's metadata, which makes its sync several times slower. This way, one
     * sync pays for the whole step.
     */
    private void zeroAhead(long start, long end) throws IOException {
        long step = Math.min(ZERO_STEP_BYTES_MAX, config.segmentBytes() / 4);
        if (start / step == end / step || end - start > step / SHORT_WRITES_PER_STEP) return;
        long length = Math.min(step - end % step, config.segmentBytes() - end);
        if (length > 0) held.getLast().file().zero(end, (int) length);
    }

    private void sync() throws IOException {
        try {
            held.getLast().file().datasync();
        } catch (IOException why) {
            throw fail(why);
        }
        syncedOffset = writtenOffset;
        mustSync = false;
    }

    /**
     * Data after the last sync was never acknowledged, and the kernel may still serve it although it never reached the
     * disk. Truncates it, if the disk allows, so that a restart does not mistake it for durable data.
     */
    private IOException fail(IOException why) {
        failed = why;
        try {
            held.getLast().file().truncate(syncedOffset);
            held.getLast().file().sync();
        } catch (IOException also) {
            why.addSuppressed(also);
        }
        return why;
    }

    private void usable() throws IOException {
        if (failed == null) return;
        WalException refusal = new WalException(
                WalException.Kind.FAILED,
                "log " + directory + " is unusable after an earlier failure: " + failed.getMessage());
        refusal.initCause(failed);
        throw refusal;
    }

    /**
     * Finishes the full segment and switches to the prepared one. If that is not ready, writing continues in the
     * current segment up to twice its normal size, after which a new one is started without preallocation.
     */
    private boolean cut() throws IOException {
        SegmentPipeline.Prepared prepared = pipeline.take();
        if (prepared == null && writtenOffset < 2 * config.segmentBytes()) return false;
        WalOpening.Held tail = held.getLast();
        try {
            tail.file().truncate(writtenOffset);
            sync();
            SegmentName name = new SegmentName(tail.name().sequence() + 1, lastIndex + 1);
            if (prepared == null) {
                Path spare = directory.resolve(SPARE_NAME);
                prepared = new SegmentPipeline.Prepared(spare, disk.open(spare, Disk.Open.CREATE_OR_TRUNCATE));
                if (!prepared.file().tryLock(DiskFile.Lock.OFD_EXCLUSIVE)) throw WalException.locked(spare);
            }
            head();
            prepared.file().write(0, frames.encoded());
            prepared.file().datasync();
            disk.rename(prepared.path(), directory.resolve(name.toString()));
            disk.syncDirectory(directory);
            held.add(new WalOpening.Held(name, prepared.file()));
            writtenOffset = frames.length();
            syncedOffset = writtenOffset;
            frames.clear();
        } catch (IOException why) {
            failed = why; // the old segment ends in synced records and the new one is not part of the log yet
            try {
                if (prepared != null) prepared.file().close();
            } catch (IOException also) {
                why.addSuppressed(also);
            }
            throw why;
        }
        return true;
    }

    private void head() {
        Check.that(frames.length() == 0, "new segment started with records still unwritten");
        frames.crcRecord();
        frames.record(RecordType.METADATA, metadata);
        if (state != null) frames.record(RecordType.STATE, state.encoded());
    }

    /**
     * Unlocks and closes the segments made obsolete by a snapshot at {@code index}, so that they can be purged. The
     * last segment that starts below the index is kept, but entries below the index can no longer be {@link #read}.
     */
    public void release(long index) throws IOException {
        int keep = 0;
        while (keep < held.size() && Long.compareUnsigned(held.get(keep).name().index(), index) < 0) keep++;
        int first = Math.max(0, keep - 1);
        for (WalOpening.Held segment : held.subList(0, first)) segment.file().close();
        held.subList(0, first).clear();
        positions.dropBefore(index);
    }

    /**
     * Reads entries back from the held segments, verifying their checksums.
     *
     * @param from the first index, after the snapshot at which the log was opened
     * @param to the end index, exclusive
     * @param maxBytes the limit on data bytes; the first entry is returned even if it exceeds this
     * @return consecutive entries starting at {@code from}; empty if that entry is released or not yet flushed
     */
    public List<Entry> read(long from, long to, long maxBytes) throws IOException {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        @Nullable FrameReader reader = null;
        @Nullable SegmentName current = null;
        for (long index = from; index < to && index <= lastIndex; index++) {
            EntryPositions.Position position = positions.get(index);
            if (position == null) break;
            boolean tail = position.segment().equals(held.getLast().name());
            if (tail && position.offset() >= writtenOffset) break;
            long ahead =
                    reader == null || !position.segment().equals(current) ? -1 : position.offset() - reader.offset();
            if (reader == null || ahead < 0 || ahead > SKIP_BYTES_MAX) {
                reader = FrameReader.at(
                        fileOf(position.segment()), position.segment(), position.offset(), position.crcBefore());
                current = position.segment();
            }
            WalRecord record = reader.next();
            while (record != null && reader.frameOffset() != position.offset()) record = reader.next();
            if (record == null || record.data() == null) {
                throw reader.failure(WalException.Kind.MALFORMED, "entry " + index + " is gone");
            }
            Entry entry = Entry.decode(record.data());
            if (entry.index() != index) {
                throw reader.failure(
                        WalException.Kind.MALFORMED, "entry " + entry.index() + " where " + index + " was written");
            }
            bytes += record.data().length();
            if (bytes > maxBytes && !entries.isEmpty()) break;
            entries.add(entry);
        }
        return entries;
    }

    private DiskFile fileOf(SegmentName name) {
        for (WalOpening.Held segment : held) {
            if (segment.name().equals(name)) return segment.file();
        }
        throw new Check.BrokenInvariant("positions refer to a segment that is not held: " + name);
    }

    /**
     * Deletes the oldest segments until at most {@code max} remain, stopping at the first locked one.
     *
     * @return the names of the deleted segments
     */
    public static List<String> purge(Disk disk, Path directory, int max) throws IOException {
        List<SegmentName> names = SegmentName.among(disk.list(directory));
        List<String> deleted = new ArrayList<>();
        for (SegmentName name : names.subList(0, Math.max(0, names.size() - max))) {
            Path path = directory.resolve(name.toString());
            try (DiskFile file = disk.open(path, Disk.Open.WRITE)) {
                if (!file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)) break;
                disk.delete(path);
                GradualShrink.drain(file);
            }
            deleted.add(name.toString());
        }
        return deleted;
    }

    /** Flushes, unless the log has failed, and releases all files. */
    @Override
    public void close() throws IOException {
        try {
            if (failed == null) persist();
        } finally {
            try {
                pipeline.close();
            } finally {
                for (WalOpening.Held segment : held) segment.file().close();
            }
        }
    }
}

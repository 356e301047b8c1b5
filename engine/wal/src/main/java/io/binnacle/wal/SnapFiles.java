package io.binnacle.wal;

import io.binnacle.api.raftpb.SnapFile;
import io.binnacle.api.raftpb.Snapshot;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.Crc32c;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Manages a directory's {@code .snap} files. Each is named {@code %016x-%016x.snap} by term and index and holds a
 * checksummed Raft snapshot. Keeps no state besides the directory. One thread writes at a time, while others may delete
 * old files.
 */
public record SnapFiles(Disk disk, Path directory) {

    /** Thrown for an incomplete or corrupt snapshot file. The message names the file and the problem. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        Damaged(String message) {
            super(message);
        }
    }

    private static final String SUFFIX = ".snap";

    public static String name(long term, long index) {
        return SegmentName.hex(term) + "-" + SegmentName.hex(index) + SUFFIX;
    }

    /**
     * Writes a snapshot under its final name and syncs the file and directory. The file is removed if the write fails.
     */
    public Path write(Snapshot snapshot) throws IOException {
        return write(snapshot.metadata().term(), snapshot.metadata().index(), content(snapshot));
    }

    /** Encodes a snapshot as file contents. */
    public static Bytes content(Snapshot snapshot) {
        Bytes data = snapshot.encoded();
        return new SnapFile(Crc32c.update(0, data), data).encoded();
    }

    /** Writes and syncs the {@link #content} of a snapshot at a term and an index. */
    public Path write(long term, long index, Bytes content) throws IOException {
        Path path = directory.resolve(name(term, index));
        try {
            disk.write(path, content);
        } catch (IOException failed) {
            try {
                disk.delete(path);
            } catch (IOException also) {
                failed.addSuppressed(also);
            }
            throw failed;
        }
        disk.syncDirectory(directory);
        return path;
    }

    /**
     * Reads the named file from the directory.
     *
     * @throws Damaged if it is empty or truncated, or its checksum is zero or does not match
     */
    public Snapshot read(String name) throws IOException {
        Path path = directory.resolve(name);
        Bytes content = disk.read(path, Integer.MAX_VALUE);
        if (content.isEmpty()) throw new Damaged("snap: empty snapshot: " + path);
        try {
            SnapFile file = SnapFile.decode(content);
            Bytes data = file.data();
            if (data == null || data.isEmpty() || file.crc() == 0) throw new Damaged("snap: empty snapshot: " + path);
            int computed = Crc32c.update(0, data);
            if (computed != file.crc()) {
                throw new Damaged("snap: crc mismatch: expected: " + Integer.toHexString(file.crc()) + " computed: "
                        + Integer.toHexString(computed) + ": " + path);
            }
            return Snapshot.decode(data);
        } catch (ProtoFormatException malformed) {
            throw new Damaged("snap: malformed snapshot: " + malformed.getMessage() + ": " + path);
        }
    }

    /** Names of all {@code .snap} files, newest term and index first. */
    public List<String> names() throws IOException {
        return endingIn(SUFFIX).reversed();
    }

    private List<String> endingIn(String suffix) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(suffix))
                .toList();
    }

    /**
     * Deletes the oldest {@code .snap} and {@code .snap.db} files until at most {@code max} of each kind remain. A
     * database beyond the applied index stays, since its install may still be waiting.
     */
    public List<String> purge(int max, long appliedIndex) throws IOException {
        List<String> deleted = new ArrayList<>();
        for (String suffix : List.of(SUFFIX, DataLayout.RECEIVED_SUFFIX)) {
            List<String> names = endingIn(suffix);
            for (String name : names.subList(0, Math.max(0, names.size() - max))) {
                boolean awaited = !suffix.equals(SUFFIX) && name.compareTo(DataLayout.receivedName(appliedIndex)) > 0;
                if (!awaited && delete(name)) deleted.add(name);
            }
        }
        return deleted;
    }

    /** Deletes received databases below an index, since no restart can need them. */
    public void deleteDatabasesBelow(long index) throws IOException {
        for (String name : endingIn(DataLayout.RECEIVED_SUFFIX)) {
            if (name.matches("[0-9a-f]{16}\\.snap\\.db") && name.compareTo(DataLayout.receivedName(index)) < 0)
                delete(name);
        }
    }

    /** Returns false if the file is already gone, since two cleanup paths delete received databases. */
    private boolean delete(String name) throws IOException {
        try {
            disk.delete(directory.resolve(name));
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }
}

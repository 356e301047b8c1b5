package io.binnacle.sim.fault;

import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.consensus.StartError;
import io.binnacle.sim.world.Violation;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A bit of a log segment that is not what was written, while nobody runs. Whoever opens the log then either finds all
 * that was in it (the bit does not matter) or refuses by name and leaves the files as they are: so it must be whole
 * again once the bit is turned back.
 *
 * @param member whose log it is
 * @param at the snapshot above which the log was read
 * @param before what it held
 */
record BitFlip(Path path, long position, int bit, long member, WalSnapshot at, WalContents before) {

    private static final Path LOG = Path.of("/d/data/member/wal");
    private static final int CHUNK_BYTES = 4096;

    /** Turns a bit of some segment; null if there is none with content, or the disk fails anyway. */
    static @Nullable BitFlip inLog(SimDisk disk, long member, SplittableRandom random) {
        try {
            if (!disk.exists(LOG)) return null;
            List<Path> segments = new ArrayList<>();
            for (String name : disk.list(LOG)) {
                if (name.endsWith(".wal")) segments.add(LOG.resolve(name));
            }
            List<WalSnapshot> snapshots = WalReading.validSnapshots(disk, LOG);
            if (segments.isEmpty() || snapshots.isEmpty()) return null;
            WalContents before = WalReading.readOnly(disk, LOG, snapshots.getLast());
            Path path = segments.get(random.nextInt(segments.size()));
            long written = written(disk, path);
            if (written == 0) return null;
            BitFlip flip =
                    new BitFlip(path, random.nextLong(written), random.nextInt(8), member, snapshots.getLast(), before);
            disk.flipBit(flip.path(), flip.position(), flip.bit());
            return flip;
        } catch (IOException failed) {
            return null;
        }
    }

    /** Up to where the segment holds something; behind that is space made ahead of need. */
    private static long written(SimDisk disk, Path path) throws IOException {
        long written = 0;
        try (DiskFile file = disk.open(path, Disk.Open.READ)) {
            byte[] zeros = new byte[CHUNK_BYTES];
            for (long at = 0; at < file.size(); at += CHUNK_BYTES) {
                byte[] chunk = new byte[CHUNK_BYTES];
                file.read(at, ByteBuffer.wrap(chunk));
                if (Arrays.equals(chunk, zeros)) return written;
                for (int index = 0; index < CHUNK_BYTES; index++) {
                    if (chunk[index] != 0) written = at + index + 1;
                }
            }
        }
        return written;
    }

    /** Whether a start that failed said what is wrong, instead of breaking somewhere. */
    static boolean isNamed(Throwable why) {
        return why instanceof StartError || why instanceof IOException;
    }

    /** A member has opened its log, with the bit turned or turned back, and taken it for good. */
    void judge(SimDisk disk) {
        try {
            WalContents now = WalReading.readOnly(disk, LOG, at);
            if (now.entries().equals(before.entries()) && java.util.Objects.equals(now.state(), before.state())) return;
            throw new Violation(
                    "log",
                    "after " + this + " a log was opened that holds "
                            + now.entries().size() + " entries and " + now.state() + ", where there were "
                            + before.entries().size() + " and " + before.state());
        } catch (IOException failed) {
            throw new Violation(
                    "log", "after " + this + " a log was opened that cannot be read: " + failed.getMessage(), failed);
        }
    }

    /** Turns it back, if the segment is still there. */
    void turnBack(SimDisk disk) {
        try {
            if (disk.exists(path)) disk.flipBit(path, position, bit);
        } catch (IOException failed) {
            throw new IllegalStateException("a bit cannot be turned back", failed);
        }
    }

    @Override
    public String toString() {
        return "bit " + bit + " of byte " + position + " of " + path;
    }
}

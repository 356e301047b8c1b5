package io.binnacle.sim.fault;

import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.sim.world.Host;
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
 * A bit flipped in a log segment while the member is down. Opening the log must either recover its full contents (the
 * bit is irrelevant) or fail with a specific error and leave the files untouched, so that the log is intact again once
 * the bit is restored.
 *
 * @param member the member that owns the log
 * @param at the snapshot after which the log was read
 * @param before the log's contents before the flip
 */
record BitFlip(Path path, long position, int bit, long member, WalSnapshot at, WalContents before) {

    private static final int CHUNK_BYTES = 4096;

    /** Flips a bit in a random segment. Returns null if no segment has content or the disk is already failing. */
    static @Nullable BitFlip inLog(SimDisk disk, long member, SplittableRandom random) {
        try {
            if (!disk.exists(Host.LOG)) return null;
            List<Path> segments = new ArrayList<>();
            for (String name : disk.list(Host.LOG)) {
                if (name.endsWith(".wal")) segments.add(Host.LOG.resolve(name));
            }
            List<WalSnapshot> snapshots = WalReading.validSnapshots(disk, Host.LOG);
            if (segments.isEmpty() || snapshots.isEmpty()) return null;
            WalContents before = WalReading.readOnly(disk, Host.LOG, snapshots.getLast());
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

    /** The end of the segment's written data; the rest is preallocated space. */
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

    /** Whether a failed start reported the problem rather than crashing at an arbitrary point. */
    static boolean isNamed(Throwable why) {
        return why instanceof StartError || why instanceof IOException;
    }

    /** Checks a log that a member has opened and accepted, with the bit either flipped or restored. */
    void judge(SimDisk disk) {
        try {
            WalContents now = WalReading.readOnly(disk, Host.LOG, at);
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

    /** Restores the bit if the segment still exists. */
    void turnBack(SimDisk disk) {
        try {
            if (disk.exists(path)) disk.flipBit(path, position, bit);
        } catch (IOException failed) {
            throw new IllegalStateException("cannot undo a bit flip", failed);
        }
    }

    @Override
    public String toString() {
        return "bit " + bit + " of byte " + position + " of " + path;
    }
}

package io.binnacle.io.sim;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a simulated file, in 512-byte sectors. Tracks the data visible to readers, the durable data, and
 * every sector version written in between, any of which may survive a power loss.
 *
 * <p>Sector arrays are never modified once stored, so copies of a file share them. Guarded by {@link SimDisk}'s lock.
 */
final class SimContent {

    static final int SECTOR = 512;
    /** The typical size of a database read. */
    private static final int PAGE = 8 * SECTOR;

    private static final byte[] ZEROS = new byte[SECTOR];

    /** A sector's content after a write, or after a truncate if {@code truncation} is set; null means zeros. */
    @SuppressWarnings("ArrayRecordComponent") // never compared; the arrays are shared between copies of a file
    private record Version(long sequence, byte @Nullable [] bytes, boolean truncation) {}

    private record LengthChange(long sequence, long length) {}

    private final Map<Long, byte[]> visible = new HashMap<>();
    private final Map<Long, byte[]> durable = new HashMap<>();
    /** Caches unchanged pages by number, since the same few are read repeatedly. */
    private final Map<Long, ByteBuffer> pages = new HashMap<>();
    /** Versions since the last sync, oldest first. Sorted so that random numbers are drawn in a deterministic order. */
    private final TreeMap<Long, List<Version>> dirty = new TreeMap<>();

    private final List<LengthChange> lengths = new ArrayList<>();
    /** Stands for the time of creation. */
    long created;

    private long length;
    private long durableLength;
    private long sequence;
    /** Whether the last sync failed, so that a truncation may not have reached the durable sectors. */
    private boolean failed;

    SimContent copy() {
        SimContent copy = new SimContent();
        copy.visible.putAll(visible);
        copy.durable.putAll(durable);
        dirty.forEach((sector, versions) -> copy.dirty.put(sector, new ArrayList<>(versions)));
        copy.lengths.addAll(lengths);
        copy.created = created;
        copy.length = length;
        copy.durableLength = durableLength;
        copy.sequence = sequence;
        copy.failed = failed;
        return copy;
    }

    long length() {
        return length;
    }

    int read(long position, ByteBuffer target) {
        int total = (int) Math.max(0, Math.min(target.remaining(), length - position));
        for (int done = 0; done < total; ) {
            long at = position + done;
            int within = (int) (at % SECTOR);
            int piece = Math.min(SECTOR - within, total - done);
            target.put(visible.getOrDefault(at / SECTOR, ZEROS), within, piece);
            done += piece;
        }
        return total;
    }

    /** A snapshot of a range of the file, unaffected by later writes. */
    ByteBuffer block(long position, int wanted) {
        boolean page = wanted == PAGE && position % PAGE == 0;
        ByteBuffer known = page ? pages.get(position / PAGE) : null;
        if (known != null) return known;
        ByteBuffer bytes = ByteBuffer.allocate(wanted);
        read(position, bytes);
        ByteBuffer block = bytes.clear().asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
        if (page) pages.put(position / PAGE, block);
        return block;
    }

    void write(long position, byte[] source, int offset, int count) {
        for (int done = 0; done < count; ) {
            long at = position + done;
            int within = (int) (at % SECTOR);
            int piece = Math.min(SECTOR - within, count - done);
            put(at / SECTOR, overwritten(at, source, offset + done, piece), false);
            done += piece;
        }
        if (position + count > length && count > 0) setLength(position + count);
    }

    /** The sector at a position after a write within it. Pages are mostly padding, which needs no array of its own. */
    private byte[] overwritten(long position, byte[] source, int from, int count) {
        if (count == SECTOR) {
            boolean zeros = Arrays.equals(source, from, from + SECTOR, ZEROS, 0, SECTOR);
            return zeros ? ZEROS : Arrays.copyOfRange(source, from, from + SECTOR);
        }
        byte[] after = visible.getOrDefault(position / SECTOR, ZEROS).clone();
        System.arraycopy(source, from, after, (int) (position % SECTOR), count);
        return after;
    }

    void truncate(long newLength) {
        if (newLength < length) {
            long firstGone = (newLength + SECTOR - 1) / SECTOR;
            List<Long> gone = new ArrayList<>();
            for (Long sector : visible.keySet()) {
                if (sector >= firstGone) gone.add(sector);
            }
            for (Long sector : durable.keySet()) {
                if (sector >= firstGone && !visible.containsKey(sector)) gone.add(sector);
            }
            gone.sort(null);
            for (Long sector : gone) put(sector, null, true);
            int kept = (int) (newLength % SECTOR);
            byte[] edge = kept == 0 ? null : visible.get(newLength / SECTOR);
            if (edge != null) {
                byte[] cut = new byte[SECTOR];
                System.arraycopy(edge, 0, cut, 0, kept);
                put(newLength / SECTOR, cut, true);
            }
        }
        if (newLength != length) setLength(newLength);
    }

    private void put(long sector, byte @Nullable [] bytes, boolean truncation) {
        pages.remove(sector * SECTOR / PAGE);
        store(visible, sector, bytes);
        dirty.computeIfAbsent(sector, unused -> new ArrayList<>()).add(new Version(sequence, bytes, truncation));
        sequence++;
    }

    private void setLength(long newLength) {
        length = newLength;
        lengths.add(new LengthChange(sequence++, newLength));
    }

    void sync() {
        for (Map.Entry<Long, List<Version>> entry : dirty.entrySet()) {
            store(durable, entry.getKey(), entry.getValue().getLast().bytes());
        }
        durableLength = length;
        if (failed) dropPastEnd();
        failed = false;
        dirty.clear();
        lengths.clear();
    }

    /** Simulates a failed sync: some data is persisted, and the rest is never written although readers still see it. */
    void syncFailed(RandomGenerator random) {
        settle(random);
        failed = true;
    }

    /** Simulates a power loss: the length and each sector end up at their last synced version or any later one. */
    void powerLoss(RandomGenerator random) {
        settle(random);
        dropPastEnd();
        pages.clear();
        visible.clear();
        visible.putAll(durable);
        length = durableLength;
    }

    /** Data past the durable end must not reappear when the file grows again. */
    private void dropPastEnd() {
        durable.keySet().removeIf(sector -> sector * SECTOR >= durableLength);
        int kept = (int) (durableLength % SECTOR);
        durable.computeIfPresent(
                durableLength / SECTOR, (unused, edge) -> Arrays.copyOf(Arrays.copyOf(edge, kept), SECTOR));
    }

    private void settle(RandomGenerator random) {
        int applied = choose(random, lengths.size() + 1);
        long appliedUpTo = applied == 0 ? -1 : lengths.get(applied - 1).sequence();
        durableLength = applied == 0 ? durableLength : lengths.get(applied - 1).length();
        // Modes: no data survives, all of it does, or each sector is decided independently.
        int mode = random.nextInt(4);
        for (Map.Entry<Long, List<Version>> entry : dirty.entrySet()) {
            List<Version> versions = entry.getValue();
            int from = -1; // -1 means the durable version
            int to = versions.size(); // exclusive
            for (int index = 0; index < versions.size(); index++) {
                Version version = versions.get(index);
                if (!version.truncation()) continue;
                if (version.sequence() <= appliedUpTo) {
                    from = index; // this truncation persisted, so earlier versions are gone
                } else {
                    to = index; // this truncation was lost, along with all later versions
                    break;
                }
            }
            int chosen = switch (mode) {
                case 0 -> from;
                case 1 -> to - 1;
                default -> from + choose(random, to - from);
            };
            if (chosen >= 0) store(durable, entry.getKey(), versions.get(chosen).bytes());
        }
        dirty.clear();
        lengths.clear();
    }

    /** Picks a value in [0, count), biased towards the ends. */
    private static int choose(RandomGenerator random, int count) {
        return switch (random.nextInt(3)) {
            case 0 -> 0;
            case 1 -> count - 1;
            default -> random.nextInt(count);
        };
    }

    /** Flips one bit of the stored data. */
    void flip(long position, int bit) {
        pages.clear();
        for (Map<Long, byte[]> copy : List.of(visible, durable)) {
            byte[] before = copy.get(position / SECTOR);
            byte[] after = before == null ? new byte[SECTOR] : before.clone();
            after[(int) (position % SECTOR)] ^= (byte) (1 << bit);
            copy.put(position / SECTOR, after);
        }
    }

    private static void store(Map<Long, byte[]> target, Long sector, byte @Nullable [] bytes) {
        if (bytes == null) {
            target.remove(sector);
        } else {
            target.put(sector, bytes);
        }
    }
}

package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates a power loss at every write and sync in a workload. Sectors written since the last sync may reach the disk
 * in any order, be torn, or be lost.
 */
final class CrashTest {

    private static final Path DB = Path.of("/crash/db");
    private static final int SECTOR_BYTES = 512;

    private final MemoryDisk disk = new MemoryDisk();
    /** The state after each transaction. */
    private final Map<Long, TreeMap<Bytes, TreeMap<Bytes, Bytes>>> states = new TreeMap<>();
    /** For each disk operation, the last transaction guaranteed to be durable once it completed. */
    private final List<Long> durable = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"1024,false", "1024,true", "4096,false"})
    void afterPowerLossTheLastSyncedStateOrTheNextOneIsThere(int pageSize, boolean freelistSync) {
        long seed = Seed.value();
        SplittableRandom random = new SplittableRandom(seed);
        BoltOptions options = BoltOptions.defaults().withPageSize(pageSize).withFreelistSync(freelistSync);
        byte[] start = history(options, random);
        int images = 0;
        int tries = Seed.count(300) / 100;
        byte[] synced = start;
        int firstUnsynced = 0;
        long certain = 1;
        for (int done = 0; done <= disk.acts.size(); done++) {
            for (int each = 0; each < tries; each++) {
                byte[] image = synced;
                for (int act = firstUnsynced; act < done; act++) image = maybe(image, disk.acts.get(act), random);
                verify(image, options, certain, "seed " + seed + " act " + done);
                images++;
            }
            if (done == disk.acts.size()) break;
            certain = durable.get(done);
            if (disk.acts.get(done) instanceof MemoryDisk.Act.Sync) {
                for (int act = firstUnsynced; act < done; act++) synced = apply(synced, disk.acts.get(act));
                firstUnsynced = done + 1;
            }
        }
        System.out.println("crash images verified: " + images);
    }

    private byte[] history(BoltOptions options, SplittableRandom random) {
        BoltFile file = BoltFile.open(disk, DB, options);
        byte[] start = Objects.requireNonNull(disk.files.get(DB)).snapshot();
        disk.recording = true;
        TreeMap<Bytes, TreeMap<Bytes, Bytes>> state = new TreeMap<>();
        states.put(1L, state);
        BoltSnapshot pinned = file.snapshot();
        for (int each = 0; each < 60; each++) {
            TreeMap<Bytes, TreeMap<Bytes, Bytes>> next = ModelTest.copy(state);
            BoltWriter writer = file.begin();
            if (random.nextInt(3) == 0) writer.relocate(6);
            change(writer, next, random, each > 30);
            writer.commit();
            states.put(file.txid(), next);
            state = next;
            mark(file.txid());
            if (random.nextInt(4) == 0) {
                pinned.close();
                pinned = file.snapshot();
            }
            if (random.nextInt(4) == 0) file.shrink(random.nextBoolean() ? Long.MAX_VALUE : 8192);
            mark(file.txid());
        }
        pinned.close();
        return start;
    }

    @SuppressWarnings("NonApiType") // the model is sorted maps throughout
    private static void change(
            BoltWriter writer, Map<Bytes, TreeMap<Bytes, Bytes>> next, SplittableRandom random, boolean shrinking) {
        Bytes name = Bytes.utf8("bucket" + random.nextInt(2));
        writer.createBucket(name);
        TreeMap<Bytes, Bytes> bucket = next.computeIfAbsent(name, absent -> new TreeMap<>());
        for (int each = random.nextInt(30); each >= 0; each--) {
            Bytes key = Bytes.utf8("k" + random.nextInt(120));
            if (random.nextInt(10) < (shrinking ? 8 : 3)) {
                writer.delete(name, key);
                bucket.remove(key);
                continue;
            }
            byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 5000 : 150)];
            random.nextBytes(value);
            writer.put(name, key, Bytes.of(value));
            bucket.put(key, Bytes.of(value));
        }
    }

    /**
     * Of the operations recorded since the last mark, only the final one, the meta page sync, makes this transaction
     * durable.
     */
    private void mark(long txid) {
        while (durable.size() < disk.acts.size()) {
            boolean last = durable.size() == disk.acts.size() - 1;
            durable.add(last ? txid : Math.max(txid - 1, durable.isEmpty() ? 1 : durable.getLast()));
        }
    }

    private static byte[] apply(byte[] image, MemoryDisk.Act act) {
        return switch (act) {
            case MemoryDisk.Act.Sync() -> image;
            case MemoryDisk.Act.Truncate(long length) -> Arrays.copyOf(image, (int) length);
            case MemoryDisk.Act.Write(long position, Bytes bytes) -> {
                byte[] next = Arrays.copyOf(image, (int) Math.max(image.length, position + bytes.length()));
                bytes.copyTo(next, (int) position);
                yield next;
            }
        };
    }

    /** Applies an unsynced operation: not at all, fully, to some sectors only, or as a torn prefix. */
    private static byte[] maybe(byte[] image, MemoryDisk.Act act, SplittableRandom random) {
        int fate = random.nextInt(4);
        if (fate == 0) return image;
        if (fate == 1 || !(act instanceof MemoryDisk.Act.Write(long position, Bytes bytes))) return apply(image, act);
        byte[] next = Arrays.copyOf(image, (int) Math.max(image.length, position + bytes.length()));
        if (fate == 2) {
            System.arraycopy(bytes.array(), bytes.offset(), next, (int) position, random.nextInt(bytes.length() + 1));
            return next;
        }
        for (int at = 0; at < bytes.length(); at += SECTOR_BYTES) {
            if (random.nextBoolean()) continue;
            bytes.slice(at, Math.min(at + SECTOR_BYTES, bytes.length())).copyTo(next, (int) position + at);
        }
        return next;
    }

    private void verify(byte[] image, BoltOptions options, long certain, String where) {
        MemoryDisk after = MemoryDisk.holding(DB, image);
        try (BoltFile file = BoltFile.open(after, DB, options.withReadOnly(true));
                BoltSnapshot snapshot = file.snapshot()) {
            assertThat(snapshot.txid()).as(where).isBetween(certain, certain + 1);
            assertThat(file.check(snapshot)).as(where).isEmpty();
            TreeMap<Bytes, TreeMap<Bytes, Bytes>> expected = Objects.requireNonNull(states.get(snapshot.txid()));
            Map<Bytes, Map<Bytes, Bytes>> found = new TreeMap<>();
            for (Bytes name : snapshot.bucketNames()) found.put(name, BoltFiles.pairs(snapshot, name));
            assertThat(found.equals(expected))
                    .as(where + " content of " + snapshot.txid())
                    .isTrue();
        }
        if (image.length > 0 && (where.hashCode() & 7) == 0) goesOn(after, options);
    }

    /** Checks that the recovered file accepts a new transaction. */
    private static void goesOn(MemoryDisk after, BoltOptions options) {
        try (BoltFile file = BoltFile.open(after, DB, options)) {
            BoltWriter writer = file.begin();
            writer.createBucket(Bytes.utf8("after"));
            writer.put(Bytes.utf8("after"), Bytes.utf8("k"), Bytes.utf8("v"));
            writer.commit();
            BoltFiles.assertSound(file);
        }
    }
}

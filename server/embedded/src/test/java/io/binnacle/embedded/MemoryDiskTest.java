package io.binnacle.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.PageSource;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the disk on the heap against a real one. */
class MemoryDiskTest {

    private static final int PAGE = 4096;
    private static final List<String> DIRECTORIES = List.of("d", "e");
    private static final List<String> FILES = List.of("f", "g", "d/f", "d/g", "e/f");
    private static final List<Disk.Open> FOR_WRITING = List.copyOf(EnumSet.complementOf(EnumSet.of(Disk.Open.READ)));

    @TempDir
    Path root;

    @Test
    void randomOperationsEndAsOnARealDisk() throws IOException {
        Random seeds = Seed.random();
        int steps = Seed.count(1000, 20_000);
        Disk real = SystemDisk.unsynced();
        Disk memory = new MemoryDisk();
        memory.createDirectories(root);
        for (int step = 0; step < steps; step++) {
            long seed = seeds.nextLong();
            assertThat(fails(memory, seed)).as("step %d", step).isEqualTo(fails(real, seed));
            assertThat(tree(memory, root)).as("step %d", step).isEqualTo(tree(real, root));
        }
    }

    @Test
    void onlySharedLocksAreHeldTogether() throws IOException {
        Disk disk = new MemoryDisk();
        disk.createDirectories(root);
        try (DiskFile one = disk.open(root.resolve("f"), Disk.Open.CREATE_NEW)) {
            try (DiskFile other = disk.open(root.resolve("f"), Disk.Open.WRITE)) {
                assertThat(other.tryLock(DiskFile.Lock.FLOCK_SHARED)).isTrue();
                assertThat(one.tryLock(DiskFile.Lock.FLOCK_SHARED)).isTrue();
                assertThat(one.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)).isFalse();
            }
            assertThat(one.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)).isTrue();
        }
    }

    private boolean fails(Disk disk, long seed) {
        Random random = new Random(seed);
        Path file = any(FILES, random);
        Path directory = any(DIRECTORIES, random);
        try {
            switch (random.nextInt(16)) {
                case 0, 1 -> disk.createDirectories(directory);
                case 2 -> disk.delete(random.nextBoolean() ? file : directory);
                case 3 -> disk.deleteTree(directory);
                case 4 -> disk.rename(root.resolve("d"), root.resolve("e"));
                case 5 -> disk.rename(write(disk, root.resolve("new")), file);
                case 6 -> disk.link(file, any(FILES, random));
                case 7 -> disk.rename(file, file);
                default -> change(disk, file, random);
            }
            return false;
        } catch (IOException refused) {
            return true;
        }
    }

    private static Path write(Disk disk, Path path) throws IOException {
        disk.write(path, Bytes.utf8("replaced"));
        return path;
    }

    private static void change(Disk disk, Path path, Random random) throws IOException {
        try (DiskFile file = disk.open(path, FOR_WRITING.get(random.nextInt(FOR_WRITING.size())))) {
            byte[] bytes = new byte[place(random)];
            if (random.nextBoolean()) random.nextBytes(bytes);
            file.write(place(random), ByteBuffer.wrap(bytes));
            if (random.nextInt(3) == 0) file.truncate(place(random));
            if (random.nextInt(3) == 0) file.allocate(1 + place(random));
        }
    }

    private static int place(Random random) {
        return PAGE * random.nextInt(3) + (random.nextBoolean() ? 0 : random.nextInt(PAGE));
    }

    private Path any(List<String> names, Random random) {
        return root.resolve(names.get(random.nextInt(names.size())));
    }

    /** Every name, and each file's content as it is read whole and page by page. */
    private static List<Object> tree(Disk disk, Path path) throws IOException {
        List<Object> found = new ArrayList<>(List.of(path));
        if (disk.isDirectory(path)) {
            for (String name : disk.list(path)) found.add(tree(disk, path.resolve(name)));
            return found;
        }
        found.add(disk.read(path, Integer.MAX_VALUE));
        long size = disk.size(path);
        try (DiskFile file = disk.open(path, Disk.Open.READ);
                PageSource pages = file.pages()) {
            for (long at = 0; at < size; at += PAGE) {
                found.add(Bytes.copyOf(pages.read(at, Math.min(PAGE, size - at)).duplicate()));
            }
        }
        return found;
    }
}

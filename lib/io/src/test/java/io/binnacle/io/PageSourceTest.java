package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Seed;
import io.binnacle.base.Skip;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageSourceTest {

    @TempDir
    private Path directory = Path.of("/");

    private static PageAccess access(String name) {
        return switch (name) {
            case "mapped" -> PageAccess.DEFAULT;
            case "mapped without reserve" -> new PageAccess.Mapped(0);
            default -> new PageAccess.Positional(64 * 1024, 4096);
        };
    }

    @Test
    void theKernelIsNotAskedWhereAFilterOfSystemdMightKillForIt(@TempDir Path proc) throws IOException {
        Path filtered = Files.writeString(proc.resolve("filtered"), "NoNewPrivs:\t1\nSeccomp:\t2\n");
        Path free = Files.writeString(proc.resolve("free"), "NoNewPrivs:\t0\nSeccomp:\t0\n");
        assertThat(Residency.mayAsk(Map.of("INVOCATION_ID", "1"), filtered)).isFalse();
        assertThat(Residency.mayAsk(Map.of("INVOCATION_ID", "1"), free)).isTrue();
        assertThat(Residency.mayAsk(Map.of("INVOCATION_ID", "1", "BINNACLE_MINCORE", "on"), filtered))
                .isTrue();
        assertThat(Residency.mayAsk(Map.of(), filtered)).as("in a container").isTrue();
        assertThat(Residency.mayAsk(Map.of("BINNACLE_MINCORE", "off"), free)).isFalse();
        assertThat(Residency.mayAsk(Map.of("BINNACLE_MINCORE", "yes"), free))
                .as("mistyped")
                .isTrue();
    }

    /** Below {@code target}, since the temporary directory may be in memory. */
    @Test
    void aMappingTellsWhatIsCachedAndReadsNoMoreThanWasAsked() throws IOException {
        int megabyte = 1 << 20;
        Path path = Files.createTempFile(Path.of("target"), "pages", "");
        try (DiskFile file = new SystemDisk().open(path, Disk.Open.WRITE)) {
            file.write(0, ByteBuffer.allocate(8 * megabyte).put(3 * megabyte, (byte) 7));
            file.sync();
            try (PageSource pages = file.pages()) {
                pages.scattered();
                ByteBuffer before = pages.read(0, 8L * megabyte);
                assertThat(pages.isCold()).isFalse();

                pages.evict(0, 8L * megabyte);
                if (pages.isCached(0, 8L * megabyte)) throw Skip.absent("a file system with a page cache");
                assertThat(pages.isCold()).isTrue();

                assertThat(pages.read(3L * megabyte, 100).get(0))
                        .isEqualTo(before.get(3 * megabyte))
                        .isEqualTo((byte) 7);
                assertThat(pages.isCached(3L * megabyte, 100)).isTrue();
                assertThat(pages.isCached(3L * megabyte, 100_000)).isFalse();
            }
        } finally {
            Files.delete(path);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapped", "positional"})
    void aPassSeesTheFileWhetherItGoesOnOrJumps(String name) throws IOException {
        Random random = Seed.random();
        byte[] model = new byte[2_000_000];
        random.nextBytes(model);
        Path path = Files.write(directory.resolve("f"), model);
        try (DiskFile file = new SystemDisk(access(name)).open(path, Disk.Open.READ);
                PageSource pages = file.pages()) {
            PageSource.Reader pass = pages.passing();
            for (int read = 0, at = 0; read < 5000; read++) {
                if (at == model.length || random.nextInt(30) == 0) at = random.nextInt(model.length);
                int length = Math.min(random.nextInt(random.nextInt(50) == 0 ? 200_000 : 9000), model.length - at);
                assertThat(pass.read(at, length)).isEqualTo(ByteBuffer.wrap(model, at, length));
                if (random.nextBoolean()) at += length;
            }
            assertThatThrownBy(() -> pass.read(model.length - 1, 2)).hasMessageContaining("past the committed length");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapped", "mapped without reserve", "positional"})
    void showsTheFileAsItWasLastCommittedWhileItGrowsAndShrinks(String name) throws IOException {
        long seed = Seed.value();
        Random random = new Random(seed);
        byte[] model = new byte[0];
        try (DiskFile file = new SystemDisk(access(name)).open(directory.resolve("f"), Disk.Open.CREATE_NEW);
                PageSource pages = file.pages()) {
            for (int round = 0; round < 300; round++) {
                if (round == 150) pages.scattered();
                if (random.nextInt(20) == 0) {
                    int length = random.nextInt(model.length + 1);
                    pages.committedLength(length);
                    file.truncate(length);
                    model = Arrays.copyOf(model, length);
                }
                byte[] bytes = new byte[1 + random.nextInt(random.nextInt(10) == 0 ? 300_000 : 9_000)];
                random.nextBytes(bytes);
                int at = random.nextInt(model.length + 1);
                file.write(at, ByteBuffer.wrap(bytes));
                model = Arrays.copyOf(model, Math.max(model.length, at + bytes.length));
                System.arraycopy(bytes, 0, model, at, bytes.length);
                pages.committedLength(model.length);

                for (int read = 0; read < 20; read++) {
                    int from = random.nextInt(model.length);
                    int length = random.nextInt(Math.min(20_000, model.length - from) + 1);
                    ByteBuffer got = pages.read(from, length);
                    assertThat(got.order()).isEqualTo(ByteOrder.LITTLE_ENDIAN);
                    assertThat(got.equals(ByteBuffer.wrap(model, from, length)))
                            .as("seed %d round %d: %d+%d", seed, round, from, length)
                            .isTrue();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapped", "mapped without reserve", "positional"})
    void readsAcrossEveryGibibyteOfALargeFile(String name) throws IOException {
        try (DiskFile file = new SystemDisk(access(name)).open(directory.resolve("f"), Disk.Open.CREATE_NEW);
                PageSource pages = file.pages()) {
            for (long border = 1; border <= 5; border++) {
                long at = (border << 30) - 4;
                file.write(
                        at,
                        ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(0, at));
                pages.committedLength(at + 8);
                assertThat(pages.read(at, 8).getLong(0)).isEqualTo(at);
                assertThat(pages.read(at + 4, 4).getInt(0)).isEqualTo(at >> 32);
            }
            assertThatThrownBy(() -> pages.read(0, 3L << 30)).hasMessageContaining("too large for one read");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapped", "positional"})
    void refusesWhatLiesPastTheCommittedLengthByName(String name) throws IOException {
        Path path = directory.resolve("f");
        try (DiskFile file = new SystemDisk(access(name)).open(path, Disk.Open.CREATE_NEW);
                PageSource pages = file.pages()) {
            file.truncate(8192);
            assertThat(pages.committedLength()).isZero();
            pages.committedLength(8192);
            assertThat(pages.read(4096, 4096).capacity()).isEqualTo(4096);

            assertThatThrownBy(() -> pages.read(4097, 4096))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(path.toString());
            assertThatThrownBy(() -> pages.read(-1, 1)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> pages.read(0, Long.MAX_VALUE)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> pages.committedLength(8193)).isInstanceOf(IOException.class);
            pages.committedLength(4096);
            assertThatThrownBy(() -> pages.read(4096, 1)).isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapped", "positional"})
    void aPartUsedAfterCloseFaultsInJavaAndNotInTheMachine(String name) throws IOException {
        try (DiskFile file = new SystemDisk(access(name)).open(directory.resolve("f"), Disk.Open.CREATE_NEW)) {
            file.truncate(4096);
            PageSource pages = file.pages();
            ByteBuffer part = pages.read(0, 10);
            pages.close();
            pages.close();
            if (name.equals("mapped")) {
                assertThatThrownBy(() -> part.get(0)).isInstanceOf(IllegalStateException.class);
            } else {
                assertThat(part.get(0)).isZero();
            }
            assertThatThrownBy(() -> pages.read(0, 10)).isInstanceOf(IOException.class);
        }
    }
}

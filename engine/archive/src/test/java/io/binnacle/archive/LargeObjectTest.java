package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.objects.FaultyStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects of many blocks, which several threads read. */
@Tag("slow")
class LargeObjectTest extends ArchiveCase {
    private final byte[] database = new byte[3 << 20];

    @BeforeEach
    void begin() throws IOException {
        Random random = Seed.random();
        for (int at = 0; at < database.length; at++) database[at] = (byte) random.nextInt(16);
        history.begin(archive, 1);
    }

    private Item base(Codec codec) throws IOException {
        history.codec = codec;
        BaseFile file = new BaseFile(Files.write(temp.resolve("db"), database), false, 1, history.pass(1), false);
        return Check.present(history.open(store).putBase(1, file, Observation.NONE));
    }

    @Test
    void aBaseComesBackInEveryFormatAndItsProgressIsToldOnTheCallersThread() throws IOException {
        Thread caller = Thread.currentThread();
        Path file = temp.resolve("read");
        for (Codec codec : Codec.values()) {
            Item base = base(codec);
            AtomicLong told = new AtomicLong();
            archive.reader().readBase(base, file, false, bytes -> {
                assertThat(Thread.currentThread()).isSameAs(caller);
                told.addAndGet(bytes);
            });
            assertThat(Arrays.mismatch(Files.readAllBytes(file), database)).isNegative();
            assertThat(told).hasValue(base.storedBytes());
            history.keys = History.keys("a");
        }
    }

    @Test
    void lateDamageIsFoundWithOrWithoutARecordAndABrokenTransferIsNotDamage() throws IOException {
        FaultyStore faulty = new FaultyStore(store);
        faulty.inject(FaultyStore.Fault.CUT);
        for (Codec codec : List.of(Codec.NONE, Codec.GZIP, Codec.ZSTD)) {
            Item base = base(codec);
            assertThatThrownBy(() -> history.open(faulty).reader().check(base))
                    .isNotInstanceOf(DamagedObject.class)
                    .hasMessageContaining("connection reset");
            byte[] whole = store.bytes(base.path());
            byte[] flipped = whole.clone();
            flipped[whole.length * 3 / 4] ^= 1;
            for (byte[] stored :
                    List.of(flipped, Arrays.copyOf(whole, whole.length - 1), Arrays.copyOf(whole, whole.length + 1))) {
                store.put(base.path(), stored);
                for (Item item : List.of(base, Item.listed(base.name(), 0))) {
                    assertThatThrownBy(() -> archive.reader().check(item)).isInstanceOf(DamagedObject.class);
                }
            }
            if (codec == Codec.GZIP) history.keys = History.keys("a");
        }
    }

    @Test
    void aReadThatIsGivenUpHalfwayThrowsWhatEndedIt() throws IOException {
        Item base = base(Codec.GZIP);
        AtomicLong blocks = new AtomicLong();

        assertThatThrownBy(() -> archive.reader().readBase(base, temp.resolve("read"), false, unused -> {
                    if (blocks.incrementAndGet() == 5) throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class)
                .hasNoSuppressedExceptions();
    }
}

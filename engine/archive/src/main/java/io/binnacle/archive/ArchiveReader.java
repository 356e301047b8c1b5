package io.binnacle.archive;

import io.binnacle.archive.format.BaseStream;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.format.Unpacker;
import io.binnacle.archive.journal.Item;
import io.binnacle.io.GradualOutput;
import io.binnacle.io.WriteBehind;
import io.binnacle.objects.ArchivedObject;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks bases and deltas. One that is missing or damaged is read from the secondary store if that has it,
 * and is otherwise reported as a {@link DamagedObject}. One in an archive tier is read from there too. Thread-safe.
 */
public final class ArchiveReader {

    @FunctionalInterface
    private interface Reading<T> {
        T from(ArchiveReader reader, Item item) throws IOException;
    }

    private final ObjectStore store;
    private final Keyring.Source keys;
    private final @Nullable Secondary secondary;

    ArchiveReader(ObjectStore store, Keyring.Source keys, @Nullable Secondary secondary) {
        this.store = store;
        this.keys = keys;
        this.secondary = secondary;
    }

    /**
     * Writes a base's database to a private file, without its trailer. Its end is not synced.
     *
     * @param progress told on this thread, after each block, how many more stored bytes have been read
     */
    public void readBase(Item base, Path database, boolean skipHashCheck, LongConsumer progress) throws IOException {
        readBase(base, database, skipHashCheck, GradualOutput.STEP_BYTES, progress);
    }

    /** The same, with a sync after each step of this size. */
    public void readBase(Item base, Path database, boolean skipHashCheck, int stepBytes, LongConsumer progress)
            throws IOException {
        fromEither(base, (reader, item) -> {
            AtomicLong unreported = new AtomicLong();
            try (Unpacker in = new Unpacker(
                            item.name(),
                            skipHashCheck ? null : item.sha256(),
                            reader.stored(item),
                            unreported::addAndGet);
                    FileChannel file = replace(database);
                    WriteBehind disk = new WriteBehind(database, file, stepBytes)) {
                OutputStream out = Channels.newOutputStream(file);
                unpack(in, skipHashCheck, (block, length) -> {
                    out.write(block, 0, length);
                    disk.wrote(length);
                    progress.accept(unreported.getAndSet(0));
                });
            }
            return item;
        });
    }

    /** Downloads a delta as it is stored into a private file, checks it, and returns what the file now holds. */
    public Item fetch(Item delta, Path file) throws IOException {
        return fromEither(delta, (reader, item) -> {
            try (Unpacker in = reader.open(item);
                    OutputStream out = Channels.newOutputStream(replace(file))) {
                in.transferTo(out);
            }
            if (item.sha256() == null) drain(openDelta(item, file));
            return item;
        });
    }

    /** Reads the file of an item that {@link #fetch} returned. */
    public DeltaReader openDelta(Item fetched, Path file) throws IOException {
        return changes(new Unpacker(fetched.name(), null, Files.newInputStream(file), unused -> {}));
    }

    /** Reads a delta straight from a store. */
    public DeltaReader openDelta(Item delta) throws IOException {
        return fromEither(delta, (reader, item) -> {
            // Once changes have been handed out it is too late to turn to the copy.
            if (secondary != null) reader.check(item);
            return changes(reader.open(item));
        });
    }

    /** Reads all of an object in the first store and checks every hash. */
    public void check(Item item) throws IOException {
        if (!item.name().base()) {
            drain(changes(open(item)));
            return;
        }
        try (Unpacker in = open(item)) {
            unpack(in, false, (block, length) -> {});
        }
    }

    /** Why the first store breaks off an object that it has begun to serve. Empty if it serves all of it. */
    public Optional<IOException> breakOff(Item item) throws IOException {
        try (InputStream in = stored(item)) {
            try {
                in.transferTo(OutputStream.nullOutputStream());
                return Optional.empty();
            } catch (IOException failed) {
                if (Thread.currentThread().isInterrupted()) throw failed;
                return Optional.of(failed);
            }
        }
    }

    /** One thread fetches and decrypts, one expands, one hashes, and this one feeds the sink. */
    private void unpack(Unpacker base, boolean skipHashCheck, BaseStream.Sink sink) throws IOException {
        try (Unpacker fetched = base.decrypt(keys).ahead("fetch");
                Unpacker expanded = fetched.expand().ahead("expand")) {
            BaseStream.unpack(expanded, skipHashCheck, sink);
        }
    }

    private static void drain(DeltaReader reader) throws IOException {
        try (reader) {
            while (reader.next() != null) {
                // Reading is checking.
            }
        }
    }

    private DeltaReader changes(Unpacker in) throws IOException {
        try {
            return new DeltaReader(in.decrypt(keys).expand().ahead("expand"));
        } catch (IOException failed) {
            try (in) {
                throw failed;
            }
        }
    }

    Unpacker open(Item item) throws IOException {
        return new Unpacker(item.name(), item.sha256(), stored(item), unused -> {});
    }

    private InputStream stored(Item item) throws IOException {
        try {
            return store.read(item.path(), 0);
        } catch (NoSuchFileException absent) {
            throw new DamagedObject(item.path(), absent);
        }
    }

    private <T> T fromEither(Item item, Reading<T> reading) throws IOException {
        try {
            return reading.from(this, item);
        } catch (DamagedObject | ArchivedObject damaged) {
            if (secondary == null) throw damaged;
            Item copy = secondary.copyOf(item);
            if (copy == null) throw damaged;
            secondary.warnings.accept(damaged.getMessage() + "; reading its copy in " + secondary.archive.location());
            try {
                return reading.from(secondary.archive.reader(), copy);
            } catch (DamagedObject too) {
                secondary.warnings.accept("in " + secondary.archive.location() + ", " + too.getMessage());
                throw damaged;
            }
        }
    }

    boolean hasCopy(Item item) {
        return secondary != null && secondary.copyOf(item) != null;
    }

    private static FileChannel replace(Path file) throws IOException {
        Files.deleteIfExists(file);
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
}

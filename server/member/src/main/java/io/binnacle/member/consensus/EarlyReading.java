package io.binnacle.member.consensus;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BoltBackend;
import io.binnacle.mvcc.StoredKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the keys of a database that another member has sent while it is still on its way to the disk, which takes about
 * as long. A help and no more: the database is taken over when it is durable and raft wants it, whether or not it was
 * read before. One at a time. Safe for all threads.
 */
final class EarlyReading {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyReading.class);

    /**
     * A database whose keys are known. Whoever gets it gives it to a backend or closes it.
     *
     * @param fileKey what tells its file from all others
     */
    record Database(Object fileKey, Backend backend, StoredKeys keys) {}

    /** One reading; guarded by the outer object. */
    private static final class Course {
        final long index;
        boolean ended;

        @Nullable
        Database read;

        @Nullable
        Consumer<@Nullable Database> taker; // who waits for its end

        Course(long index) {
            this.index = index;
        }
    }

    private final MemberWorld world;
    private @Nullable Course course;
    /**
     * Readings that newer ones have overtaken and that have not ended yet: their files can't be opened again before.
     */
    private final List<Course> overtaken = new ArrayList<>();

    private long reached; // no database up to this index is wanted

    EarlyReading(MemberWorld world) {
        this.world = world;
    }

    /**
     * The database of the snapshot at an index has come as a whole. Nothing happens if one as new as that is being
     * read.
     */
    synchronized void begin(long index, Path file) {
        if (index <= reached || (course != null && course.index >= index)) return;
        drop();
        Course begun = new Course(index);
        course = begun;
        world.offload().run(() -> run(begun, file));
    }

    private void run(Course begun, Path file) {
        Database read = null;
        try {
            read = read(file);
        } catch (IOException | RuntimeException unreadable) { // who takes the database over meets it again, and says so
            LOG.atInfo()
                    .addKeyValue("path", file.toString())
                    .addKeyValue("error", String.valueOf(unreadable.getMessage()))
                    .log("a received database could not be read early");
        }
        Consumer<@Nullable Database> taker;
        synchronized (this) {
            begun.ended = true;
            begun.read = read;
            taker = begun.taker;
            overtaken.remove(begun);
            if (course == begun) return;
        }
        if (taker != null) {
            taker.accept(read);
        } else if (read != null) {
            read.backend().close();
        }
    }

    private @Nullable Database read(Path file) throws IOException {
        if (!world.disk().exists(file)) return null; // durable already, under its own name
        Backend backend = BoltBackend.openReceived(world.disk(), file, world.backend(), world.clock());
        boolean done = false;
        try {
            // after it was opened: if it was renamed before, there is no file, or another one
            Object fileKey = world.disk().fileKey(file);
            Database read = new Database(
                    fileKey,
                    backend,
                    StoredKeys.read(backend, world.readAhead(), world.limits().store()));
            done = true;
            return read;
        } finally {
            if (!done) backend.close();
        }
    }

    /**
     * Gives away what was read of the database of a snapshot, null if nothing was.
     *
     * @param taker called once: here, or by the thread that still reads it
     */
    void take(long index, Consumer<@Nullable Database> taker) {
        Database read = null;
        synchronized (this) {
            Course now = course;
            if (now != null && now.index == index) {
                course = null;
                now.taker = taker;
                if (!now.ended) return;
                read = now.read;
            }
            for (Course old : overtaken) {
                if (old.index != index || old.taker != null) continue;
                old.taker = taker;
                return;
            }
        }
        taker.accept(read);
    }

    /** Entries up to this index are applied: lets go what was read of older databases. */
    synchronized void reached(long index) {
        reached = index;
        if (course != null && course.index <= index) drop();
    }

    private void drop() {
        Course old = course;
        course = null;
        if (old == null) return;
        if (!old.ended) {
            overtaken.add(old); // and closed at its end, unless somebody takes it
        } else if (old.read != null) {
            old.read.backend().close();
        }
    }
}

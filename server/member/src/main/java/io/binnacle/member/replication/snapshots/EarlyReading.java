package io.binnacle.member.replication.snapshots;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BoltBackend;
import io.binnacle.member.replication.world.MemberWorld;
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
 * Reads the keys of a received database while it is still being synced to disk, which takes about as long. This is only
 * an optimization: the database is installed once it is durable and Raft accepts it, whether or not it was read early.
 * Handles one database at a time, and gives up if its index does not fit. Thread-safe.
 */
final class EarlyReading {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyReading.class);

    /**
     * A database whose keys have been read. The recipient must pass it to a backend or close it.
     *
     * @param fileKey uniquely identifies its file
     */
    record Database(Object fileKey, Backend backend, StoredKeys keys) {}

    /** The state of one read; guarded by the outer object. */
    private final class Course {
        final long index;
        final IndexRoom.Claim claim = room.claim(() -> isWanted(this));
        boolean ended;

        @Nullable
        Database read;

        @Nullable
        Consumer<@Nullable Database> taker; // callback waiting for the result

        Course(long index) {
            this.index = index;
        }
    }

    private final MemberWorld world;
    private final IndexRoom room;
    private @Nullable Course course;
    /** Superseded reads that are still running. Their files cannot be reopened until they finish. */
    private final List<Course> overtaken = new ArrayList<>();

    private long reached; // databases up to this index are obsolete

    EarlyReading(MemberWorld world, IndexRoom room) {
        this.world = world;
        this.room = room;
    }

    /**
     * Starts reading the fully received database of the snapshot at an index. Does nothing if one at least as new is
     * already being read.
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
            read = read(begun, file);
        } catch (IOException | RuntimeException unreadable) { // the install reads it again
            LOG.atInfo()
                    .addKeyValue("path", file.toString())
                    .addKeyValue("error", String.valueOf(unreadable.getMessage()))
                    .log("failed to preload a received database");
        }
        Consumer<@Nullable Database> taker;
        synchronized (this) {
            begun.ended = true;
            begun.read = read;
            if (read == null || course != begun) begun.claim.close();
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

    private @Nullable Database read(Course begun, Path file) throws IOException {
        if (!world.disk().exists(file)) return null; // already durable and renamed
        Backend backend = BoltBackend.openReceived(world.disk(), file, world.backend(), world.clock());
        boolean done = false;
        try {
            // after opening; if it was renamed first, the file is missing or a different one
            Object fileKey = world.disk().fileKey(file);
            Database read = new Database(fileKey, backend, IndexLoad.read(backend, world, begun.claim));
            done = true;
            return read;
        } finally {
            if (!done) backend.close();
        }
    }

    private synchronized boolean isWanted(Course reading) {
        return course == reading || reading.taker != null;
    }

    /**
     * Transfers ownership of a snapshot's pre-read database, passing null if it was not read.
     *
     * @param taker called once, on this thread or on the thread that is still reading
     */
    void take(long index, Consumer<@Nullable Database> taker) {
        Database read = null;
        synchronized (this) {
            Course now = course;
            if (now != null && now.index == index) {
                course = null;
                now.taker = taker;
                if (!now.ended) return;
                now.claim.close();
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

    /**
     * Records that entries up to this index are applied, and releases any pre-read database that this makes obsolete.
     */
    synchronized void reached(long index) {
        reached = index;
        if (course != null && course.index <= index) drop();
    }

    private void drop() {
        Course old = course;
        course = null;
        if (old == null) return;
        if (!old.ended) {
            overtaken.add(old); // closed on completion unless claimed
        } else if (old.read != null) {
            old.claim.close();
            old.read.backend().close();
        }
    }
}

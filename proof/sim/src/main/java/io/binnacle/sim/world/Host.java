package io.binnacle.sim.world;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.consensus.MemberSetup;
import io.binnacle.member.consensus.StartError;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A machine with a disk and a clock, and the process on it while there is one. */
public final class Host {

    private static final long WALL_MILLIS = 1_700_000_000_000L;
    private static final Path SNAPSHOTS = Life.DATA.resolve("member/snap");

    private final World world;
    private final int number;
    private final PeerNet net;
    private final LifeWatcher watcher;
    private final SplittableRandom random;
    private final SimClock clock;
    private SimDisk disk;
    private @Nullable Life life;
    private @Nullable Bounds bounds;
    private long pausedUntilNanos;
    private int lives;
    private boolean joined;
    private int received; // databases

    /** A machine without a process; {@code number} counts from 1 and is never used twice. */
    public Host(World world, int number, PeerNet net, LifeWatcher watcher) throws IOException {
        this.net = net;
        this.world = world;
        this.number = number;
        this.watcher = watcher;
        this.random = world.stream("host-" + number);
        this.clock = new SimClock(world.time(), WALL_MILLIS + number * 17L);
        this.disk = newDisk();
    }

    private SimDisk newDisk() throws IOException {
        SimDisk made = new SimDisk(random.split());
        made.onDelay(nanos -> {
            if (life != null) life.delay(nanos);
        });
        made.createDirectories(Path.of("/d"));
        made.syncDirectory(Path.of("/"));
        return made;
    }

    /** Its number. */
    public int number() {
        return number;
    }

    /** Its disk. */
    public SimDisk disk() {
        return disk;
    }

    /** Its clock. */
    public SimClock clock() {
        return clock;
    }

    /** The process on it; null while there is none. */
    public @Nullable Life life() {
        return life;
    }

    /** How many processes it has had. */
    public int lives() {
        return lives;
    }

    /** Bounds of all processes that start here from now on. */
    public void bounds(Bounds ofAll) {
        bounds = ofAll;
    }

    /** Null if each process has others. */
    @Nullable
    Bounds bounds() {
        return bounds;
    }

    /** Whether its member came into a cluster that was there, and so may have been a learner. */
    public boolean joined() {
        return joined;
    }

    /** True time until which nothing runs here. */
    public long pausedUntilNanos() {
        return pausedUntilNanos;
    }

    /** Nothing runs here for some time; what arrives waits. */
    public void pause(long nanos) {
        pausedUntilNanos = world.now() + nanos;
    }

    /** Ends a pause, and what holds up single agents. */
    public void resume() {
        pausedUntilNanos = 0;
        if (life != null) life.release();
    }

    /** Starts the process; observers are told how it went. */
    public void start(MemberSetup setup) {
        lives++;
        joined |= setup.joinsExisting();
        try {
            Life made = new Life(world, this, net, setup, watcher, random.split());
            if (disk.isOff()) throw new PowerLost("a machine");
            life = made;
            watcher.started(made);
            made.begin();
        } catch (StartError | IOException | RuntimeException failed) {
            if (failed instanceof Violation found) throw found;
            life = null;
            net.down(this);
            watcher.notStarted(this, failed);
        }
    }

    /** The process dies; with its power the machine loses what was not synced. */
    public void kill(boolean power) {
        Life dying = life;
        life = null;
        if (dying != null) dying.end(power ? 4_000_000_000L : 2_000_000L);
        if (power) {
            disk.powerLoss(random);
        } else {
            disk.processCrash();
        }
    }

    /** The process is asked to end, and does. */
    public void stop() throws Exception {
        Life ending = life;
        if (ending == null) return;
        if (ending.waiting()) {
            kill(false);
            return;
        }
        life = null;
        ending.end(2_000_000L);
        ending.stop();
        disk.processCrash();
    }

    /** A new and empty disk. */
    public void replaceDisk() throws IOException {
        disk = newDisk();
    }

    /** Writes a received database to a file of its own, not to the disk yet; null if that refuses. */
    @Nullable
    Path write(byte[] database) {
        Path file = SNAPSHOTS.resolve("tmp" + ++received);
        try (DiskFile out = disk.open(file, Disk.Open.CREATE_OR_TRUNCATE)) {
            out.write(0, ByteBuffer.wrap(database));
            return file;
        } catch (IOException failed) {
            return null; // the sender is told; the member itself meets its disk soon enough
        }
    }

    /** Makes it durable where the member looks for it, or removes it; whether it is there. */
    boolean keep(Path file, long index, boolean wanted) {
        try {
            if (!wanted) {
                disk.delete(file);
                return false;
            }
            try (DiskFile written = disk.open(file, Disk.Open.WRITE)) {
                written.sync();
            }
            disk.rename(file, SNAPSHOTS.resolve(String.format("%016x.snap.db", index)));
            disk.syncDirectory(SNAPSHOTS);
            return true;
        } catch (IOException failed) {
            return false;
        }
    }

    /** Begins a call to the process here; it may be over at once. */
    public @Nullable ClientCall call(
            ClientLink link, String path, Metadata headers, long timeoutNanos, Replies replies) {
        if (life != null && !link.isCut()) return life.call(link, path, headers, timeoutNanos, replies);
        Status gone = new Status(Code.UNAVAILABLE, link.isCut() ? "connection timed out" : "connection refused");
        world.after(link.delayNanos() + (link.isCut() ? 500_000_000L : 0), () -> replies.ended(gone));
        return null;
    }
}

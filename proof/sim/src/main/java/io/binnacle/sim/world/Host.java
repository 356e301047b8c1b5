package io.binnacle.sim.world;

import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.io.DataLayout;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.SimCall.ClientCall;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, a clock and at most one running process. */
public final class Host {

    /** Where every member keeps its data. */
    public static final Path DATA = Path.of("/d/data");

    public static final Path DATABASE = DATA.resolve(DataLayout.DATABASE);
    public static final Path LOG = DATA.resolve(DataLayout.WAL);
    public static final Path GUARD = DATA.resolve(DataLayout.GUARD);

    private static final long WALL_MILLIS = 1_700_000_000_000L;

    private final World world;
    private final int number;
    private final PeerNet net;
    private final LifeWatcher watcher;
    private final SplittableRandom random;
    private final SimClock clock;
    private SimDisk disk;
    private @Nullable Life life;
    private @Nullable RejoiningProcess rejoining;

    private long pausedUntilNanos;
    private int lives;

    /** How later processes read their StatefulSet. */
    public Scale.Source scale = Scale.Source.NONE;
    /** The first password of later processes. */
    public String rootPassword = "";
    /** The log's segment and buffer sizes; null if each process draws its own. */
    public @Nullable WalConfig logConfig;
    /** False for a clone of another machine: while it asks to rejoin, the address in its flags does not lead to it. */
    public boolean hasItsAddress = true;

    /** The autopilot of later processes. */
    public AutopilotSettings autopilot = AutopilotSettings.DEFAULT;

    /** The auto-compaction of later processes. */
    public CompactionPolicy compaction = new CompactionPolicy.Off();

    /** Whether later processes run etcd's check of all keys. */
    public boolean checksKeys = true;

    /** Whether a fault has damaged a page of its database, that has not been repaired yet. */
    public boolean flipped;

    /** Until when its clients may hear of an internal error, since a page has been damaged under its member. */
    public long rottenUntilNanos;

    /** Whether later processes run etcd's check of compactions. */
    public boolean checksCompactions = true;

    /** The limits of later processes; null if each draws its own. */
    public @Nullable Bounds bounds;

    /** Whether later processes also shrink the buffers of the database, the log and the watchers. */
    public boolean shrinks;

    private boolean joined;

    /** Creates a machine with no process. {@code number} starts at 1 and is never reused. */
    public Host(World world, int number, PeerNet net, LifeWatcher watcher) {
        this.net = net;
        this.world = world;
        this.number = number;
        this.watcher = watcher;
        this.random = world.stream("host-" + number);
        this.clock = new SimClock(world.time(), WALL_MILLIS + number * 17L);
        this.disk = newDisk();
    }

    private SimDisk newDisk() {
        SimDisk made = mounted(new SimDisk(random.split()));
        try {
            made.createDirectories(Path.of("/d"));
            made.syncDirectory(Path.of("/"));
        } catch (IOException failed) {
            throw new IllegalStateException("a new disk has no faults", failed);
        }
        return made;
    }

    private SimDisk mounted(SimDisk other) {
        other.onDelay(nanos -> {
            if (life != null) life.delay(nanos);
        });
        return other;
    }

    /** The host number. */
    public int number() {
        return number;
    }

    /** The host's disk. */
    public SimDisk disk() {
        return disk;
    }

    /** The host's clock. */
    public SimClock clock() {
        return clock;
    }

    /** The running process, or null. */
    public @Nullable Life life() {
        return life;
    }

    /** The member of the process, which must be running. */
    public LocalMember member() {
        return Check.present(life).member();
    }

    /** Whether a member runs, and has caught up with its cluster. */
    public boolean isReady() {
        return life != null && life.member().health().isReady();
    }

    /** The number of processes started on this host. */
    public int lives() {
        return lives;
    }

    /** What its process says that it waits for; empty if it says nothing. */
    public String waitsFor() {
        if (rejoining != null) return rejoining.waitsFor();
        return life == null ? "" : life.member().health().waitsFor();
    }

    /** Whether its member would repair a damaged database. */
    public boolean repairs() {
        return autopilot.mode() != Mode.OFF;
    }

    /** Sets whether later processes run both of etcd's hash checks, as they do at first. */
    public void raisesAlarms(boolean both) {
        checksKeys = both;
        checksCompactions = both;
    }

    /** Whether its member joined an existing cluster, and so may have been a learner. */
    public boolean joined() {
        return joined;
    }

    /** The true time until which the host is paused. */
    public long pausedUntilNanos() {
        return pausedUntilNanos;
    }

    /** Pauses the host for the given time. Incoming work is queued. */
    public void pause(long nanos) {
        pausedUntilNanos = world.now() + nanos;
    }

    /** Ends a pause and releases any stalled agents. */
    public void resume() {
        pausedUntilNanos = 0;
        if (life != null) life.release();
    }

    /** Starts the process and notifies observers of the outcome. */
    public void start(MemberSetup setup) {
        lives++;
        open(changed(setup, setup.cluster(), autopilot), null);
    }

    /** Closes the member and opens it again inside its process. Unlike a real one, it writes nothing as it closes. */
    void reopen(MemberSetup setup) {
        kill(false);
        MemberSetup.Cluster was = setup.cluster();
        var unforced = new MemberSetup.Cluster(
                was.advertisePeerUrls(),
                was.initialCluster(),
                was.initialClusterToken(),
                was.joinsExisting(),
                was.learnersMax(),
                false,
                was.pod());
        open(changed(setup, unforced, setup.autopilot()), null);
    }

    private static MemberSetup changed(MemberSetup setup, MemberSetup.Cluster cluster, AutopilotSettings autopilot) {
        return new MemberSetup(
                setup.attributes(), cluster, setup.timing(), setup.log(), setup.storage(), setup.apply(), autopilot);
    }

    void open(MemberSetup setup, @Nullable NewIdentity granted) {
        endRejoin();
        joined |= setup.cluster().joinsExisting() || granted != null;
        try {
            Life made = new Life(world, this, net, setup, granted, watcher, random.split());
            if (disk.isOff()) throw new PowerLost("a machine");
            life = made;
            watcher.started(made);
            made.begin();
        } catch (StartError | IOException | RuntimeException failed) {
            if (failed instanceof Violation found) throw found;
            life = null;
            net.down(this);
            Loss loss = failed instanceof StartError refused && granted == null ? refused.loss() : null;
            if (loss != null && !disk.isOff() && watcher.mayRejoin(this)) {
                rejoin(setup, loss);
            } else {
                watcher.notStarted(this, failed);
            }
        }
    }

    private void rejoin(MemberSetup setup, Loss loss) {
        world.note("host " + number + " asks to rejoin: " + loss.evidence());
        try {
            rejoining = new RejoiningProcess(world, this, net, setup, loss);
            rejoining.ask();
        } catch (IOException failed) {
            notRejoined(failed);
        }
    }

    void notRejoined(Exception why) {
        endRejoin();
        watcher.notStarted(this, why);
    }

    private void endRejoin() {
        if (rejoining != null) rejoining.end();
        rejoining = null;
    }

    /** Whether its member would rejoin by itself after a loss of data. */
    public boolean rejoins() {
        return autopilot.mode() == Mode.FULL;
    }

    /** Whether a process runs, even one that is still asking for a new id. */
    public boolean isUp() {
        return life != null || rejoining != null;
    }

    /** Whether its member serves, and lists itself as a voter. */
    public boolean votes() {
        if (!isReady()) return false;
        Member self = member().membership().member(member().id());
        return self != null && !self.learner();
    }

    /** Kills the process. With a power loss, the machine also loses unsynced data. */
    public void kill(boolean power) {
        endRejoin();
        Life dying = life;
        life = null;
        if (dying != null) dying.end(power ? 4_000_000_000L : 2_000_000L);
        if (power) {
            disk.powerLoss(random);
        } else {
            disk.processCrash();
        }
    }

    /** Shuts the process down gracefully. */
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

    /** Replaces the disk with an empty one. */
    public void replaceDisk() {
        disk = newDisk();
    }

    /** An image of the disk as it is now. */
    public SimDisk image() {
        return disk.fork(random.split());
    }

    /** Replaces the disk with an image. */
    public void replaceDisk(SimDisk image) {
        disk = mounted(image);
    }

    /** Starts a call to this host's process. The call may fail immediately. */
    public @Nullable ClientCall call(
            ClientLink link, String path, Metadata headers, long timeoutNanos, Replies replies) {
        if (life != null && isReady() && !link.isCut) return life.call(link, path, headers, timeoutNanos, replies);
        Status gone = new Status(Code.UNAVAILABLE, link.isCut ? "connection timed out" : "connection refused");
        world.after(link.delayNanos() + (link.isCut ? 500_000_000L : 0), () -> replies.ended(gone));
        return null;
    }
}

package io.binnacle.prove.move;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.HistoryClients;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Migrates a live etcd cluster member by member, following a seeded {@link Plan}. Throughout, concurrent clients must
 * see a linearizable store that loses no acknowledged write, a {@link ControlPlane} must get the answers and events
 * that etcd alone gives, and all hashes must equal etcd's. The seed fixes the steps and requests, not their timing. Not
 * thread-safe; single use.
 */
public final class MoveProof {
    /**
     * Seeds that are multiples of this run every member as a process. In the others, a Binnacle member runs inside this
     * JVM unless it is going to be killed, because cold JVMs would take most of the proof's CPU time.
     */
    public static final int PROCESSES_EVERY = 20;

    private static final int OLDEST_MINOR = 5;
    private static final int NEWEST_MINOR = 7;
    private static final String NO_SPACE = "database space exceeded";
    private static final String NO_FSYNC = "--unsafe-no-fsync";
    private static final int BURSTS = 3;
    private static final int ACTIONS_PER_BURST = 2;
    private static final Duration RECORDER_PACE = Duration.ofSeconds(2);
    /** Saves CPU. A killed process loses nothing that it has written, synced or not. */
    private static final List<String> CHEAP =
            List.of("--bcrypt-cost=4", "--heartbeat-interval=250", "--election-timeout=1250", NO_FSYNC);

    private final int from;
    private final int to;
    private final boolean ours;
    private final boolean embeds;
    private final SplittableRandom random;
    private final Plan plan;
    private final ServerCommand old;
    private final ServerCommand next;
    private final Path directory;
    private final List<String> steps = new ArrayList<>();

    /**
     * Starts from etcd 3.5, 3.6 or 3.7, by the seed modulo 3. Real etcd cannot skip a release, so as {@code server} it
     * stands for the release after the old one. The directory must be empty.
     */
    public MoveProof(ServerCommand server, Path directory, long seed) {
        this.directory = directory;
        random = new SplittableRandom(seed);
        plan = Plan.draw(random);
        ours = !server.isEtcd();
        embeds = ours && !isSlowed(server) && seed % PROCESSES_EVERY != 0;
        from = OLDEST_MINOR + Math.floorMod(seed, 3);
        to = ours ? NEWEST_MINOR : Math.min(from + 1, NEWEST_MINOR);
        old = etcd(from);
        next = ours ? withFlagsOf(from, server) : etcd(to);
        steps.add("seed " + seed + ", " + plan.members() + " of " + old.name());
    }

    /** Runs the proof. Returns the failure and the steps leading to it, or empty on success. */
    public Optional<String> run() throws StartFailure {
        try (Cluster alone = Cluster.found(directory.resolve("alone"), 1, old);
                Cluster cluster = Cluster.found(directory, plan.members(), old)) {
            cluster.logIn(Mirror.ROOT, Mirror.PASSWORD);
            try (HistoryClients recorders = HistoryClients.light(cluster, RECORDER_PACE, random.nextLong())) {
                new Migration(cluster, alone.client(0), recorders).run();
                return Optional.empty();
            } catch (IllegalStateException | StartFailure e) {
                return Optional.of(summary() + ": " + e.getMessage() + cluster.logs());
            }
        }
    }

    /** What has been done, in one line. */
    public String summary() {
        return String.join("; ", steps);
    }

    private static boolean isSlowed(ServerCommand server) {
        return server.name().equals(OurServer.ON_SLOW_DISKS);
    }

    private ServerCommand etcd(int minor) {
        RealEtcd etcd = List.of(RealEtcd.v35(), RealEtcd.v36(), RealEtcd.v37())
                .get(minor - OLDEST_MINOR)
                .orElseThrow(() -> new IllegalStateException("no etcd 3." + minor + " (run bin/prove etcd)"));
        return withFlagsOf(minor, etcd.server());
    }

    private ServerCommand withFlagsOf(int minor, ServerCommand server) {
        List<String> command = new ArrayList<>(server.command());
        command.addAll(flags(minor));
        if (isSlowed(server)) command.remove(NO_FSYNC);
        return new ServerCommand(server.name(), server.version(), command);
    }

    /** The flags, including kubeadm's, spelled as for the given release. */
    private List<String> flags(int minor) {
        String prefix = minor == OLDEST_MINOR ? "--experimental-" : "--";
        List<String> flags = new ArrayList<>(CHEAP);
        flags.add(prefix + (minor == OLDEST_MINOR ? "initial-corrupt-check" : "feature-gates=InitialCorruptCheck")
                + "=true");
        flags.add(prefix + "watch-progress-notify-interval=5s");
        flags.add("--snapshot-count=" + (plan.snapshots() ? 8 : 10_000));
        if (plan.snapshots()) flags.add(prefix + "snapshot-catchup-entries=3");
        return flags;
    }

    /** The plan being carried out on a running cluster. */
    private final class Migration {
        private final Cluster cluster;
        private final HistoryClients recorders;
        private final Mirror mirror;
        private final ControlPlane load;
        private final Runbook runbook;
        private final List<ServerCommand> servers = new ArrayList<>(Collections.nCopies(plan.members(), old));

        Migration(Cluster cluster, EtcdClient reference, HistoryClients recorders) {
            this.cluster = cluster;
            this.recorders = recorders;
            mirror = new Mirror(cluster, reference, recorders.events());
            load = new ControlPlane(cluster, mirror, random.split());
            runbook = new Runbook(cluster, directory);
        }

        void run() throws StartFailure {
            runbook.awaitClusterVersion("3." + from);
            watchAt(0);
            load.populate();
            users(plan.steps().getFirst().users());
            runbook.prepare();
            for (int i = 0; i < plan.steps().size(); i++) take(plan.steps().get(i), plan.endsInKill(i));
            runbook.awaitClusterVersion("3." + to);
            work();
            if (plan.downgrade()) goBack();
            load.awaitExpiry();
            recorders.stop();
            mirror.compareState();
            Optional<String> wrong = recorders.wrong(cluster);
            if (wrong.isPresent()) throw new IllegalStateException(wrong.orElseThrow());
            steps.add(mirror.compared() + " answers compared, " + recorders.recorded() + " operations witnessed");
        }

        private void take(Plan.Step step, boolean endsInKill) throws StartFailure {
            steps.add(step.toString());
            if (step.users() != load.users()) users(step.users());
            load.abandonLease();
            if (step.alarm()) alarm(true);
            end(step.member(), step.kill());
            if (step.kind() == Plan.Kind.MOVE && !step.kill()) {
                runbook.checkDirectory(cluster.setup(step.member()).dataDir(), step.alarm());
            }
            ServerCommand server = switch (step.kind()) {
                case MOVE -> next;
                case UNDO -> old;
                case RESTART -> servers.get(step.member());
            };
            bringBack(step.member(), server, embeds && server.equals(next) && !endsInKill);
            if (step.alarm()) alarm(false);
            runbook.awaitHealth();
            // Either request breaks a cluster of etcd alone.
            if (ours && server.equals(next)) load.writeWithFutureRead(step.member());
            if (ours && server.equals(old) && from < NEWEST_MINOR) load.addLatinRole(step.member());
            if (random.nextBoolean()) cluster.lead(step.member());
        }

        /** Returns to the original version, one release at a time. */
        private void goBack() throws StartFailure {
            for (int minor = Math.max(from, to - 1); minor >= from; minor--) {
                steps.add("BACK to 3." + minor);
                if (minor < to) runbook.enableDowngrade("3." + minor);
                List<Integer> order = new ArrayList<>(cluster.running());
                Collections.shuffle(order, random);
                for (int member : order) {
                    end(member, false);
                    bringBack(member, etcd(minor), false);
                    runbook.awaitHealth();
                }
            }
        }

        private void end(int member, boolean kill) {
            watchAt((member + 1) % cluster.size()); // an open stream would delay a graceful stop
            recorders.hurry();
            if (kill) {
                cluster.kill(member);
            } else {
                cluster.stop(member);
            }
        }

        /** Lets a stopped member fall behind, then starts it. */
        private void bringBack(int member, ServerCommand server, boolean embedded) throws StartFailure {
            int leader = cluster.awaitLeader();
            work();
            if (embedded) {
                cluster.embed(member, flags(from));
            } else {
                cluster.start(member, server);
            }
            servers.set(member, server);
            recorders.hurry();
            watchAt(member);
            work();
            mirror.compareState();
            if (plan.snapshots() && runbook.receivedSnapshot(member)) {
                steps.add("snapshot " + servers.get(leader).name() + " > " + server.name());
            }
        }

        private void work() {
            for (int i = 0; i < BURSTS; i++) {
                recorders.hurry();
                load.run(ACTIONS_PER_BURST);
            }
        }

        private void users(boolean on) {
            load.users(on);
            runbook.users(on);
            watchAt(load.anyMember());
        }

        private void alarm(boolean on) {
            if (on) recorders.expectRefusal(NO_SPACE, true);
            load.alarm(on);
            recorders.expectRefusal(NO_SPACE, on);
            mirror.compareState();
        }

        private void watchAt(int member) {
            recorders.events().resume(cluster.client(member));
        }
    }
}

package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.RetentionRequest;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.schedule.Backoff;
import io.binnacle.etcdbrctl.schedule.Schedule;
import io.binnacle.io.SystemDisk;
import io.binnacle.objects.ForwardingStore;
import io.binnacle.objects.MemoryStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.RateLimit;
import io.binnacle.restore.Database;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.restore.Replay;
import io.binnacle.toolkit.restore.ArchiveHistory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Two sites, one store and the real writer, on one simulated time. Make and use it on one thread. */
final class World implements Closeable {
    /** Enough for a service to notice a fault, and to store and verify a base. */
    static final Duration SETTLING = Duration.ofMinutes(6);

    static final RetentionRequest NO_FLAGS = RetentionRequest.none(RetentionRequest.Caller.ONE_OFF);

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    /** One process of {@code etcdbrctl snapshot}. */
    final class Run implements BackupListener, Closeable {
        final ModelSite site;
        final Readiness readiness = new Readiness(true);
        final List<String> failures = new ArrayList<>();
        private final Backups backups;
        private @Nullable Backup backup;

        private Run(ModelSite site, Keyring keys, RetentionRequest retention) throws IOException {
            this.site = site;
            BackupSettings settings = new BackupSettings(
                    every("6h"),
                    every("24h"),
                    Duration.ofMinutes(1),
                    1 << 20,
                    1 << 20,
                    Duration.ofMinutes(2),
                    new RateLimit(0),
                    Duration.ofMinutes(2),
                    Duration.ofHours(1),
                    retention,
                    new Backoff(2, 6, TimeUnit.SECONDS.toNanos(30)),
                    scratch);
            InstantSource clock = () -> now().plus(clockError).plus(site.clockError);
            backups = new Backups(settings, site, archive(keys, clock), null, clock, scheduler);
        }

        @Override
        public void on(BackupEvent event) {
            readiness.on(event);
            switch (event) {
                case BackupEvent.Observed _, BackupEvent.Fresh _, BackupEvent.Surveyed _, BackupEvent.Audited _ -> {}
                case BackupEvent _ -> log("  " + site + ": " + event.message());
            }
            if (event instanceof BackupEvent.Failed failed) failures.add(failed.reason());
            if (event instanceof BackupEvent.Crashed crashed) crashes.add(crashed.cause());
        }

        boolean once(boolean full) throws IOException, InterruptedException {
            try (backups) {
                return backups.once(this, full);
            }
        }

        Archive ownBranch() {
            return backups.ownBranch();
        }

        Run serve() {
            backup = backups.start(this);
            services.add(this);
            return this;
        }

        @Override
        public void close() throws IOException {
            services.remove(this);
            try (backups) {
                Check.present(backup).close();
            }
        }
    }

    final Random random;
    final SeededScheduler scheduler;
    final MemoryStore store = new MemoryStore(this::now);
    final Keyring keys = Keyring.parse(Base64.getEncoder().encodeToString(new byte[32]), "the model");
    final List<ModelSite> sites = new ArrayList<>();

    /** Every cluster that has existed. */
    final List<ModelCluster> clusters = new ArrayList<>();

    /** The true time of each write, by the key that it added. */
    final Map<String, Instant> written = new HashMap<>();

    final List<Run> services = new ArrayList<>();
    final List<String> trace = new ArrayList<>();
    final List<Throwable> crashes = new ArrayList<>();
    final Path temp;
    private final Pattern tempPaths;
    private final Path scratch;
    private final long seed;

    /** How far the writers' clock is off. The store's clock is always right. */
    Duration clockError = Duration.ZERO;

    Codec codec = Codec.GZIP;

    /** The store acknowledges objects with this prefix, but loses them. */
    @Nullable
    String dropped;

    World(long seed, Path temp) throws IOException {
        this.seed = seed;
        this.random = new Random(seed);
        this.scheduler = new SeededScheduler(random);
        this.temp = Files.createTempDirectory(temp, "world");
        this.tempPaths = Pattern.compile(Pattern.quote(this.temp.toString()) + "\\S*");
        this.scratch = this.temp.resolve("scratch");
        for (ModelCluster cluster : List.of(new ModelCluster(0xa, 3), new ModelCluster(0xb, 1))) {
            clusters.add(cluster);
            sites.add(new ModelSite(Long.toHexString(cluster.id), cluster, scheduler, random, this.temp));
        }
    }

    /** Runs a test on a virtual thread, where passing the turn is cheap. */
    static <T> T play(long seed, Path temp, Script<T> script) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(() -> {
            try (World world = new World(seed, temp)) {
                try {
                    return script.run(world);
                } catch (IOException | RuntimeException | AssertionError e) {
                    throw world.traced(e);
                }
            }
        });
        Thread.ofVirtual().start(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof AssertionError failed ? failed : new AssertionError(e.getCause());
        }
    }

    @FunctionalInterface
    interface Script<T> {
        T run(World world) throws IOException, InterruptedException;
    }

    private static Schedule every(String interval) {
        try {
            return Schedule.parse("@every " + interval, ZoneOffset.UTC);
        } catch (CommandFailure e) {
            throw new IllegalArgumentException(e);
        }
    }

    Instant now() {
        return START.plusNanos(scheduler.nanoTime());
    }

    void log(String line) {
        trace.add(now() + " " + tempPaths.matcher(line).replaceAll("TEMP"));
    }

    /** Adds to a failure all that has happened, and the seed that repeats it. */
    AssertionError traced(Throwable failure) {
        return new AssertionError(
                String.join("\n", trace) + "\n-Dtest.seed=" + seed + ": " + failure.getMessage(), failure);
    }

    /** The archive as a new process with the key and the right time sees it. */
    Archive archive() {
        return archive(keys, this::now);
    }

    private Archive archive(Keyring given, InstantSource clock) {
        ObjectStore view = new ForwardingStore(store) {
            @Override
            public boolean create(String name, Content content) throws IOException {
                boolean created = super.create(name, content);
                if (dropped != null && name.startsWith(dropped)) delete(name);
                return created;
            }
        };
        return new Archive(view, new Archive.Settings(codec, () -> given, "model", clock));
    }

    Run run(ModelSite site, Keyring given, RetentionRequest retention) throws IOException {
        return new Run(site, given, retention);
    }

    void write(ModelSite site) throws InterruptedException {
        String unique = site + "-" + written.size();
        written.put(ModelCluster.MARK + unique, now());
        site.cluster.write(unique);
        scheduler.pass(Duration.ofSeconds(1 + random.nextInt(20)));
    }

    void replace(ModelSite site, ModelCluster cluster) {
        clusters.add(cluster);
        site.cluster = cluster;
    }

    /** The id that a restore gives to its cluster. */
    long issueId(Plan plan) throws IOException {
        return ArchiveHistory.timeline(archive(), plan.timeline()).origin().issueClusterId(random.nextInt());
    }

    /** Runs a cluster at new addresses. */
    ModelSite elsewhere(ModelCluster cluster) {
        clusters.add(cluster);
        return new ModelSite("copy" + clusters.size() + "-", cluster, scheduler, random, temp);
    }

    void removeScratch() throws IOException {
        new SystemDisk().deleteTree(scratch);
    }

    /** The keys that a plan's objects lead to. */
    Map<String, String> restore(Archive archive, Plan plan) throws IOException {
        Path file = temp.resolve("restored.db");
        Files.deleteIfExists(file);
        archive.reader().readBase(plan.base(), file, false, _ -> {});
        try (Replay replay = Replay.open(file, false, _ -> {})) {
            for (Item delta : plan.deltas()) {
                try (DeltaReader reader = archive.reader().openDelta(delta)) {
                    for (Change change; (change = reader.next()) != null; ) replay.add(change.delete(), change.pair());
                }
                replay.confirm();
            }
            Map<String, String> found = new TreeMap<>();
            try (Database database = replay.finish();
                    OrderedPairs pairs = database.pairs(plan.revision(), _ -> true, temp)) {
                for (KeyValue pair; (pair = pairs.next()) != null; ) {
                    found.put(pair.key().toUtf8(), pair.value().toUtf8());
                }
            }
            return found;
        }
    }

    @Override
    public void close() throws IOException {
        for (Run service : List.copyOf(services)) service.close();
        new SystemDisk().deleteTree(temp);
    }
}

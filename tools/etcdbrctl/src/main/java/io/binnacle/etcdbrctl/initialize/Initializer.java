package io.binnacle.etcdbrctl.initialize;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.base.TextFile;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagValues;
import io.binnacle.base.command.GoNumbers;
import io.binnacle.base.command.Invocation;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.report.Metric;
import io.binnacle.etcdbrctl.report.Metrics;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.restore.Restore;
import io.binnacle.etcdbrctl.restore.RestoreFlags;
import io.binnacle.etcdbrctl.restore.RestoreProgress;
import io.binnacle.etcdbrctl.restore.RestoreSettings;
import io.binnacle.etcdbrctl.restore.Restored;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.InitialCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Leaves a data directory in a state on which its member can safely start, or fails. One thread at a time runs it. */
public final class Initializer {
    private final Console console;
    private final RestoreSettings settings;
    private final boolean flagsNameOneMember;
    private final EmptyStart emptyStart;
    private final DataDirectory directory;
    private final @Nullable Archive archive;
    private final Membership membership;
    private final Metrics metrics;
    private final Log log;
    private volatile RestoreProgress progress = new RestoreProgress();

    /** Checks the flags and touches nothing. The archive is null if no store is configured. */
    public Initializer(Invocation call, @Nullable Archive archive, Membership membership, Monitor monitor)
            throws CommandFailure {
        completeFlags(call);
        this.console = call.console();
        this.settings = RestoreFlags.read(call.flags(), console);
        this.flagsNameOneMember = InitialCluster.of(settings.initialCluster(), settings.token())
                        .members()
                        .size()
                == 1;
        this.emptyStart = EmptyStart.read(call);
        this.directory = new DataDirectory(settings.dataDir(), settings.walDir());
        this.archive = archive;
        this.membership = membership;
        this.metrics = monitor.metrics();
        this.log = monitor.log();
    }

    /** The flags that the constructor reads. */
    public static Flag[] flags() {
        return Stream.concat(Stream.of(RestoreFlags.flags()), Stream.of(EmptyStart.FLAG))
                .toArray(Flag[]::new);
    }

    /** What the flags do not say about the member, the etcd configuration does. */
    private static void completeFlags(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        boolean named = Stream.of("name", "initial-cluster", "initial-advertise-peer-urls")
                .anyMatch(flags::given);
        try {
            EtcdConfig config = EtcdConfig.readIfPresent(call.console());
            for (String key : List.of("wal-dir", "initial-cluster-token")) {
                if (!flags.given(key) && !config.setting(key).isEmpty()) flags.set(key, config.setting(key));
            }
            if (named || !config.describesThisMember()) return;
            flags.set("name", config.name());
            flags.set(
                    "initial-cluster", config.name() + "=" + String.join("," + config.name() + "=", config.peerUrls()));
            for (String url : config.peerUrls()) flags.set("initial-advertise-peer-urls", url);
        } catch (IOException | GoNumbers.Malformed e) {
            throw CommandFailure.of(1, Log.describe(e));
        }
    }

    /** How far the latest restore has come. Any thread may ask. */
    public RestoreProgress progress() {
        return progress;
    }

    /** Validates the directory, fully or only for sanity, and replaces its data if need be. */
    public void run(boolean full) throws IOException, InterruptedException {
        EtcdConfig config = EtcdConfig.readIfPresent(console);
        checkVolume();
        boolean alone = config.size() == 1 && flagsNameOneMember;
        Path wal =
                Objects.requireNonNullElse(settings.walDir(), settings.dataDir().resolve("member/wal"));
        long backupRevision = alone ? backupRevisionIfKnown() : 0; // a follower may trail the backup
        Finding finding = metrics.timed(
                Metric.VALIDATION_DURATION_SECONDS,
                () -> new Validation(settings.dataDir(), wal).examine(full, backupRevision));
        if (finding instanceof Finding.Valid) {
            log.info("Data directory valid.");
            if (!membership.wasRemoved(config)) return;
            finding = new Finding.Unusable("the cluster no longer has this member");
        }
        if (finding instanceof Finding.Unusable(String reason)) log.warn("Data directory invalid: " + reason);
        boolean hadData = finding instanceof Finding.Unusable || directory.isRestoreUnfinished();
        if (alone) {
            restore(hadData);
        } else {
            rejoin(config, hadData);
        }
    }

    /** The first start notes the pod's namespace on the volume, so that another cluster's volume is never touched. */
    private void checkVolume() throws IOException {
        String namespace = console.environment().getOrDefault("POD_NAMESPACE", "");
        if (namespace.isEmpty()) return;
        Path guard = settings.dataDir().toAbsolutePath().normalize().resolveSibling("safe_guard");
        String owner = Files.exists(guard) ? TextFile.read(guard) : "";
        if (owner.isEmpty()) {
            Files.createDirectories(guard.resolveSibling(""));
            Files.writeString(guard, namespace);
        } else if (!owner.equals(namespace)) {
            throw new IOException("wrong volume is mounted: " + guard + " names the namespace " + owner
                    + ", but this is " + namespace);
        }
    }

    /** An outage of the store must not keep a member with sound files down. */
    private long backupRevisionIfKnown() {
        try {
            return backupRevision();
        } catch (IOException e) {
            log.warn("cannot compare the data directory with the backup: " + Log.describe(e));
            return 0;
        }
    }

    /** The revision that the member must have, or 0 without a backup. A restore of the past lowers it on purpose. */
    private long backupRevision() throws IOException {
        if (archive == null) return 0;
        Catalog catalog = archive.catalog();
        Timeline timeline = catalog.current();
        if (timeline == null) return 0;
        Instant lastWritten = timeline.time();
        return catalog.restores().stream()
                .filter(restore -> !restore.time().isBefore(lastWritten))
                .mapToLong(Fact.Restored::newRevision)
                .reduce(timeline.last(), Math::min);
    }

    private void restore(boolean hadData) throws IOException, InterruptedException {
        if (archive == null) {
            startEmpty(hadData, "no store is configured");
            return;
        }
        progress = new RestoreProgress();
        Restore restore = new Restore(archive, settings, progress, log::warn);
        Optional<Restored> restored =
                metrics.timed(Metric.RESTORATION_DURATION_SECONDS, restore::latest, "single_node");
        if (restored.isPresent()) {
            log.info("Restored revision " + restored.get().revision() + " into " + settings.dataDir());
            restored.get().quarantines().forEach(this::mention);
        } else {
            startEmpty(hadData, archive.location() + " holds no backup");
        }
    }

    /** One member of several never restores by itself: it would differ from the others. */
    private void rejoin(EtcdConfig config, boolean hadData) throws IOException, InterruptedException {
        if (!config.describesThisMember()) {
            throw new IOException("a member of several can rejoin only if ETCD_CONF and POD_NAME give its peer URLs");
        }
        if (!membership.clusterRuns(config)) {
            startEmpty(hadData || backupRevision() > 0, "the other members have no quorum");
            return;
        }
        metrics.timed(
                Metric.RESTORATION_DURATION_SECONDS,
                () -> {
                    setAside();
                    membership.joinEmpty(config);
                    return config;
                },
                "single_member");
    }

    private void startEmpty(boolean hadData, String why) throws IOException {
        if (!emptyStart.allows(hadData)) {
            throw new IOException("refusing to start empty: " + settings.dataDir() + " has no usable data, and " + why
                    + ". Nothing was changed. Fix that or run etcdbrctl restore; to begin anew, pass"
                    + " --empty-start=always");
        }
        setAside();
        log.info("The member will start empty: " + why);
    }

    private void setAside() throws IOException {
        Path kept = directory.setAside(Instant.now());
        if (kept != null) mention(kept);
    }

    private void mention(Path quarantine) {
        log.warn("The old data is kept in " + quarantine);
    }
}

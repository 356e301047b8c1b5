package io.binnacle.etcdbrctl.initialize;

import io.binnacle.archive.Archive;
import io.binnacle.base.TextFile;
import io.binnacle.base.Volumes;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.report.BackupMetrics;
import io.binnacle.etcdbrctl.report.Metric;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.restore.Restore;
import io.binnacle.etcdbrctl.restore.RestoreFlags;
import io.binnacle.etcdbrctl.restore.RestoreSettings;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.Database;
import io.binnacle.restore.InitialCluster;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.RestoreProgress;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Leaves a data directory in a state on which its member can safely start, or fails. One thread at a time runs it.
 *
 * <ol>
 *   <li>Check that the volume belongs to this pod's namespace.
 *   <li>Validate the files. If they are sound and the cluster still has the member, there is nothing to do.
 *   <li>Otherwise a member of a larger cluster sets its data aside and rejoins as a learner.
 *   <li>A sole member is restored, provided that the backup is its own.
 *   <li>Without a quorum to join or a backup, the member starts empty if {@code --empty-start} allows it.
 * </ol>
 */
public final class Initializer {
    /** When a member may start without data, if neither the cluster nor a backup can supply any. */
    private enum EmptyStart {
        /** If nothing shows that there ever was data. */
        AUTO,
        /** Never: the cluster is known to have been running. */
        NEVER,
        /** Also if its data is unusable, or its cluster has a backup but no quorum. */
        ALWAYS;

        private static final String VARIABLE = "ETCDBRCTL_EMPTY_START";

        static final Flag FLAG = Flag.of(
                        FlagType.STRING,
                        "empty-start",
                        "auto",
                        "when a member may start without data: auto (if there never was any), never or always; also "
                                + VARIABLE)
                .offering("auto", "never", "always");

        static EmptyStart read(Invocation call) throws CommandFailure {
            return valueOf(Options.choice(call, FLAG, VARIABLE).toUpperCase(Locale.ROOT));
        }

        boolean allows(boolean hadData) {
            return this == ALWAYS || (this == AUTO && !hadData);
        }
    }

    private static final String KEEP_VARIABLE = "ETCDBRCTL_KEEP_DATA";
    private static final Flag KEEP_DATA = Flag.bool(
            "keep-data", "start on sound data even if the backup or the cluster is ahead of it; also " + KEEP_VARIABLE);

    private final Invocation call;
    private final RestoreSettings settings;
    private final boolean flagsNameOneMember;
    private final EmptyStart emptyStart;
    private final boolean keepData;
    private final Path database;
    private final Path wal;
    private final Path tempDirectory;
    private final DataDirectory directory;
    private final @Nullable Archive archive;
    private final OwnMembership membership;
    private final BackupMetrics metrics;
    private final Log log;
    private volatile RestoreProgress progress = new RestoreProgress(_ -> {});

    /** The cluster id in the member's log when the run began; 0 if unknown. */
    private long clusterOfLog;

    /** Checks the flags and touches nothing. The archive is null if no store is configured. */
    public Initializer(Invocation call, @Nullable Archive archive, OwnMembership membership, Monitor monitor)
            throws CommandFailure {
        completeFlags(call);
        this.call = call;
        this.settings = RestoreFlags.readOwn(call.flags(), call.console());
        this.flagsNameOneMember = InitialCluster.of(settings.initialCluster(), settings.token())
                        .members()
                        .size()
                == 1;
        this.emptyStart = EmptyStart.read(call);
        this.keepData = Options.isOn(call, KEEP_DATA.name(), KEEP_VARIABLE);
        this.database = settings.dataDir().resolve(DataLayout.DATABASE);
        this.wal = settings.wal();
        this.tempDirectory =
                StoreFlags.PRIMARY.read(call.flags(), call.console()).tempDirectory();
        this.directory = new DataDirectory(settings.dataDir(), settings.walDir());
        this.archive = archive;
        this.membership = membership;
        this.metrics = monitor.metrics();
        this.log = monitor.log();
    }

    public static Flag[] flags() {
        return Stream.concat(Stream.of(RestoreFlags.flags()), Stream.of(EmptyStart.FLAG, KEEP_DATA))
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
        EtcdConfig config = EtcdConfig.readIfPresent(call.console());
        checkVolume();
        clusterOfLog = directory.clusterId();
        boolean namedAlone = config.size() == 1 && flagsNameOneMember;
        long backupRevision = namedAlone && !keepData ? backupRevisionIfKnown() : 0; // a follower may trail the backup
        Validation.Result validation = metrics.timed(
                Metric.VALIDATION_DURATION_SECONDS, () -> new Validation(database, wal).examine(full, backupRevision));
        if (validation instanceof Validation.Result.Valid) {
            log.info("Data directory valid.");
            if (keepData || !membership.wasRemoved(config)) return;
            validation = new Validation.Result.Unusable("the cluster no longer has this member");
        }
        MembershipOnDisk own = validation instanceof Validation.Result.Blank
                ? MembershipOnDisk.UNKNOWN
                : MembershipOnDisk.read(clusterOfLog, database, wal);
        if (validation instanceof Validation.Result.Behind && own.members() > 1) {
            log.info("Data directory valid. It trails the backup, and will catch up as one of " + own.members());
            return;
        }
        if (validation instanceof Validation.Result.Behind behind)
            log.warn("Data directory invalid: " + behind.reason());
        if (validation instanceof Validation.Result.Unusable(String reason))
            log.warn("Data directory invalid: " + reason);
        boolean hadData = !(validation instanceof Validation.Result.Blank) || directory.isRestoreUnfinished();
        if (!namedAlone) {
            rejoin(config, own, hadData);
            return;
        }
        if (own.members() > 1) throw oneOfSeveral("its data directory", own.members());
        LatestBackup backup = backup();
        if (backup == null) {
            startEmpty(hadData, archive == null ? "no store is configured" : archive.location() + " holds no backup");
        } else {
            checkRestorable(config, validation, own, backup);
            restore(backup.archive());
        }
    }

    /** The first start notes the pod's namespace on the volume, so that another cluster's volume is never touched. */
    private void checkVolume() throws IOException {
        String namespace = call.console().environment().getOrDefault("POD_NAMESPACE", "");
        if (namespace.isEmpty()) return;
        Path data = settings.dataDir().toAbsolutePath().normalize();
        Path beside = data.resolveSibling("safe_guard"); // off the volume if the data directory is its root
        Path guard = Volumes.isFixed(data) && !Files.exists(beside) ? data.resolve("safe_guard") : beside;
        String owner = Files.exists(guard) ? TextFile.read(guard) : "";
        if (owner.isEmpty()) {
            Files.createDirectories(guard.resolveSibling(""));
            Files.writeString(guard, namespace);
        } else if (!owner.equals(namespace)) {
            throw new IOException("wrong volume is mounted: " + guard + " names the namespace " + owner
                    + ", but this is " + namespace + "; if the cluster has moved, run this with the member's image: "
                    + DataPart.SAFE_GUARD.command(data));
        }
    }

    /** An outage of the store must not keep a member with sound files down. */
    private long backupRevisionIfKnown() {
        try {
            LatestBackup backup = archive == null ? null : LatestBackup.of(own(archive.source()), tempDirectory);
            return backup == null ? 0 : backup.revision();
        } catch (IOException e) {
            log.warn("cannot compare the data directory with the backup: " + Log.describe(e));
            return 0;
        }
    }

    /** The backup to restore. While the first store is merely away, its copy would lose the latest changes. */
    private @Nullable LatestBackup backup() throws IOException {
        if (archive == null) return null;
        try {
            LatestBackup first = LatestBackup.of(own(archive), tempDirectory);
            return first != null ? first : LatestBackup.of(own(archive.source()), tempDirectory);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private Archive own(Archive store) {
        return store.seenBy(clusterOfLog);
    }

    private static IOException unreadable(Exception cause) {
        return refusal(
                Log.describe(cause),
                "Run this again once the store can be read, or run etcdbrctl restore --accept with one that can");
    }

    private static IOException refusal(String why, String remedy) {
        return new IOException(why + ". Nothing was changed. " + remedy);
    }

    /** Fails unless the backup is of this member alone, and continues whatever sound data it has. */
    private void checkRestorable(
            EtcdConfig config, Validation.Result validation, MembershipOnDisk own, LatestBackup backup)
            throws IOException, InterruptedException {
        boolean unused = validation instanceof Validation.Result.Behind behind && behind.revisionMax() == 1;
        if (!unused && backup.isOfAnother(own.clusterId())) {
            if (!backup.awaits(own.clusterId())) {
                throw inDoubt(
                        validation,
                        "it is of cluster %x, and the backup in %s of cluster %x"
                                .formatted(own.clusterId(), backup.archive().location(), backup.clusterId()));
            }
        } else {
            checkSize(config, backup);
        }
        if (unused || !(validation instanceof Validation.Result.Behind)) return;
        if (!backup.restoresSince().isEmpty() && Files.notExists(directory.work())) {
            throw inDoubt(validation, "it is behind the backup, but may have been put back to undo a restore");
        }
        try (Database files = Database.open(database)) {
            if (!backup.continues(files))
                throw inDoubt(validation, "nothing shows that the backup continues its history");
        }
    }

    /** etcd-druid restores a cluster by scaling it down to one member, and says so in the shared configuration. */
    private void checkSize(EtcdConfig config, LatestBackup backup) throws IOException, InterruptedException {
        int members = config.isShared() ? backup.recordedMembers() : backup.members();
        if (members <= 1) return;
        if (!config.isShared() || membership.runningCluster(config) != 0) throw oneOfSeveral("the backup", members);
        log.warn("The backup is of " + members + " members, but the cluster has been scaled down to one");
    }

    private IOException oneOfSeveral(String evidence, int members) {
        return refusal(
                "refusing to restore " + settings.dataDir() + " as a cluster of one: " + evidence + " shows " + members
                        + " members",
                "While a majority works, replace this member with etcdctl member remove and member add, and start it"
                        + " with the settings that those print; otherwise run etcdbrctl restore --accept");
    }

    private IOException inDoubt(Validation.Result validation, String why) {
        String keep = validation instanceof Validation.Result.Behind
                ? "; to start on it as it is, pass --keep-data or set " + KEEP_VARIABLE + "=true"
                : "";
        return refusal(
                "refusing to replace the data in " + settings.dataDir() + ": " + why,
                "Check the volume and the store's prefix. To replace it, run etcdbrctl restore --accept" + keep);
    }

    private void restore(Archive source) throws IOException, InterruptedException {
        progress = RestoreProgress.logged(log::info);
        Restore restore = new Restore(source, settings, progress, log::warn);
        Restore.Result restored = metrics.timed(Metric.RESTORATION_DURATION_SECONDS, restore::latest, "single_node")
                .orElseThrow(() -> refusal("the backup in " + source.location() + " is gone", "See etcdbrctl status"));
        log.info("Restored revision " + restored.revision() + " into " + settings.dataDir());
        restored.quarantines().forEach(this::mention);
    }

    /** One member of several never restores by itself: it would differ from the others. */
    private void rejoin(EtcdConfig config, MembershipOnDisk own, boolean hadData)
            throws IOException, InterruptedException {
        if (!config.describesThisMember()) {
            throw refusal(
                    "a member of several can rejoin only if ETCD_CONF and POD_NAME give its peer URLs",
                    "Set them, or replace the member with etcdctl member remove and member add");
        }
        long running = membership.runningCluster(config);
        if (running == 0) {
            startEmpty(hadData || backup() != null, "the other members have no quorum");
            return;
        }
        if (own.clusterId() != 0 && own.clusterId() != running) {
            throw refusal(
                    "refusing to join cluster %x: %s is of cluster %x"
                            .formatted(running, settings.dataDir(), own.clusterId()),
                    "Check the volume and the endpoints. To join all the same, run this with the member's image: "
                            + DataPart.memberCommand(settings.dataDir(), wal));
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
        String sign = signOfBackup();
        if (!emptyStart.allows(hadData || sign != null)) {
            throw refusal(
                    "refusing to start empty: " + settings.dataDir() + " has no usable data, and " + why
                            + (sign == null ? "" : "; " + sign),
                    "Fix that or run etcdbrctl restore --accept; to begin anew, pass --empty-start=always");
        }
        setAside();
        log.info("The member will start empty: " + why);
    }

    /** What suggests a backup outside the first store. Fails if the secondary store cannot be asked. */
    private @Nullable String signOfBackup() throws IOException {
        try (Archive second = ArchiveFlags.openSecondary(call)) {
            if (second != null && second.catalog().current() != null) return second.location() + " holds a backup";
            if (archive == null && !call.flags().string("store-container").isEmpty()) {
                return "--store-container has no provider";
            }
            boolean unnamed = second == null
                    && !call.flags().string("secondary-store-container").isEmpty();
            return unnamed ? "--secondary-store-container has no provider" : null;
        } catch (CommandFailure | IOException e) {
            throw unreadable(e);
        }
    }

    private void setAside() throws IOException {
        Path kept = directory.setAside(Instant.now());
        if (kept != null) mention(kept);
    }

    private void mention(Path quarantine) {
        log.warn("The old data is kept in " + quarantine);
    }
}

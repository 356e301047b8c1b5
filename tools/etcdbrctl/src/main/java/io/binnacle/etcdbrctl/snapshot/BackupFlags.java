package io.binnacle.etcdbrctl.snapshot;

import io.binnacle.archive.Archive;
import io.binnacle.archive.RetentionRequest;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.backup.BackupSettings;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.inspect.RetentionFlags;
import io.binnacle.etcdbrctl.schedule.Backoff;
import io.binnacle.etcdbrctl.schedule.Schedule;
import io.binnacle.etcdbrctl.schedule.SystemScheduler;
import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.etcdbrctl.source.GrpcSource;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The flags of the commands that take backups. */
public final class BackupFlags {
    private static final String SYNC = "secondary-backup-sync-enabled";

    private static final long DELTA_BYTES_DEFAULT = 10 << 20;

    private static final Duration SECOND = Duration.ofSeconds(1);
    /** Keeps deadlines from overflowing. */
    private static final long PERIOD_NANOS_MAX = TimeUnit.DAYS.toNanos(3650);

    private BackupFlags() {}

    /** Every flag that {@link #open} needs, including those of the cluster and the stores. */
    public static Flag[] flags() {
        return Stream.of(own(), ClusterFlags.flags(), ArchiveFlags.flags(), RetentionFlags.flags(), Backoff.flags())
                .flatMap(Arrays::stream)
                .toArray(Flag[]::new);
    }

    private static Flag[] own() {
        return new Flag[] {
            Flag.of(FlagType.STRING, "schedule", "0 */1 * * *", "when to take full snapshots, in cron syntax")
                    .letter('s'),
            Flag.of(
                    FlagType.STRING,
                    "verification-schedule",
                    "55 2 * * *",
                    "when to test a restore of the newest state; each full snapshot is tested anyway"),
            Flag.of(
                    FlagType.DURATION,
                    "delta-snapshot-period",
                    "20s",
                    "how often to store changes; below 1s, only full snapshots are taken"),
            Flag.of(
                    FlagType.UINT,
                    "delta-snapshot-memory-limit",
                    Long.toString(DELTA_BYTES_DEFAULT),
                    "uncompressed bytes of changes that are stored without waiting for the period"),
            Flag.of(
                    FlagType.UINT,
                    "delta-snapshot-spool-limit",
                    Long.toString(1L << 30),
                    "uncompressed bytes of changes that may wait on disk for the store"),
            Flag.of(
                    FlagType.DURATION,
                    "extra-snapshot-interval",
                    "5m0s",
                    "least time between full snapshots caused by changed users or failed verifications"),
            Flag.string(
                    "etcd-snapshot-limit",
                    "bytes per second at which a member sends a snapshot, such as 20MB or 512KiB"),
            Flag.of(
                    FlagType.DURATION,
                    "garbage-collection-period",
                    "1m0s",
                    "how often to delete old backups; 1s or less keeps everything"),
            Flag.bool(SYNC, "keep a copy of the backups in the secondary store"),
            Flag.of(FlagType.DURATION, "secondary-backup-sync-period", "1h0m0s", "how often to update that copy")
        };
    }

    /** Checks the flags and opens the stores. */
    public static Backups open(Invocation call) throws CommandFailure {
        BackupSource source = new GrpcSource(ClusterFlags.read(call));
        BackupSettings settings = read(call);
        Archive archive = ArchiveFlags.open(call);
        boolean syncs = call.flags().bool(SYNC);
        Archive secondary = syncs ? ArchiveFlags.openSecondary(call) : null;
        if (syncs && secondary == null) {
            throw Options.invalid("--" + SYNC + " needs --secondary-storage-provider or --secondary-store-folder");
        }
        try {
            return new Backups(settings, source, archive, secondary, InstantSource.system(), new SystemScheduler());
        } catch (IOException e) {
            throw CommandFailure.of(1, "--snapstore-temp-directory must be writable: " + Log.describe(e));
        }
    }

    public static BackupSettings read(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        Duration delta = period(flags, "delta-snapshot-period");
        Duration prune = period(flags, "garbage-collection-period");
        Duration sync = period(flags, "secondary-backup-sync-period");
        if (flags.bool(SYNC) && sync.compareTo(SECOND) < 0) {
            throw Options.invalid("--secondary-backup-sync-period should be at least 1s");
        }
        boolean once = flags.has("once") && flags.bool("once");
        RetentionRequest retention =
                RetentionFlags.read(flags, once ? RetentionRequest.Caller.ONE_OFF : RetentionRequest.Caller.SERVICE);
        long deltaBytes = bytes(flags, "delta-snapshot-memory-limit");
        return new BackupSettings(
                Schedule.read(call, "schedule"),
                Schedule.read(call, "verification-schedule"),
                delta.compareTo(SECOND) < 0 ? Duration.ZERO : delta,
                deltaBytes == 0 ? DELTA_BYTES_DEFAULT : deltaBytes,
                bytes(flags, "delta-snapshot-spool-limit"),
                period(flags, "extra-snapshot-interval"),
                Options.rate(flags, "etcd-snapshot-limit"),
                prune.compareTo(SECOND) <= 0 ? Duration.ZERO : prune,
                sync,
                retention,
                Backoff.read(flags),
                StoreFlags.PRIMARY.read(flags, call.console()).tempDirectory());
    }

    private static Duration period(FlagValues flags, String name) {
        return Duration.ofNanos(Math.clamp(flags.nanos(name), 0, PERIOD_NANOS_MAX));
    }

    private static long bytes(FlagValues flags, String name) {
        return flags.number(name) < 0 ? Long.MAX_VALUE : flags.number(name);
    }
}

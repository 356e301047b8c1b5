package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.BaseFile;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.kubernetes.SnapshotLeases;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.Rewrite;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** {@code compact}: folds a base and its deltas into one snapshot, for the store or for a file. */
public final class CompactCommand {
    private static final String FILE = "snapshot-file";
    private static final String WAIT = "metrics-scrape-wait-duration";

    private final Invocation call;
    private final Archive archive;
    private final Log log;
    private final RestoreSettings settings;
    private final RestorePoint moment;
    private final CommandResult summary;

    private CompactCommand(Invocation call, Archive archive) throws CommandFailure {
        this.call = call;
        this.archive = archive;
        log = Log.of(call);
        settings = RestoreFlags.read(call.flags(), call.console());
        moment = RestorePoint.read(call.flags());
        summary = new CommandResult(call);
    }

    public static Command command() {
        return new Command("compact", "Fold a full snapshot and its deltas into a new full snapshot")
                .describes("""
                    Stores the newest state as a full snapshot without history, which shortens restores. With
                    --snapshot-file, writes any moment to a file that etcdutl restores instead.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(RestoreFlags.withoutBump())
                .flags(RestorePoint.flags())
                .flags(SnapshotLeases.flags())
                .flags(
                        ArchiveAction.ALLOW_EMPTY,
                        Flag.string(FILE, "write the snapshot to this new file, not to the store"),
                        Flag.of(FlagType.BOOL, "defragment", "true", "has no effect, as the result is always dense"),
                        Flag.of(FlagType.DURATION, "etcd-defrag-timeout", "8m0s", RestoreFlags.UNUSED),
                        Flag.of(FlagType.DURATION, "etcd-snapshot-timeout", "30m0s", RestoreFlags.UNUSED),
                        Flag.of(FlagType.DURATION, WAIT, "0s", "stay alive this long afterwards, for a last scrape"))
                .exactly(0)
                .runs(ArchiveAction.of((call, archive) -> new CompactCommand(call, archive).run()));
    }

    private void run() throws IOException, CommandFailure, InterruptedException {
        if (call.flags().given(FILE)) {
            toFile(call.console().file(call.flags().string(FILE)).toAbsolutePath());
        } else {
            toStore();
        }
        summary.print(call.out());
        TimeUnit.NANOSECONDS.sleep(call.flags().nanos(WAIT));
    }

    private void toStore() throws IOException, CommandFailure, InterruptedException {
        if (!moment.isLatest() || settings.leases().drop()) {
            throw Options.invalid("an earlier moment and --leases=drop need --" + FILE);
        }
        Optional<SnapshotLeases> leases = SnapshotLeases.open(call);
        log.info("Finding latest set of snapshot to recover from...");
        Catalog catalog = archive.adopt(_ -> true);
        Plan plan = moment.planTarget(archive, catalog);
        if (catalog.tree().open(each -> each.hasHead(plan.timeline())).isEmpty()) {
            throw Options.invalid("a --timeline that has ended needs --" + FILE);
        }
        Item base = plan.deltas().isEmpty() ? plan.base() : store(plan);
        log.info(
                plan.deltas().isEmpty()
                        ? "No deltas follow the newest full snapshot. Will do nothing."
                        : "Compacted snapshot name : " + base.name().file());
        summary.put("revision", base.last()).put("snapshot", base.path()).size("stored", base.storedBytes());
        if (leases.isPresent()) leases.get().renewFull(base.last(), base.time());
    }

    private Item store(Plan plan) throws IOException, CommandFailure {
        try (Scratch scratch = scratch()) {
            Path database = scratch.path().resolve("db");
            DatabaseFacts facts = fold(plan, scratch, database);

            Item base = archive.at(plan.base().name().branch())
                    .putBase(
                            plan.timeline(),
                            new BaseFile(database, false, facts.revision(), plan.time(), false),
                            Observation.NONE);
            if (base == null) throw new IOException("another writer got ahead in the meantime: run compact again");
            return base;
        }
    }

    private void toFile(Path file) throws IOException, CommandFailure {
        if (Files.exists(file)) throw CommandFailure.of(1, file + " exists: give --" + FILE + " a new name");
        Plan plan = moment.planTarget(archive);
        Path directory = Check.present(file.getParent());
        try (Scratch beside = Scratch.in(directory);
                Scratch scratch = scratch()) {
            Path database = scratch.path().resolve("db");
            DatabaseFacts facts = fold(plan, scratch, database);
            Path part = Files.createTempFile(beside.path(), "snapshot-", "");
            try (Database folded = Database.open(database);
                    FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE)) {
                folded.writeSnapshot(Channels.newOutputStream(out));
                out.force(true);
            }
            Files.move(part, file);
            new SystemDisk().syncDirectory(directory);
            summary.put("revision", facts.revision())
                    .put("snapshot", file.toString())
                    .size("stored", Files.size(file));
        }
    }

    /** Existing jobs have their large volume where these flags point. */
    private Scratch scratch() throws IOException, CommandFailure {
        Path usual = call.flags().given("data-dir") ? settings.dataDir() : ArchiveAction.tempDirectory(call);
        return Scratch.in(Objects.requireNonNullElse(settings.replayDir(), usual));
    }

    private DatabaseFacts fold(Plan plan, Scratch scratch, Path database) throws IOException {
        PlanReplayer.Mode mode = new PlanReplayer.Mode(settings.fetchers(), settings.skipHashCheck(), true, true);
        try (Replayed past = new PlanReplayer(archive, scratch.path(), mode, log).reach(moment, plan)) {
            // Afterwards the history that the cluster hashed is gone, and a wrong base could never be found out.
            Verification.Result verdict = Verification.judge(past.plan(), past.database(), scratch.path());
            if (!verdict.sound()) throw new IOException(verdict.failure());
            LeasePolicy leases = settings.leases();
            Rewrite.Goal goal =
                    new Rewrite.Goal(past.revision(), past.revision(), 0, past.leases(leases), leases.drop());
            return Rewrite.write(past.database(), goal, null, database, _ -> {}).facts();
        }
    }
}

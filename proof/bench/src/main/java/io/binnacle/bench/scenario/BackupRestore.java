package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.EtcdBenchmark;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.WatchedProcess;
import java.io.IOException;

/** Backs up and restores a base and a million changes. etcd's time to load the base calibrates the machine. */
final class BackupRestore implements Scenario {

    private static final long BASE_KEYS = 200_000;
    private static final long CHANGES = 1_000_000;
    private static final long CHANGED_KEYS = 100_000;
    private static final Request CHANGE = Request.put("bench/changed/", 256);

    @Override
    public String name() {
        return "backup-restore";
    }

    @Override
    public String about() {
        return "`bin/etcdbrctl` backs up and restores each server: 200,000 keys of 5 KB loaded by etcd's benchmark"
                + " with 100 clients, then a million puts of 256 bytes to 100,000 keys. Each load repeats one value,"
                + " so it compresses far better than real data";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        EtcdBenchmark base = Scenarios.benchmark(
                bed,
                Method.PUT,
                "put",
                "--clients=100",
                "--val-size=5000",
                "--sequential-keys",
                "--key-space-size=" + BASE_KEYS);
        Figures figures = new Figures();
        BackupBed backups = new BackupBed(bed, figures);
        long hash;
        try (MeasuredServer server = bed.fresh()) {
            LoadResult loaded = base.run(server, bed.scale().count(BASE_KEYS));
            figures.check(loaded.failed() == 0, "loading failed: " + loaded.firstFailure());
            figures.less("loading the base, seconds", loaded.nanos() / 1e9);
            figures.less("base MB", ServerState.dbSizeBytes(server) / 1e6);
            try (WatchedProcess backup = backups.backUp(server);
                    ClosedLoop load = ClosedLoop.random(
                            server.clientPort(), 10, 100, CHANGE, bed.scale().count(CHANGED_KEYS))) {
                WatchedProcess.Usage verified = backups.noteBase(backup);
                LoadResult changed = load.run(server, bed.scale().count(CHANGES));
                figures.check(changed.failed() == 0, "puts failed: " + changed.firstFailure());
                figures.more("puts/s beside the backup", changed.perSecond());
                WatchedProcess.Usage all = backup.awaitLog(BackupBed.deltaSaved(ServerState.revision(server)));
                backups.noteTimes("deltas", all.since(verified));
                backups.notePeak("backup and verification", all);
            }
            hash = ServerState.hash(server);
        }
        backups.restore(hash);
        return figures;
    }
}

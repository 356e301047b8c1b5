package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.WatchedProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Shows that etcdbrctl's memory does not grow with the store. */
final class BackupLarge implements Scenario {

    private static final long KEYS = 500_000;
    private static final long CHANGES = 10_000;
    private static final long QUOTA_BYTES = 16L << 30;
    private static final Request PUT = Request.put("bench/large/", 20_000);

    @Override
    public String name() {
        return "backup-large";
    }

    @Override
    public String about() {
        return "`bin/etcdbrctl` backs up, verifies and restores 10 GB: 500,000 keys with the same value of"
                + " 20 KB, then 10,000 changes. Needs 40 GB of disk";
    }

    @Override
    public boolean compares() {
        return false;
    }

    @Override
    public Figures run(Bed usual) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(usual.command());
        command.addAll(List.of(MeasuredServer.QUOTA, Long.toString(QUOTA_BYTES)));
        Bed bed = new Bed(command, usual.directory(), usual.scale(), usual.etcdBenchmark());
        Figures figures = new Figures();
        BackupBed backups = new BackupBed(bed, figures);
        long hash;
        try (MeasuredServer server = bed.fresh()) {
            Bed.Seeding.of(PUT, bed.scale().count(KEYS)).fill(server);
            figures.less("base MB", ServerState.dbSizeBytes(server) / 1e6);
            try (WatchedProcess backup = backups.backUp(server)) {
                backups.noteBase(backup);
                Bed.Seeding.of(PUT, bed.scale().count(CHANGES)).fill(server);
                backups.notePeak(
                        "backup and verification", backup.awaitLog(BackupBed.deltaSaved(ServerState.revision(server))));
            }
            hash = ServerState.hash(server);
        }
        backups.restore(hash);
        return figures;
    }
}

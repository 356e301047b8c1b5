package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.WatchedProcess;
import java.io.IOException;
import java.time.Duration;

/**
 * Measures what a backup on the same machine costs the server's clients.
 * The backup runs as the manual advises for a machine without a core to spare.
 */
final class BackupBeside implements Scenario {

    private static final long KEYS = 100_000;
    private static final int PUTS_PER_SECOND = 5_000;
    private static final long PHASE_MILLIS = 20_000;
    private static final Request PUT = Request.put("bench/beside/", 256);

    @Override
    public String name() {
        return "backup-gentle";
    }

    @Override
    public String about() {
        return "5,000 puts/s of 256 bytes to a store of 100,000 keys of 5 KB: alone, while `bin/etcdbrctl` on the same"
            + " machine takes a base, verifies it, stores deltas and does it all again, alone again, and beside a loop"
            + " that only uses the CPU. The backup has idle priority and `" + BackupBed.GENTLE_LIMIT + "`";
    }

    /** On two cores, etcd leaves no idle time under this load, so a backup at idle priority would hardly advance. */
    @Override
    public boolean compares() {
        return false;
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Figures figures = new Figures();
        BackupBed backups = new BackupBed(bed, figures);
        long keys = bed.scale().count(KEYS);
        long millis = bed.scale().millis(PHASE_MILLIS);
        try (MeasuredServer server = bed.seeded("beside", Bed.Seeding.of(Request.put("bench/base/", 5_000), keys));
                PacedLoop puts = new PacedLoop(
                        server.clientPort(), PUT, keys, bed.scale().rate(PUTS_PER_SECOND))) {
            note(figures, "alone", warmPhase(puts, millis));
            try (WatchedProcess backup = backups.backUp(server, true, BackupBed.NEVER)) {
                backup.awaitLog(BackupBed.BASE_SAVED);
                note(figures, "start and base", puts.phase());
                backup.awaitLog(BackupBed.VERIFIED);
                note(figures, "verification", puts.phase());
                note(figures, "deltas", warmPhase(puts, millis));
                backups.notePeak("backup", backup.awaitLog("saved v2/Incr-"));
            }
            // What a schedule repeats: the server has compiled the code, and the backup need not catch up.
            Duration soon = Duration.ofSeconds(Math.ceilDiv(2 * millis, 1000));
            try (WatchedProcess backup = backups.backUp(server, true, soon)) {
                backup.awaitLog("taking a full snapshot");
                var _ = puts.phase();
                backup.awaitLog(BackupBed.VERIFIED);
                note(figures, "second base and verification", puts.phase());
            }
            note(figures, "alone again", puts.phases(1, millis).getFirst());
            try (WatchedProcess _ = backups.busyLoop()) {
                note(
                        figures,
                        "beside an idle-priority loop",
                        puts.phases(1, millis).getFirst());
            }
        }
        return figures;
    }

    /** The second of two phases; the first leaves time for the compilers. */
    private static LoadResult warmPhase(PacedLoop puts, long millis) throws InterruptedException {
        return puts.phases(2, millis).getLast();
    }

    private static void note(Figures figures, String phase, LoadResult result) {
        figures.check(result.failed() == 0, phase + ": " + result.firstFailure());
        figures.more(phase + ", puts/s", result.perSecond());
        figures.latency(phase + ", ", result);
    }
}

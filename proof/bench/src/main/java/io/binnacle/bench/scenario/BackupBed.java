package io.binnacle.bench.scenario;

import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.Tool;
import io.binnacle.bench.process.WatchedProcess;
import io.binnacle.prove.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs this repository's etcdbrctl on a folder that starts empty, and notes what it costs. */
final class BackupBed {

    static final String BASE_SAVED = "saved v2/Full-";
    static final String VERIFIED = "verified that revision";
    static final String GENTLE_LIMIT = "--etcd-snapshot-limit=10MB";
    /** Longer than any run. */
    static final Duration NEVER = Duration.ofHours(24);

    private static final List<String> IDLE = List.of("chrt", "--idle", "0");
    /** 10, as in the systemd units. */
    private static final List<String> NICE = List.of("nice");

    private static final long RESIDENT_BYTES_MAX = 256_000_000;
    private static final long BUILD_SECONDS_MAX = 900;

    private final String launcher = Bed.program("bin/etcdbrctl");
    private final Bed bed;
    private final Figures figures;
    private final Path directory;

    BackupBed(Bed bed, Figures figures) throws IOException, InterruptedException {
        this.bed = bed;
        this.figures = figures;
        directory = bed.directory().resolve("backup");
        Directories.delete(directory);
        Files.createDirectories(directory);
        Tool.run(List.of(launcher, "--version"), BUILD_SECONDS_MAX); // builds it on first use
    }

    /** Starts a backup with the default settings, except that nothing depends on the time of day. */
    WatchedProcess backUp(MeasuredServer server, String... more) throws IOException {
        return backUp(server, false, NEVER, more);
    }

    /**
     * Starts a backup that takes a base whenever the last one is this old.
     *
     * @param gentle whether it gives way to the server wherever it can
     */
    WatchedProcess backUp(MeasuredServer server, boolean gentle, Duration basePeriod, String... more)
            throws IOException {
        List<String> flags = new ArrayList<>(List.of(
                gentle ? GENTLE_LIMIT : "--etcd-snapshot-limit=0",
                "--endpoints=http://127.0.0.1:" + server.clientPort(),
                "--delta-snapshot-period=" + (bed.scale().isQuick() ? "1s" : "20s"),
                "--schedule=@every " + basePeriod.toSeconds() + "s",
                "--verification-schedule=@every 24h",
                "--defragmentation-schedule=@every 24h"));
        flags.addAll(List.of(more));
        return start(gentle ? IDLE : NICE, "snapshot", flags.toArray(String[]::new));
    }

    /** Keeps one core busy at idle priority, to show what any neighbour costs. Ends with this process at the latest. */
    WatchedProcess busyLoop() throws IOException {
        List<String> line = new ArrayList<>(IDLE);
        line.addAll(List.of("sh", "-c", "while kill -0 $PPID; do :; done"));
        return new WatchedProcess(line, directory.resolve("loop.log"));
    }

    /** Replaces the stopped server's data with the newest backup, and checks that the server then has this hash. */
    void restore(long hash) throws IOException, InterruptedException {
        noteStored();
        String keepsHash = "--bump-revision=0"; // a bump compacts the history
        try (WatchedProcess restore = start(NICE, "restore", "--data-dir=" + bed.emptyData(), keepsHash)) {
            WatchedProcess.Usage usage = restore.awaitExit();
            noteTimes("restore", usage);
            notePeak("restore", usage);
        }
        try (MeasuredServer server = bed.again()) {
            figures.check(ServerState.hash(server) == hash, "the restored store has another HashKV");
        }
    }

    /** Restores the newest backup into a directory that is then deleted, and checks what the summary says. */
    WatchedProcess.Usage restore(String what, Path data, long keys, long revision)
            throws IOException, InterruptedException {
        WatchedProcess.Usage usage = measure(what, "restore", "--data-dir=" + data, "--output=json");
        String summary = Files.readString(directory.resolve("restore.log"));
        figures.check(
                summary.contains("\"keys\":" + keys + ",") && summary.contains("\"revision\":" + revision + ","),
                what + " brought back other keys or another revision");
        Directories.delete(data);
        return usage;
    }

    /** Runs a command to its end at normal priority, and notes its costs. */
    WatchedProcess.Usage measure(String what, String command, String... flags)
            throws IOException, InterruptedException {
        try (WatchedProcess process = start(List.of(), command, flags)) {
            WatchedProcess.Usage usage = process.awaitExit();
            noteTimes(what, usage);
            notePeak(what, usage);
            return usage;
        }
    }

    void noteStored() throws IOException {
        try (Stream<Path> objects = Files.list(directory.resolve("store/v2"))) {
            figures.less(
                    "stored MB",
                    objects.mapToLong(each -> each.toFile().length()).sum() / 1e6);
        }
    }

    /** Waits for a backup's first base and its verification; returns the costs up to then. */
    WatchedProcess.Usage noteBase(WatchedProcess backup) throws IOException, InterruptedException {
        WatchedProcess.Usage saved = backup.awaitLog(BASE_SAVED);
        noteTimes("start and base", saved);
        WatchedProcess.Usage verified = backup.awaitLog(VERIFIED);
        noteTimes("verification", verified.since(saved));
        return verified;
    }

    void noteTimes(String what, WatchedProcess.Usage usage) {
        figures.less(what + ", seconds", usage.nanos() / 1e9);
        figures.less(what + ", CPU seconds", usage.cpuNanos() / 1e9);
    }

    void notePeak(String what, WatchedProcess.Usage usage) {
        figures.less(what + ", peak resident MB", usage.peakResidentBytes() / 1e6);
        figures.check(usage.peakResidentBytes() <= RESIDENT_BYTES_MAX, what + " took more than 256 MB");
    }

    private WatchedProcess start(List<String> priority, String command, String... flags) throws IOException {
        List<String> line = new ArrayList<>(priority);
        line.addAll(List.of(
                launcher,
                command,
                "--store-folder=" + directory.resolve("store"),
                "--snapstore-temp-directory=" + directory.resolve("temp")));
        line.addAll(List.of(flags));
        return new WatchedProcess(line, directory.resolve(command + ".log"));
    }
}

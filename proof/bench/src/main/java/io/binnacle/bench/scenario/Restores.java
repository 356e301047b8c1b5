package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.WatchedProcess;
import io.binnacle.prove.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Times a full backup and two restores beside etcd's own tools, which get the same data. */
final class Restores implements Scenario {
    private static final long KEYS = 250_000;
    private static final long CHANGES = 100_000;
    private static final Request PUT = Request.putObject("/registry/pods/default/pod-", 4_096);

    @Override
    public String name() {
        return "restore";
    }

    @Override
    public String about() {
        return "250,000 Kubernetes keys of 4 KB that compress six times, in a folder, with default flags:"
            + " `bin/etcdbrctl` takes a full backup with its trial restore, restores it, catches up on 100,000 updates"
            + " and restores again. The ratios are to etcd's `etcdctl snapshot save`, from our member and from etcd's"
            + " server with the same keys, and to its `etcdutl snapshot restore` of that file";
    }

    @Override
    public boolean compares() {
        return false;
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Figures figures = new Figures();
        BackupBed backups = new BackupBed(bed, figures);
        long keys = bed.scale().count(KEYS);
        Path file = bed.directory().resolve("saved.db");
        Path other = Files.createDirectories(bed.directory().resolve("restored"));
        Path data = MeasuredServer.dataOf(other);
        try (MeasuredServer server = bed.seeded("objects", Bed.Seeding.of(PUT, keys))) {
            String endpoints = "--endpoints=http://127.0.0.1:" + server.clientPort();
            WatchedProcess.Usage save = save(bed, server, file);
            backups.noteTimes("etcdctl snapshot save", save);
            figures.less("database MB", Files.size(file) / 1e6);
            WatchedProcess.Usage backup = backups.measure("full backup", "snapshot", "--once", endpoints);
            backups.noteStored();

            WatchedProcess.Usage plain =
                    etcdTool(bed, "etcdutl", "snapshot", "restore", file.toString(), "--data-dir=" + data);
            backups.noteTimes("etcdutl snapshot restore", plain);
            Files.delete(file);
            WatchedProcess.Usage saveOfEtcd;
            try (MeasuredServer etcd = MeasuredServer.start(List.of(etcdProgram("server")), other)) {
                saveOfEtcd = save(bed, etcd, file);
            }
            backups.noteTimes("etcdctl snapshot save from etcd's server", saveOfEtcd);
            Files.delete(file);
            Directories.delete(data);
            WatchedProcess.Usage restore = backups.restore("restore", data, keys, ServerState.revision(server));

            try (ClosedLoop updates = ClosedLoop.random(server.clientPort(), 10, 100, PUT, keys)) {
                figures.check(updates.run(server, bed.scale().count(CHANGES)).failed() == 0, "some updates failed");
            }
            backups.measure("catching up", "snapshot", "--once", endpoints);
            WatchedProcess.Usage changed =
                    backups.restore("restore with changes", data, keys, ServerState.revision(server));

            figures.less("**restore / etcdutl**", (double) restore.nanos() / plain.nanos());
            figures.less("**restore with changes / etcdutl**", (double) changed.nanos() / plain.nanos());
            figures.less("**full backup / etcdctl**", (double) backup.nanos() / save.nanos());
            figures.less("**full backup / etcdctl from etcd's server**", (double) backup.nanos() / saveOfEtcd.nanos());
        }
        return figures;
    }

    private static WatchedProcess.Usage save(Bed bed, MeasuredServer server, Path file)
            throws IOException, InterruptedException {
        String endpoints = "--endpoints=http://127.0.0.1:" + server.clientPort();
        return etcdTool(bed, "etcdctl", endpoints, "snapshot", "save", file.toString());
    }

    private static String etcdProgram(String name) throws IOException {
        String directory = Objects.requireNonNullElse(
                System.getenv("BINNACLE_ETCD37"), Bed.program("proof/interop/target/etcd37"));
        Path program = Path.of(directory, name);
        if (!Files.isExecutable(program)) throw new MissingTool("etcd's " + name + " (bin/prove etcd)");
        return program.toString();
    }

    private static WatchedProcess.Usage etcdTool(Bed bed, String name, String... arguments)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(etcdProgram(name)));
        line.addAll(List.of(arguments));
        try (WatchedProcess tool = new WatchedProcess(line, bed.directory().resolve(name + ".log"))) {
            return tool.awaitExit();
        }
    }
}

package io.binnacle.bench.scenario;

import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.MemoryWatch;
import io.binnacle.bench.process.WatchedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Times everything that goes through a whole store, on one member. */
record LargeMember(int gigabytes) implements Scenario {
    @Override
    public String name() {
        return "large-" + gigabytes;
    }

    @Override
    public String about() {
        return "one member with 2 GiB of heap, no load and " + gigabytes
                + " GB that are not cached at the start: keys of"
                + " 20 KB, written twice. The older half is compacted and the file defragmented. `bin/etcdbrctl` backs"
                + " the rest up without compression, verifies it and restores it. Real etcd must find the same hash in"
                + " the defragmented directory, and Binnacle in the restored one";
    }

    @Override
    public boolean compares() {
        return false;
    }

    @Override
    public Figures run(Bed usual) throws IOException, InterruptedException {
        String etcd = Bed.program("proof/interop/target/etcd37/server");
        if (!Files.isExecutable(Path.of(etcd))) throw new MissingTool("real etcd (bin/prove etcd)");
        List<String> command = new ArrayList<>(List.of("env", "BINNACLE_JAVA_OPTS=-Xmx2g"));
        command.addAll(usual.command());
        Bed bed = usual.with(LargeStore.roomy(command));
        LargeStore store = LargeStore.of(bed, gigabytes, 1.7);
        MeasuredServer empty = bed.fresh();
        empty.close();
        store.fill(empty);
        Figures figures = new Figures();
        BackupBed backups = new BackupBed(bed, figures);
        long hash;
        try (MeasuredServer server = bed.again();
                MemoryWatch memory = server.watchMemory()) {
            hash = maintain(store, server, figures);
            try (WatchedProcess backup = backups.backUp(server, "--compress-snapshots=false")) {
                backups.notePeak("backup and verification", backups.noteBase(backup));
            }
            figures.less("member, peak anonymous MB", memory.peakBytes() / 1e6);
        }
        try (MeasuredServer real = bed.with(LargeStore.roomy(List.of(etcd))).again()) {
            figures.check(ServerState.hash(real) == hash, "etcd has another HashKV");
        }
        backups.restore(hash);
        return figures;
    }

    /** Returns the hash of the keys. */
    private static long maintain(LargeStore store, MeasuredServer server, Figures figures)
            throws IOException, InterruptedException {
        figures.less("file GB", ServerState.status(server).getDbSize() / 1e9);
        figures.less("start, seconds", server.servingNanos() / 1e9);
        long read = server.diskReadBytes();
        figures.less("start, read from disk GB", read / 1e9);
        long began = System.nanoTime();
        store.compact(List.of(server));
        long compacted = System.nanoTime();
        figures.less("compaction, seconds", (compacted - began) / 1e9);
        figures.less("compaction, read from disk GB", (server.diskReadBytes() - read) / 1e9);
        LargeStore.defragment(server);
        figures.less("defragmentation, seconds", (System.nanoTime() - compacted) / 1e9);
        figures.less("file after it GB", ServerState.status(server).getDbSize() / 1e9);
        return ServerState.hash(server);
    }
}

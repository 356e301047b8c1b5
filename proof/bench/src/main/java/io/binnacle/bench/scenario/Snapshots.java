package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures how long an operator waits to save a 2 GB store with etcdctl and restore it with etcdutl. Uses the tools
 * located next to the server.
 */
final class Snapshots implements Scenario {

    private static final long KEYS = 200_000;
    private static final int VALUE_BYTES = 10 << 10;
    private static final long SECONDS_MAX = 600;

    @Override
    public String name() {
        return "snapshots";
    }

    @Override
    public String about() {
        return "a store of 2 GB (200,000 keys of 10 KiB) saved by the server's etcdctl and restored by its etcdutl";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Path etcdctl = tool(bed, "etcdctl");
        Path etcdutl = tool(bed, "etcdutl");
        Path snapshot = bed.directory().resolve("snapshot.db");
        Files.deleteIfExists(snapshot); // replacing the previous run's file would inflate the save time
        Bed.Seeding seeding = Bed.Seeding.of(
                Request.put("bench/snapshots/", VALUE_BYTES), bed.scale().count(KEYS));
        Figures figures = new Figures();
        long revision;
        try (MeasuredServer server = bed.seeded("snapshots", seeding)) {
            revision = ServerState.revision(server);
            note(
                    figures,
                    "save",
                    Tool.measure(
                            List.of(
                                    etcdctl.toString(),
                                    "--endpoints=127.0.0.1:" + server.clientPort(),
                                    "snapshot",
                                    "save",
                                    snapshot.toString()),
                            SECONDS_MAX));
        }
        figures.less("snapshot MB", Files.size(snapshot) / 1e6);
        note(
                figures,
                "restore",
                Tool.measure(
                        List.of(
                                etcdutl.toString(),
                                "snapshot",
                                "restore",
                                snapshot.toString(),
                                "--data-dir",
                                bed.emptyData().toString()),
                        SECONDS_MAX));
        try (MeasuredServer server = bed.again()) {
            figures.check(ServerState.revision(server) == revision, "the revision changed across the restore");
        }
        return figures;
    }

    private static Path tool(Bed bed, String name) throws MissingTool {
        Path tool = Path.of(bed.command().getFirst()).toAbsolutePath().resolveSibling(name);
        if (!Files.isExecutable(tool)) {
            throw new MissingTool(name + " beside " + bed.command().getFirst());
        }
        return tool;
    }

    private static void note(Figures figures, String what, Tool.Cost cost) {
        figures.less(what + " seconds", cost.nanos() / 1e9);
        figures.less(what + ", peak anonymous MB", cost.peakBytes() / 1e6);
    }
}

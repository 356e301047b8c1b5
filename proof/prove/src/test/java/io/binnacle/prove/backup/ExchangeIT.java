package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.Archive;
import io.binnacle.archive.journal.Item;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cases.ProcessTool;
import io.binnacle.prove.cases.RunningTool;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our etcdbrctl and etcd-backup-restore's take turns on one bucket. */
final class ExchangeIT {
    private final ProcessTool theirs = new ProcessTool(List.of(Needs.etcdbrctl().toString()));
    private final Path temp;
    private final BackupFolder folder;
    private final ServerSetup setup;
    private final EtcdClient client;
    private final List<RandomHistory.Moment> moments = new ArrayList<>();

    ExchangeIT(@TempDir Path temp) {
        this.temp = temp;
        folder = new BackupFolder(temp);
        setup = ServerSetup.recorded(temp.resolve("member"), List.of("--unsafe-no-fsync"));
        client = new EtcdClient(setup.clientAddress(), "");
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void eachProgramRestoresAndContinuesWhatTheOtherWrote() throws Exception {
        try (var _ = ServerProcess.start(Needs.ourServer(), setup)) {
            weBegin();
            theyRestore();
            theyContinue();
            folder.requireRestores(moments.getLast(), "--latest");
            weContinue();
            theyRestore();
        }
        folder.run("restore", folder.flags("--data-dir=member")).output();
        try (var _ = ServerProcess.start(Needs.ourServer(), setup)) {
            weContinue();
            weContinue();
        }
        theyRestore();
        for (RandomHistory.Moment moment : moments) folder.requireRestores(moment);
        folder.run("verify", folder.flags("--level=hashes")).output();
    }

    /** Leaves three bases or more, of which the newest lies inside a delta. */
    private void weBegin() throws Exception {
        change();
        long spanned;
        try (var writer = new EmbeddedWriter(folder, setup.clientAddress(), "--delta-snapshot-period=1h")) {
            writer.settle();
            change();
            writer.full(false);
            spanned = change();
            List<String> onlyBase = folder.writerFlags(
                    setup.clientAddress(),
                    "--once",
                    "--output=json",
                    "--delta-snapshot-period=0",
                    "--schedule=@every 1s");
            Waiting.until(
                    "a base",
                    EmbeddedWriter.PATIENCE,
                    () -> folder.run("snapshot", onlyBase).output().contains("Full-"));
            change();
        }
        weContinue();
        try (Archive archive = folder.archive()) {
            List<Item> items = archive.catalog().items();
            assertThat(items.stream().filter(item -> item.name().base()).map(Item::last))
                    .hasSizeGreaterThan(2)
                    .endsWith(spanned);
            assertThat(items)
                    .anyMatch(item -> !item.name().base() && item.name().first() < spanned && spanned < item.last());
        }
    }

    private void weContinue() {
        change();
        folder.run("snapshot", folder.writerFlags(setup.clientAddress(), "--once"))
                .output();
    }

    private void theyContinue() {
        change();
        RunningTool run = startTheirs(
                "snapshot",
                "--endpoints=http://" + setup.clientAddress(),
                "--delta-snapshot-period=1s",
                "--schedule=@every 24h",
                "--defragmentation-schedule=@every 24h",
                "--garbage-collection-period=0");
        try {
            awaitLog(run, "Applied watch");
            for (int round = 0; round < 2; round++) awaitLog(run, "saved delta snapshot.*-0*" + change() + "-");
        } finally {
            run.await(Duration.ZERO);
        }
    }

    private void theyRestore() throws IOException {
        RandomHistory.Moment newest = moments.getLast();
        Path data = temp.resolve("theirs-" + newest.revision());
        String peer = "http://127.0.0.1:" + ServerSetup.freePort();
        RunningTool run = startTheirs(
                "restore",
                "--data-dir=" + data,
                "--initial-cluster=default=" + peer,
                "--initial-advertise-peer-urls=" + peer);
        assertThat(run.await(EmbeddedWriter.PATIENCE)).as(log(run)).isZero();
        assertThat(FileHash.of(data, newest.compactRevision()))
                .isEqualTo(new FileHash(newest.revision(), newest.hash()));
    }

    private RunningTool startTheirs(String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--storage-provider=Local");
        line.add("--store-container=" + temp.relativize(folder.store()));
        line.add("--snapstore-temp-directory=" + temp.resolve("their-temp"));
        return theirs.start(line, Map.of("HOME", temp.toString()), temp, new byte[0], false);
    }

    private static void awaitLog(RunningTool run, String regex) {
        Pattern wanted = Pattern.compile(regex + "|level=fatal");
        Waiting.until(
                regex, EmbeddedWriter.PATIENCE, () -> wanted.matcher(log(run)).find());
        assertThat(log(run)).containsPattern(regex);
    }

    private static String log(RunningTool run) {
        return new String(run.stderr(), StandardCharsets.UTF_8);
    }

    /** Makes two revisions and returns the second. It uses no leases, which their restore drops. */
    private long change() {
        int round = moments.size();
        client.awaitReads();
        client.put(Kv.put("counter", "é\0" + round).build()).orThrow();
        client.txn(Kv.txn(Kv.op(Kv.put("k/" + round, "")), Kv.op(Kv.delete("k/" + (round - 2))))
                        .build())
                .orThrow();
        long revision = client.awaitReads();
        moments.add(new RandomHistory.Moment(
                revision, -1, client.hashKv(revision).orThrow().getHash()));
        return revision;
    }
}

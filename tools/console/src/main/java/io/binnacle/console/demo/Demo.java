package io.binnacle.console.demo;

import io.binnacle.archive.Archive;
import io.binnacle.base.Bytes;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Source;
import io.binnacle.embedded.EtcdCluster;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.schedule.SystemScheduler;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.objects.FolderStore;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Three members on the heap, their backups in a temporary folder, and data that keeps changing. */
public final class Demo implements Closeable {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Duration STOP = Duration.ofSeconds(10);

    private final Scratch scratch;
    private final EtcdCluster cluster;
    private final Log log;

    /** Without the user's variables, which may name another cluster or store. */
    private final Console console;

    private final List<Scheduler.Task> threads = new ArrayList<>();

    private Demo(Scratch scratch, EtcdCluster cluster, Log log) {
        this.scratch = scratch;
        this.cluster = cluster;
        this.log = log;
        console = Console.detached(Map.of(), scratch.path(), OutputStream.nullOutputStream());
    }

    /** Starts the members, and returns once they have their past. */
    public static Demo start(Invocation call, Log log) throws IOException, CommandFailure {
        call.err().line("Starting three members, and writing their last day.").flush();
        Scratch scratch =
                Scratch.in(StoreFlags.PRIMARY.read(call.flags(), call.console()).tempDirectory());
        Files.createDirectory(scratch.path().resolve("backups"));
        EtcdCluster cluster = EtcdCluster.builder()
                .withNodes(3)
                .withSsl(true)
                .withAdditionalArgs("--auto-compaction-retention=30m", "--quota-backend-bytes=" + (8L << 30))
                .start();
        Demo demo = new Demo(scratch, cluster, log);
        FailoverClient connection = demo.connect("kube-apiserver");
        DemoCluster story = new DemoCluster(connection);
        try {
            story.seed();
            demo.backUp("--once");
        } catch (IOException failure) {
            connection.close();
            demo.close();
            throw failure;
        }
        Scheduler scheduler = new SystemScheduler();
        demo.threads.add(scheduler.start("demo-backups", log::error, () -> demo.backUp("--delta-snapshot-period=5s")));
        demo.threads.add(scheduler.start("demo-data", log::error, () -> demo.live(connection, story)));
        return demo;
    }

    private List<String> endpoints() {
        return cluster.clientEndpoints().stream().map(URI::toString).toList();
    }

    private FailoverClient connect(String agent) throws CommandFailure {
        return FailoverClient.anonymous(endpoints(), cluster.certificate().toString(), console, CALL_NANOS, agent);
    }

    /** The cluster and its backups, for the caller to close. */
    public Source source() throws IOException, CommandFailure {
        Archive archive = new Archive(new FolderStore(scratch.path().resolve("backups")), Archive.Settings.plain());
        Decoder decoder = new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY);
        return Source.of(
                connect(FailoverClient.AGENT), Bytes.EMPTY, null, archive, decoder, Scratch.in(scratch.path()), log);
    }

    private void backUp(String how) {
        List<String> line = List.of(
                "snapshot",
                "--endpoints=" + String.join(",", endpoints()),
                "--cacert=" + cluster.certificate(),
                "--store-folder=backups",
                "--snapstore-temp-directory=" + scratch.path().toAbsolutePath(),
                how);
        int exit = Etcdbrctl.run(line, console);
        if (exit == 1) log.warn("the demo's backups have stopped");
    }

    /** Writes the invented data until the thread is interrupted. */
    private void live(FailoverClient connection, DemoCluster story) throws InterruptedException {
        try (connection) {
            while (true) {
                story.step();
                Thread.sleep(DemoCluster.STEP);
            }
        } catch (IOException failure) {
            if (!Thread.currentThread().isInterrupted())
                log.warn("the demo's data has stopped: " + Log.describe(failure));
        }
    }

    @Override
    public void close() throws IOException {
        threads.forEach(Scheduler.Task::interrupt);
        try (scratch;
                cluster) {
            for (Scheduler.Task thread : threads) thread.join(STOP.toNanos());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.binnacle.prove.backup;

import io.binnacle.archive.Archive;
import io.binnacle.base.Check;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.objects.FaultyStore;
import io.binnacle.prove.client.Facts;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Backs up a random history of a cluster's first member while one thing after another goes wrong. Not thread-safe. */
final class BackupUnderFaults {
    private static final Pattern SAVED = Pattern.compile("saved (v2/\\S+) ");

    private enum Episode {
        STORE_FAULTS,
        BACKUP_KILLED,
        MEMBER_KILLED,
        HAND_OVER,
        GAP,
        WIDE_DELETE,
        LARGE_VALUES,
        USERS
    }

    private final Cluster cluster;
    private final RandomHistory history;
    private final BackupFolder folder;
    private final Random random;
    private final List<RandomHistory.Moment> landmarks = new ArrayList<>();
    private @Nullable Facts facts;

    /**
     * What must come back.
     *
     * @param landmarks moments that are too special to leave to chance
     * @param facts a whole state, with leases and users, that lies among deltas
     */
    record Outcome(List<RandomHistory.Moment> landmarks, Facts facts) {}

    BackupUnderFaults(Cluster cluster, RandomHistory history, BackupFolder folder, Random random) {
        this.cluster = cluster;
        this.history = history;
        this.folder = folder;
        this.random = random;
    }

    /** Plays every episode once, in random order. Afterwards each of the history's moments has been acknowledged. */
    Outcome run() throws IOException, InterruptedException, CommandFailure, StartFailure {
        List<Episode> episodes = new ArrayList<>(List.of(Episode.values()));
        Collections.shuffle(episodes, random);
        folder.backUp(cluster.address(0));
        for (Episode episode : episodes) {
            history.steps(3);
            if (episode == Episode.BACKUP_KILLED) killBackup();
            if (episode == Episode.LARGE_VALUES) landmarks.add(history.largeValues());
            long missing = episode == Episode.GAP ? outrunBackup() : 0;
            try (EmbeddedWriter writer = writer(0)) {
                writer.settle();
                switch (episode) {
                    case STORE_FAULTS -> failStore(writer);
                    case MEMBER_KILLED -> killMember(writer);
                    case HAND_OVER -> handOver(writer);
                    case GAP -> requireGapTold(writer, missing);
                    case WIDE_DELETE -> landmarks.addAll(history.wideDelete());
                    case USERS -> noteFacts(writer);
                    case BACKUP_KILLED, LARGE_VALUES -> history.steps(5);
                }
                conclude(writer, episode == Episode.WIDE_DELETE || episode == Episode.LARGE_VALUES);
            }
        }
        return new Outcome(landmarks, Check.present(facts));
    }

    private EmbeddedWriter writer(int member) throws CommandFailure, IOException {
        return new EmbeddedWriter(
                folder,
                cluster.address(member),
                "--delta-snapshot-memory-limit=" + (1 << random.nextInt(14, 24)),
                "--delta-snapshot-spool-limit=" + (1 << random.nextInt(10, 28)));
    }

    /** Perhaps compacts and takes a base. After a bulky episode it does both, so that later restores stay cheap. */
    private void conclude(EmbeddedWriter writer, boolean bulky) throws IOException, InterruptedException {
        long stored = history.steps(bulky ? 3 : 8).revision();
        writer.settle();
        if (bulky || random.nextBoolean()) history.compact(stored - random.nextInt(2));
        if (bulky) history.defragment();
        if (bulky || random.nextInt(4) == 0) {
            Thread request = request(writer, true);
            history.steps(5);
            request.join();
        }
        writer.settle();
    }

    /** Asks for a base or delta while the history goes on. */
    private static Thread request(EmbeddedWriter writer, boolean base) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                var _ = base ? writer.full(false) : writer.backup().delta();
            } catch (IOException | InterruptedException refused) {
                // Nothing was acknowledged, so nothing is owed.
            }
        });
    }

    private void failStore(EmbeddedWriter writer) throws IOException, InterruptedException {
        for (FaultyStore.Fault fault : FaultyStore.Fault.values()) {
            String victim = List.of("", "v2/Incr", "v2/Full", "binnacle/").get(random.nextInt(4));
            int hits = writer.store().hits();
            writer.store().inject(fault, name -> name.startsWith(victim), Integer.MAX_VALUE);
            history.steps(3);
            Thread request = request(writer, victim.equals("v2/Full"));
            writer.store().awaitHits(hits + 1);
            history.steps(3);
            writer.store().heal();
            request.join();
            writer.settle();
        }
    }

    /** With a delta for each revision and a base each second, the kill is likely to meet an upload. */
    private void killBackup() throws IOException, InterruptedException {
        Process process = folder.start(
                "snapshot",
                folder.writerFlags(cluster.address(0), "--delta-snapshot-memory-limit=1", "--schedule=@every 1s"));
        try {
            Waiting.until(
                    "a saved object",
                    EmbeddedWriter.PATIENCE,
                    () -> !process.isAlive() || SAVED.matcher(folder.log()).find());
            history.steps(random.nextInt(1, 30));
            Check.that(process.isAlive(), "the backup ended: %s", folder.log());
        } finally {
            process.destroyForcibly().waitFor();
        }
        SAVED.matcher(folder.log())
                .results()
                .forEach(saved -> folder.acknowledged().add(saved.group(1)));
        folder.requireHonest(1);
    }

    private void killMember(EmbeddedWriter writer) throws StartFailure, InterruptedException {
        ServerCommand server = cluster.process(0).command();
        Thread request = request(writer, true);
        landmarks.add(history.steps(random.nextInt(1, 10)));
        cluster.kill(0);
        cluster.start(0, server);
        history.client().reconnect();
        request.join();
    }

    private void handOver(EmbeddedWriter first) throws IOException, InterruptedException, CommandFailure {
        cluster.lead(0);
        try (EmbeddedWriter second = writer(1)) {
            for (int round = 0; round < 4; round++) {
                history.steps(3);
                List<Thread> requests = List.of(request(first, round == 2), request(second, round == 2));
                if (round == 1) cluster.lead(1);
                history.steps(2);
                for (Thread request : requests) request.join();
            }
            second.settle();
        }
    }

    /** Compacts away revisions that no writer has seen, and returns one of them. */
    private long outrunBackup() throws IOException {
        long missing = history.steps(3).revision();
        history.compact(history.steps(3).revision());
        try (Archive archive = folder.archive()) {
            history.moments()
                    .tailMap(Check.present(archive.catalog().current()).last(), false)
                    .clear();
        }
        return missing;
    }

    private void requireGapTold(EmbeddedWriter writer, long missing) {
        writer.await(
                BackupEvent.BaseNeeded.class,
                need -> need.unexpected() && need.reason().contains("compacted"));
        ToolRun run = folder.run("restore", folder.flags("--data-dir=in-gap", "--to-revision=" + missing));
        Check.that(run.exit() == 1, "a revision in a gap was not refused: %s", run);
    }

    private void noteFacts(EmbeddedWriter writer) throws IOException, InterruptedException {
        history.addUser();
        writer.settle();
        writer.full(false);
        history.steps(25);
        history.calm();
        history.steps(1);
        writer.settle();
        facts = Facts.of(history.client());
        history.steps(1);
    }
}

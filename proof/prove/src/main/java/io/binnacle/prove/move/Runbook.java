package io.binnacle.prove.move;

import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The commands of {@code docs/operations/migration.md}, run with our tools inside this JVM. Not thread-safe. */
final class Runbook {
    private static final Duration STEP_MAX = Duration.ofSeconds(90);
    private static final Duration BETWEEN = Duration.ofMillis(250);

    private final Cluster cluster;
    private final Path directory;
    private boolean users;

    Runbook(Cluster cluster, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    /** Sets whether commands log in. */
    void users(boolean on) {
        users = on;
    }

    void prepare() {
        awaitHealth();
        await("check takeover", run -> run.exit() == 0);
        ctl("snapshot save backup.db").output();
    }

    /** Checks the directory of a member that was stopped cleanly. Only an alarm may stand in the way. */
    void checkDirectory(Path dataDir, boolean alarm) {
        ToolRun check = run(Etcdutl::run, List.of("check", "takeover", "--data-dir", dataDir.toString()));
        String expected = alarm ? "blocker: an alarm" : "this directory can be taken over";
        if (!check.stdout().startsWith(expected)) throw new IllegalStateException(check.toString());
    }

    void awaitHealth() {
        await("endpoint health --cluster", run -> run.exit() == 0);
    }

    /** Waits until every member reports this cluster version, such as {@code 3.6}. */
    void awaitClusterVersion(String version) {
        for (int member : cluster.running()) {
            Waiting.answer(
                    "cluster version " + version + " at m" + member,
                    STEP_MAX,
                    BETWEEN,
                    () -> get(member, "/version"),
                    text -> text.contains("\"etcdcluster\":\"" + version + "."));
        }
    }

    /** Enables a downgrade and waits until the members can be replaced. */
    void enableDowngrade(String version) {
        // refused until the leader has noticed that an earlier downgrade is complete
        await("downgrade validate " + version, run -> run.exit() == 0);
        ctl("downgrade enable " + version).output();
        awaitClusterVersion(version);
        Pattern ready = Pattern.compile("\"storageVersion\":\"" + version + ".0\"", Pattern.LITERAL);
        await(
                "endpoint status --cluster -w json",
                run -> ready.matcher(run.stdout()).results().count() == cluster.size());
    }

    /** Whether the member has received a snapshot since it started. */
    boolean receivedSnapshot(int member) {
        return get(member, "/metrics")
                .lines()
                .anyMatch(line -> line.startsWith("etcd_network_snapshot_receive_success{") && !line.endsWith(" 0"));
    }

    private String get(int member, String path) {
        return Http1.text(cluster.setup(member).clientPort(), path);
    }

    private void await(String command, Predicate<ToolRun> done) {
        Waiting.answer("etcdctl " + command, STEP_MAX, BETWEEN, () -> ctl(command), done);
    }

    private ToolRun ctl(String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(List.of("--endpoints=" + cluster.address(0), "--dial-timeout=30s", "--command-timeout=30s"));
        if (users) words.add("--user=" + Mirror.ROOT + ":" + Mirror.PASSWORD);
        return run(Etcdctl::run, words);
    }

    private ToolRun run(InProcessTool.Entry tool, List<String> words) {
        return new InProcessTool(tool).run(words, directory, STEP_MAX);
    }
}

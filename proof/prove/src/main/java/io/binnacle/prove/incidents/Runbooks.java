package io.binnacle.prove.incidents;

import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What an operator types, with etcd's own {@code etcdctl}. A command that must be repeated counts once. */
final class Runbooks {
    private static final Duration COMMAND_MAX = Duration.ofMinutes(1);

    private Runbooks() {}

    static void etcdctl(Scene scene, int member, String... words) throws Exception {
        String[] line = Stream.concat(Stream.of("--command-timeout=1m"), Stream.of(words))
                .toArray(String[]::new);
        scene.step(_ -> scene.membership().ctl(member, line).output());
    }

    static void defragment(Scene scene) throws Exception {
        for (int member : scene.serviceable()) etcdctl(scene, member, "defrag");
    }

    static void reclaim(Scene scene) throws Exception {
        long revision = scene.client(0).awaitHeader().getRevision();
        scene.step(_ -> {
            ToolRun run = scene.membership().ctl(0, "--command-timeout=1m", "compaction", "--physical", "" + revision);
            if (!run.stderr().contains("has been compacted")) run.output(); // auto-compaction may have come first
        });
        defragment(scene);
        etcdctl(scene, 0, "alarm", "disarm");
    }

    /** Replaces a member whose machine still works, at the same address. */
    static void replace(Scene scene, int member) throws Exception {
        int through = (member + 1) % Scene.MEMBERS;
        scene.step(_ -> scene.cluster().kill(member));
        scene.step(_ -> scene.cluster().wipe(member));
        scene.cluster().awaitLeader(); // a change that is sent to a dead leader is lost
        scene.step(_ -> scene.membership().remove(through, member));
        add(scene, through, member);
    }

    static void add(Scene scene, int through, int member) throws Exception {
        scene.step(_ -> scene.cluster().prepareToJoin(member, scene.membership().add(through, member, true)));
        scene.step(_ -> scene.start(member));
        scene.step(_ -> scene.membership().promote(through, member));
    }

    static void restart(Scene scene, int member) throws Exception {
        scene.step(_ -> {
            scene.cluster().kill(member);
            scene.launch(member);
        });
    }

    /** Rebuilds the cluster from m2, on two new machines. */
    static void recover(Scene scene) throws Exception {
        scene.step(_ -> scene.cluster().stop(2));
        if (scene.isOurs()) {
            scene.step(_ -> binnacle(scene, "recover", "--data-dir=" + scene.dataDir(2), "--lost=m0,m1")
                    .output());
            scene.step(_ -> scene.start(2));
        } else {
            scene.step(_ -> scene.start(2, "--force-new-cluster"));
            scene.step(
                    _ -> { // the flag must not stay
                        scene.cluster().stop(2);
                        scene.start(2);
                    });
        }
        for (int member = 0; member < 2; member++) {
            scene.cluster().wipe(member);
            scene.cluster().move(member);
            if (scene.isOurs()) {
                addWithOneCommand(scene, member);
            } else {
                add(scene, 2, member);
            }
        }
    }

    private static void addWithOneCommand(Scene scene, int member) throws Exception {
        String url = scene.cluster().peerUrl(member);
        CompletableFuture<ToolRun> command = new CompletableFuture<>();
        scene.step(_ -> command.completeAsync(
                () -> binnacle(scene, "member", "replace", "m" + member, "--peer-urls=" + url),
                Thread::startVirtualThread));
        Waiting.until(
                "the learner",
                COMMAND_MAX,
                Duration.ofMillis(250),
                () -> command.isDone() || scene.membership().list(2).size() > member + 1);
        scene.cluster()
                .prepareToJoin(
                        member,
                        "m2=" + scene.cluster().peerUrl(2) + ",m0="
                                + scene.cluster().peerUrl(0) + (member == 0 ? "" : ",m1=" + url));
        if (!command.isDone()) scene.step(_ -> scene.start(member));
        command.get().output();
    }

    private static ToolRun binnacle(Scene scene, String... words) {
        List<String> start = List.of(
                Repository.launcher("binnacle"),
                "--endpoints=" + scene.cluster().address(2));
        return ToolRun.of(start, words);
    }
}

package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The programs take the root of a fresh volume wherever they want an empty directory. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
final class FreshVolumesIT {
    /** Makes each directory a mount point with an unreadable {@code lost+found}, and gives up root's rights. */
    private static final String MOUNT = """
        cd "$0" || exit
        for v in *; do mount --bind $v $v && mount -t tmpfs -o mode=0 none $v/lost+found || exit; done
        exec setpriv --bounding-set=-all --inh-caps=-all "$@"
        """;

    private final Path volumes;
    private final String[] wrapper;

    FreshVolumesIT(@TempDir Path volumes) throws IOException {
        Needs.ownNetwork();
        this.volumes = volumes;
        wrapper = new String[] {"unshare", "-rm", "sh", "-c", MOUNT, volumes.toString()};
        for (String name : List.of("first", "first-log", "second", "second-log", "store", "temp")) {
            Files.createDirectories(volumes.resolve(name).resolve("lost+found"));
        }
    }

    @Test
    void aMemberIsFoundedBackedUpAndRestoredOnThem() throws Exception {
        serve("first", member -> {
            member.client().awaitPut("kept", "");
            assertThat(member.process().log().lines()).noneMatch(line -> line.contains("lost+found"));
            run("etcdbrctl snapshot --once --store-folder=store --snapstore-temp-directory=temp --endpoints="
                    + member.address());
        });

        run("etcdbrctl restore --latest --store-folder=store --data-dir=first --wal-dir=first-log");
        assertThat(volumes.resolve("first-log")).isDirectoryRecursivelyContaining("glob:**/quarantine-*/*.wal");
        serve("first", FreshVolumesIT::assertKept);

        run("etcdutl snapshot restore first/member/snap/db --skip-hash-check --data-dir=second --wal-dir=second-log");
        serve("second", FreshVolumesIT::assertKept);
    }

    private static void assertKept(Node member) {
        assertThat(member.client().everything().getKvsList())
                .extracting(pair -> pair.getKey().toStringUtf8())
                .containsExactly("kept");
    }

    private void serve(String name, Consumer<Node> use) throws Exception {
        String log = "--wal-dir=" + volumes.resolve(name + "-log");
        try (Node member = Node.serving(Needs.ourServer().under(wrapper), volumes.resolve(name), log)) {
            use.accept(member);
            member.stop();
        }
    }

    private void run(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.set(0, Repository.launcher(words.getFirst()));
        words.addAll(0, List.of(wrapper));
        ToolRun.of(words).output();
    }
}

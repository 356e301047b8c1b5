package io.binnacle.prove.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The output of {@code packages/runtime/build} needs only its bundled Java: a member and the tools run from it, with
 * peer TLS.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 25,
        paths = {"packages/runtime/", "bin/.jdk", "bin/.host"})
final class RuntimeIT {
    // caches take longer than everything else
    private static final Map<String, String> WITHOUT_CACHES = Map.of("BINNACLE_AOT", "off");

    @LongTest
    @Test
    void aMemberAndItsToolsRunWithoutAJdk(@TempDir Path temp) throws Exception {
        Needs.ourServer();
        Path made = temp.resolve("runtime");
        // A runtime from a release that left no file list is replaced.
        Files.createDirectories(made.resolve("bin"));
        Files.writeString(made.resolve("bin/etcd"), "#!/bin/sh\n# Made by packages/runtime/build.\n");
        build(made, WITHOUT_CACHES).output();
        String platform = System.getProperty("os.arch").equals("aarch64") ? "linux-aarch_64" : "linux-x86_64";
        assertThat(natives(made)).singleElement().asString().endsWith("-" + platform + ".jar");
        try (Stream<Path> files = Files.walk(made.resolve("lib"))) {
            assertThat(files.map(Path::getFileName)
                            .filter(name -> name.toString().startsWith("protobuf-java")))
                    .hasSize(1);
        }
        ServerCommand etcd = new ServerCommand("runtime", "", bare(made, "etcd"));
        String saved = temp.resolve("saved").toString();
        try (Node member = Node.serving(etcd, temp.resolve("data"), "--peer-auto-tls")) {
            String at = "--endpoints=" + member.address();
            assertThat(run(made, "etcdctl", at, "put", "a", "b")).isEqualTo("OK\n");
            assertThat(run(made, "binnacle", "status", at, "--command-timeout=1m"))
                    .startsWith("The cluster is healthy");
            run(made, "etcdctl", at, "snapshot", "save", saved);
        }
        run(made, "etcdutl", "snapshot", "restore", saved, "--data-dir=" + temp.resolve("restored"));
        assertThat(temp.resolve("restored/member/snap/db")).isNotEmptyFile();

        Path added = Files.writeString(made.resolve("lib/server/notes.txt"), "mine");
        refused(made, "lib/server/notes.txt");
        assertThat(added).hasContent("mine");
        assertThat(run(made, "etcdctl", "version")).startsWith("etcdctl version: ");
    }

    @Test
    void aDirectoryOfOthersIsLeftAlone(@TempDir Path temp) throws Exception {
        Path file =
                Files.writeString(Files.createDirectories(temp.resolve("home")).resolve(".profile"), "mine");
        refused(temp.resolve("home"), ".profile");
        assertThat(file).hasContent("mine");
    }

    /** The JVM is configured to fail if it cannot use its cache. */
    @Test
    @FullTest
    void theRuntimesCachesHoldWhereverItIsMoved(@TempDir Path temp) throws Exception {
        Needs.ourServer();
        build(temp.resolve("runtime"), Map.of("BINNACLE_AOT", "on")).output();
        Path moved = Files.move(temp.resolve("runtime"), temp.resolve("another place"));
        Map<String, String> strict = Map.of("BINNACLE_JAVA_OPTS", "-XX:AOTMode=on");
        for (List<String> line : List.of(
                List.of("etcd", "--version"),
                List.of("etcdctl", "version"),
                List.of("etcdutl", "version"),
                List.of("binnacle", "version"))) {
            ToolRun run = ToolRun.of(
                    List.of(moved.resolve("bin").resolve(line.getFirst()).toString(), line.getLast()), "", strict);
            assertThat(run.output()).containsIgnoringCase(line.getFirst() + " version: ");
        }
    }

    private static ToolRun build(Path directory, Map<String, String> variables) {
        return ToolRun.of(
                List.of(Repository.root().resolve("packages/runtime/build").toString(), directory.toString()),
                "",
                variables);
    }

    private static void refused(Path directory, String file) {
        ToolRun run = build(directory, WITHOUT_CACHES);
        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.stderr())
                .isEqualTo("packages/runtime/build: " + directory + " holds " + file
                        + ", which this script did not create: move it, or choose another directory\n");
    }

    /** Netty's platform-specific libraries. */
    private static List<String> natives(Path made) throws IOException {
        try (Stream<Path> jars = Files.list(made.resolve("lib/server"))) {
            return jars.map(jar -> String.valueOf(jar.getFileName()))
                    .filter(name -> name.startsWith("netty-tcnative-boringssl-static-"))
                    .toList();
        }
    }

    private static String run(Path made, String program, String... arguments) {
        return ToolRun.of(bare(made, program), arguments).output();
    }

    /** A command whose environment has nothing that points to another Java installation. */
    private static List<String> bare(Path made, String program) {
        return List.of(
                "env",
                "-i",
                "PATH=/usr/bin:/bin",
                "BINNACLE_AOT=off", // a training in the background would outlast the test
                made.resolve("bin").resolve(program).toString());
    }
}

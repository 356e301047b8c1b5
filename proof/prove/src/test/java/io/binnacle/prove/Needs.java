package io.binnacle.prove;

import io.binnacle.base.Skip;
import io.binnacle.prove.cluster.Namespaces;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Test prerequisites. If one is missing, the test is skipped with a one-line message, or fails when {@code CI=true}.
 */
public final class Needs {
    private Needs() {}

    public static RealEtcd etcd37() {
        return present(RealEtcd.v37(), "etcd 3.7 (run bin/prove etcd, or set BINNACLE_ETCD37)");
    }

    public static RealEtcd etcd36() {
        return present(RealEtcd.v36(), "etcd 3.6 (run bin/prove etcd, or set BINNACLE_ETCD36)");
    }

    public static RealEtcd etcd35() {
        return present(RealEtcd.v35(), "etcd 3.5 (run bin/prove etcd, or set BINNACLE_ETCD35)");
    }

    public static String h2spec() {
        String named = System.getenv().getOrDefault("BINNACLE_H2SPEC", "");
        Path tool = named.isEmpty() ? Repository.root().resolve("proof/interop/target/h2spec/h2spec") : Path.of(named);
        return present(
                        Optional.of(tool).filter(Files::isExecutable),
                        "h2spec (run bin/prove etcd, or set BINNACLE_H2SPEC)")
                .toString();
    }

    /** The path of a program on the {@code PATH}. */
    public static String program(String name) {
        Optional<Path> found = Pattern.compile(":")
                .splitAsStream(System.getenv("PATH"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
        return present(found, "the program " + name).toString();
    }

    /** The directory of kube-apiserver and kubectl. */
    public static Path kubernetes() {
        Path programs = Repository.root().resolve("proof/interop/target/kubernetes");
        return present(
                Optional.of(programs).filter(folder -> Files.isExecutable(folder.resolve("kube-apiserver"))),
                "Kubernetes (run bin/prove kube)");
    }

    public static ServerCommand ourServer() {
        return present(OurServer.find(), "the launcher that BINNACLE_SERVER names");
    }

    /** Our server on 64 processors, under a memory limit that the JVM is told by {@code MaxRAM}. */
    public static ServerCommand ourServerWithin(int limitMiB) {
        return new Hardware(64, limitMiB).runs(ourServer());
    }

    /** Runs without the AOT cache, which would load classes that the server does not use. */
    public static ServerCommand ourServerLoggingClassesTo(Path log) {
        return ourServer().under("env", "BINNACLE_AOT=off", "BINNACLE_JAVA_OPTS=-Xlog:class+load:file=" + log);
    }

    /** The server that a test's parameter names: a minor release of etcd, or {@code ours}. */
    public static ServerCommand server(String kind) {
        return switch (kind) {
            case "3.5" -> etcd35().server();
            case "3.6" -> etcd36().server();
            case "3.7" -> etcd37().server();
            case "ours" -> ourServer();
            default -> throw new IllegalArgumentException("no server " + kind);
        };
    }

    /** One server for each of these kinds, which are separated by spaces. */
    public static List<ServerCommand> servers(String kinds) {
        return Stream.of(kinds.split(" ", -1)).map(Needs::server).toList();
    }

    public static Namespaces namespaces(int size) {
        return present(Namespaces.create(size), "network namespaces (root and ip are needed)");
    }

    /** Requires a private network and mounts for a process. */
    public static void ownNetwork() {
        if (ToolRun.of("sh", "-c", "unshare -rnm ip link set lo up").exit() != 0) {
            throw Skip.absent("a network of a process's own (unshare and ip are needed)");
        }
    }

    private static <T> T present(Optional<T> found, String what) {
        return found.orElseThrow(() -> Skip.absent(what));
    }
}

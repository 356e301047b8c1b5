package io.binnacle.prove;

import io.binnacle.base.SharedFolder;
import io.binnacle.base.Skip;
import io.binnacle.prove.cluster.Namespaces;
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

/**
 * Test prerequisites. If one is missing, the test is skipped with a one-line message, or fails when {@code CI=true}.
 */
public final class Needs {
    private Needs() {}

    public static Path shared() {
        return present(Repository.shared(), SharedFolder.NAME);
    }

    public static RealEtcd etcd37() {
        return present(RealEtcd.v37(), "etcd 3.7 (run proof/interop/build, or set BINNACLE_ETCD37)");
    }

    public static RealEtcd etcd36() {
        return present(RealEtcd.v36(), "etcd 3.6 (run proof/interop/build, or set BINNACLE_ETCD36)");
    }

    public static RealEtcd etcd35() {
        return present(RealEtcd.v35(), "etcd 3.5 (run proof/interop/build, or set BINNACLE_ETCD35)");
    }

    /** The path of h2spec. */
    public static String h2spec() {
        String named = System.getenv().getOrDefault("BINNACLE_H2SPEC", "");
        Path tool = named.isEmpty() ? Repository.root().resolve("proof/interop/target/h2spec/h2spec") : Path.of(named);
        return present(
                        Optional.of(tool).filter(Files::isExecutable),
                        "h2spec (run proof/interop/build, or set BINNACLE_H2SPEC)")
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

    /** The program of etcd-backup-restore. Skips the test, even in CI, unless it is named. */
    public static Path etcdbrctl() {
        return named("BINNACLE_ETCDBRCTL");
    }

    /** The directory of kube-apiserver and kubectl. Skips the test, even in CI, unless it is named. */
    public static Path kubernetes() {
        return named("BINNACLE_KUBERNETES");
    }

    /** This repository's server. Its absence never fails these tests. */
    public static ServerCommand ourServer() {
        return OurServer.find().orElseThrow(() -> Skip.because("there is no bin/etcd yet"));
    }

    /** Creates network namespaces. Skips the test, even in CI, if the machine does not allow them. */
    public static Namespaces namespaces(int size) {
        return Namespaces.create(size)
                .orElseThrow(() -> Skip.because("no network namespaces here (root and ip are needed)"));
    }

    /**
     * Requires a private network and mounts for a process. Skips the test, even in CI, if the machine does not allow
     * them.
     */
    public static void ownNetwork() {
        if (ToolRun.of(List.of("sh", "-c", "unshare -rnm ip link set lo up")).exit() != 0) {
            throw Skip.because("no network of a process's own here (unshare and ip are needed)");
        }
    }

    /**
     * Gates slow tests that add little coverage, such as checking that real etcd passes a proof, which shows that the
     * proof demands nothing extra. They run only if {@code BINNACLE_PROVE_PROOFS=1}.
     */
    public static void proofOfTheProof() {
        if (!"1".equals(System.getenv("BINNACLE_PROVE_PROOFS"))) {
            throw Skip.because("checks a proof on real etcd; needs BINNACLE_PROVE_PROOFS=1");
        }
    }

    /** Gates comparisons that take too long for the per-commit check. They run only if {@code BINNACLE_FULL=1}. */
    public static void fullRun() {
        if (!"1".equals(System.getenv("BINNACLE_FULL"))) {
            throw Skip.because("too long for every commit; needs BINNACLE_FULL=1");
        }
    }

    private static Path named(String variable) {
        String named = System.getenv().getOrDefault(variable, "");
        if (named.isEmpty()) throw Skip.because(variable + " is not set");
        Path path = Repository.root().resolve(named);
        if (!Files.exists(path)) throw new AssertionError(variable + " names " + path + ", which does not exist");
        return path;
    }

    private static <T> T present(Optional<T> found, String what) {
        return found.orElseThrow(() -> Skip.absent(what));
    }
}

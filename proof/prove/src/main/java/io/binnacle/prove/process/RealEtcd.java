package io.binnacle.prove.process;

import io.binnacle.base.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One version of real etcd as built by {@code proof/interop/build}: a directory with {@code server}, {@code etcdctl}
 * and {@code etcdutl}. Thread-safe.
 *
 * @param version three dot-separated numbers
 * @param directory the directory of the binaries
 */
public record RealEtcd(String version, Path directory) {
    /** The version that this project replaces. */
    public static Optional<RealEtcd> v37() {
        return locate(Release.ETCD, "BINNACLE_ETCD37", "etcd37");
    }

    /** The version one minor release older, for downgrades. */
    public static Optional<RealEtcd> v36() {
        return locate("3.6.18", "BINNACLE_ETCD36", "etcd36");
    }

    /** The oldest version that clusters can migrate from. */
    public static Optional<RealEtcd> v35() {
        return locate("3.5.37", "BINNACLE_ETCD35", "etcd35");
    }

    private static Optional<RealEtcd> locate(String version, String variable, String folder) {
        String named = System.getenv().getOrDefault(variable, "");
        Path directory = named.isEmpty()
                ? Repository.root().resolve("proof/interop/target").resolve(folder)
                : Path.of(named);
        boolean complete = Files.isExecutable(directory.resolve("server"))
                && Files.isExecutable(directory.resolve("etcdctl"))
                && Files.isExecutable(directory.resolve("etcdutl"));
        return complete ? Optional.of(new RealEtcd(version, directory)) : Optional.empty();
    }

    public ServerCommand server() {
        return new ServerCommand(
                "etcd " + version, version, List.of(directory.resolve("server").toString()));
    }

    public String ctl() {
        return directory.resolve("etcdctl").toString();
    }

    public String utl() {
        return directory.resolve("etcdutl").toString();
    }

    /** Runs {@code bbolt check} on a database file. Older builds of the tools lack it, which only CI minds. */
    public void checkPages(Path database) {
        Path tool = directory.resolve("bbolt");
        if (Files.isExecutable(tool)) {
            ToolRun.of(tool.toString(), "check", database.toString()).output();
        } else if (Repository.mustNotSkip()) {
            throw new IllegalStateException("bbolt is not among the built tools; run bin/prove etcd");
        }
    }

    /** Runs its {@code etcdctl}, which must succeed, and returns the output. */
    public String etcdctl(String endpoint, String... words) {
        return ToolRun.of(List.of(ctl(), "--endpoints=" + endpoint), words).output();
    }
}

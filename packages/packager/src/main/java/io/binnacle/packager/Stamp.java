package io.binnacle.packager;

import io.binnacle.base.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What identifies a package. Nothing in it depends on when, where or by whom the package is built.
 *
 * @param time the time of the commit, which every packaged file gets
 * @param architecture the processor, as Debian and OCI name it
 * @param lastRelease the version of the nearest tag at or before the commit
 */
record Stamp(String version, String commit, Instant time, String architecture, Optional<String> lastRelease) {
    static String hostArchitecture() throws PackagingFailure {
        String processor = System.getProperty("os.arch");
        return switch (processor) {
            case "amd64" -> "amd64";
            case "aarch64" -> "arm64";
            default ->
                throw new PackagingFailure("there are no packages for " + processor + ": use packages/runtime/build");
        };
    }

    static Stamp of(Workspace workspace, String architecture) throws IOException {
        Release release = Release.running();
        return new Stamp(release.version(), release.commit(), time(workspace), architecture, lastRelease(workspace));
    }

    private static Optional<String> lastRelease(Workspace workspace) throws IOException {
        List<String> describe = List.of("git", "describe", "--tags", "--abbrev=0", "--match=v[0-9]*");
        return Files.exists(workspace.root().resolve(".git")) && workspace.succeeds(describe)
                ? Optional.of(workspace.run(describe).strip().substring(1))
                : Optional.empty();
    }

    private static Instant time(Workspace workspace) throws IOException {
        // Git refuses a checkout that another user owns. git archive gives its files the time of the commit.
        if (!Files.exists(workspace.root().resolve(".git"))
                || !workspace.succeeds(List.of("git", "rev-parse", "HEAD"))) {
            return Instant.ofEpochSecond(
                    Files.getLastModifiedTime(workspace.root().resolve("pom.xml"))
                            .to(TimeUnit.SECONDS));
        }
        if (!workspace
                .run(List.of("git", "status", "--porcelain", "--untracked-files=no"))
                .isEmpty()) {
            System.err.println("binnacle: warning: this packages uncommitted changes under the last commit's name");
        }
        return Instant.ofEpochSecond(Long.parseLong(workspace
                .run(List.of("git", "log", "-1", "--no-show-signature", "--format=%ct"))
                .strip()));
    }

    /** A checkout's builds sort by their commits' times, after the last release and before the next. */
    String packageVersion() {
        String moment =
                DateTimeFormatter.ofPattern("yyyyMMddHHmmss", Locale.ROOT).format(time.atOffset(ZoneOffset.UTC));
        String base = version.endsWith("SNAPSHOT")
                ? lastRelease.map(last -> last + "+SNAPSHOT").orElse(version)
                : version;
        return base.replace("SNAPSHOT", "git" + moment + "." + commit).replace('-', '~');
    }

    /** Begins with etcd's version, because kubeadm chooses flags and permits upgrades by the tag. */
    String imageTag() {
        return Release.ETCD + "-binnacle." + version;
    }
}

package io.binnacle.prove.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.objects.FolderStore;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A store in a folder, and the runs of etcdbrctl on it.
 *
 * @param directory holds the store and all temporary files
 * @param acknowledged the objects that writers have reported as saved
 */
record BackupFolder(Path directory, Set<String> acknowledged) {
    /** A JVM that lives for seconds spends more on its optimizing compiler than it gains. */
    static final String SHORT_RUN = "-XX:TieredStopAtLevel=1";

    /** An empty store. */
    BackupFolder(Path directory) {
        this(directory, ConcurrentHashMap.newKeySet());
    }

    Path store() {
        return directory.resolve("store");
    }

    Archive archive() {
        return new Archive(new FolderStore(store()), Archive.Settings.plain());
    }

    /** Flags under which nothing depends on the time of day and nothing is deleted, unless {@code more} says so. */
    List<String> writerFlags(String endpoints, String... more) {
        return flags(Stream.concat(
                        Stream.of(
                                "--endpoints=" + endpoints,
                                "--schedule=@every 24h",
                                "--verification-schedule=@every 24h",
                                "--defragmentation-schedule=@every 24h",
                                "--delta-snapshot-period=1s",
                                "--garbage-collection-period=0",
                                "--extra-snapshot-interval=0",
                                "--backoff-threshold-time=200ms"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    List<String> flags(String... more) {
        return Stream.concat(
                        Stream.of(
                                "--store-folder=" + store(), "--snapstore-temp-directory=" + directory.resolve("temp")),
                        Stream.of(more))
                .toList();
    }

    /** Runs a command in this JVM. */
    ToolRun run(String command, List<String> flags) {
        List<String> line = Stream.concat(Stream.of(command), flags.stream()).toList();
        return new InProcessTool(Etcdbrctl::run).run(line, directory, EmbeddedWriter.PATIENCE);
    }

    /** Runs a command on the store, with these further flags. It must succeed. Returns its output. */
    String require(String command, String... more) {
        return run(command, flags(more)).output();
    }

    /** Stores what has changed since the last time. */
    void backUp(String endpoints) {
        run("snapshot", writerFlags(endpoints, "--once")).output();
    }

    /** Starts a command as a process whose output becomes the {@link #log}. */
    Process start(String command, List<String> flags) throws IOException {
        String launcher = Repository.launcher("etcdbrctl");
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(launcher, command), flags.stream()).toList());
        builder.environment().put("BINNACLE_JAVA_OPTS", SHORT_RUN);
        return builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    String log() {
        return MemberDamage.contents(directory.resolve("log"));
    }

    /** Throws unless the moment's revision is restored to its hash. */
    void requireRestores(RandomHistory.Moment moment) throws IOException {
        requireRestores(moment, "--to-revision=" + moment.revision());
    }

    /** Throws unless a restore to this target yields the moment. */
    void requireRestores(RandomHistory.Moment moment, String target) throws IOException {
        Path data = directory.resolve("trial");
        require("restore", "--data-dir=" + data, "--bump-revision=0", "--mark-compacted=false", target);
        FileHash found = FileHash.of(data, moment.compactRevision());
        Check.that(
                found.equals(new FileHash(moment.revision(), moment.hash())), "%s was restored as %s", moment, found);
        Directories.delete(data);
    }

    /** Throws unless all that was acknowledged is listed, all that is listed is whole, and no verification failed. */
    void requireHonest(int timelines) throws IOException {
        try (Archive archive = archive()) {
            Catalog catalog = archive.catalog();
            Set<String> lost = new TreeSet<>(acknowledged);
            for (Item item : catalog.items()) {
                archive.reader().check(item);
                lost.remove(item.path());
                Fact.Verified verdict = item.name().base() ? catalog.verdict(item) : null;
                // A store that keeps cutting its transfers is rightly found wanting.
                if (verdict == null || verdict.failure().endsWith(item.path() + ": connection reset")) continue;
                Check.that(verdict.passed(), "a verification failed: %s", verdict);
            }
            Check.that(lost.isEmpty(), "acknowledged but not listed: %s", lost);
            List<Fact.Began> origins =
                    catalog.timelines().stream().map(Timeline::origin).toList();
            Check.that(origins.size() == timelines, "expected %s timelines: %s", timelines, origins);
        }
    }
}

package io.binnacle.prove.availability;

import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs etcd's own Go client, through its etcdctl, against all members of a cluster. Whatever happens to the members, a
 * watch must receive every write once and in order, and a lease that is kept alive must not expire. Not thread-safe.
 */
final class GoClients implements AutoCloseable {
    private static final Duration HEARD_MAX = Duration.ofSeconds(60);
    // longer than any one step cuts a member off from its leader, shorter than all steps
    private static final int LEASE_SECONDS = 25;
    private static final Pattern MOD_REVISION = Pattern.compile("\"mod_revision\":(\\d+)");

    private final List<String> etcdctl;
    private final String lease;
    private final String prefix;
    private final Path heard;
    private final Process keepAlive;
    private Process watch;

    /** Watches a prefix from the first revision. The directory receives the tools' output. */
    GoClients(RealEtcd etcd, List<String> addresses, String prefix, Path directory) {
        this.etcdctl = List.of(etcd.ctl(), "--endpoints=" + String.join(",", addresses));
        this.prefix = prefix;
        this.heard = directory.resolve("watch.out");
        this.lease = tool("lease", "grant", Integer.toString(LEASE_SECONDS)).split(" ", -1)[1]; // "lease ID granted"
        this.watch = watchFrom(1);
        this.keepAlive = start(directory.resolve("keep-alive.out"), "lease", "keep-alive", lease);
    }

    private Process watchFrom(long revision) {
        return start(heard, "watch", "--prefix", prefix, "--rev=" + revision, "-w", "json");
    }

    private String tool(String... words) {
        return ToolRun.of(line(words)).output();
    }

    private List<String> line(String... words) {
        return Stream.concat(etcdctl.stream(), Stream.of(words)).toList();
    }

    private Process start(Path out, String... words) {
        try {
            return new ProcessBuilder(line(words))
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(out.toFile()))
                    .start();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot start " + line(words), failed);
        }
    }

    /**
     * An etcdctl watch exits when its member loses the leader, so restart it after the last event, as a script would.
     */
    private boolean heardOf(Collection<Long> written) {
        List<Long> revisions = revisions();
        if (!watch.isAlive()) watch = watchFrom(revisions.isEmpty() ? 1 : revisions.getLast() + 1);
        return new HashSet<>(revisions).containsAll(written);
    }

    /** Waits until the watch has received these revisions. Returns any watch or lease failure, or empty on success. */
    Optional<String> wrong(Collection<Long> written) {
        if (!tool("lease", "timetolive", lease).contains("remaining")) {
            return Optional.of("etcdctl could not keep its lease alive");
        }
        Waiting.until("etcdctl watch has seen all writes", HEARD_MAX, () -> heardOf(written));
        List<Long> revisions = revisions();
        for (int at = 1; at < revisions.size(); at++) {
            if (revisions.get(at) <= revisions.get(at - 1)) {
                return Optional.of(
                        "etcdctl watch saw revision " + revisions.get(at) + " after " + revisions.get(at - 1));
            }
        }
        return Optional.empty();
    }

    private List<Long> revisions() {
        return MOD_REVISION
                .matcher(Texts.read(heard))
                .results()
                .map(each -> Long.valueOf(each.group(1)))
                .toList();
    }

    @Override
    public void close() {
        watch.destroyForcibly();
        keepAlive.destroyForcibly();
    }
}

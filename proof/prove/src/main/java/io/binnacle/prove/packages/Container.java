package io.binnacle.prove.packages;

import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A container, which may be started several times. */
record Container(Podman podman, String id) {

    ToolRun attempt(String... command) {
        return podman.attempt(
                Stream.concat(Stream.of("exec", id), Stream.of(command)).toList());
    }

    String exec(String... command) {
        return attempt(command).output();
    }

    String sh(String script) {
        return exec("bash", "-euo", "pipefail", "-c", script);
    }

    void await(String script) {
        Waiting.patiently(script, () -> attempt("sh", "-c", script).exit() == 0);
    }

    /** Runs the container's command to its successful end. */
    void runToEnd() {
        podman.run("start", id);
        String exit = podman.run("wait", id);
        String log = log();
        podman.run("rm", id); // or it would keep a container whose network it shares from being removed
        Claim.that(exit.equals("0"), "a container has failed:\n" + log);
    }

    /** Starts a container whose command is a member, and waits until it serves. */
    void startMember() {
        long before = timesReady();
        podman.run("start", id);
        awaitMember(before);
    }

    void awaitMember(long earlierStarts) {
        Waiting.patiently("the member", () -> timesReady() > earlierStarts || !isRunning());
        Claim.that(isRunning(), "the member has ended:\n" + log());
    }

    void stopMember() {
        podman.run("stop", id);
        String exit = state("ExitCode");
        Claim.that(List.of("0", "143").contains(exit), "SIGTERM ended the member with " + exit + ":\n" + log());
    }

    /** Puts a key, restarts the member, and gets the key. The value tries the launcher's quoting and locale. */
    void putRestartGet(String what, long startedNanos, Runnable restart) {
        String value = "@é * $x";
        exec("etcdctl", "put", "greeting", value);
        System.out.printf(Locale.ROOT, "%s: first put after %.1f s%n", what, (System.nanoTime() - startedNanos) / 1e9);
        restart.run();
        Claim.equal(what + ": the value", exec("etcdctl", "get", "greeting", "--print-value-only"), value);
        Claim.contains(what + ": the status", exec("binnacle", "status"), "The cluster is healthy", "Binnacle");
    }

    /** Starts the member, has it do its main job, and leaves it running. */
    void doMainJob(String what, long startedNanos) {
        startMember();
        putRestartGet(what, startedNanos, () -> {
            stopMember();
            startMember();
        });
    }

    /** A file in {@code /proc} about the container's first process. */
    String proc(String file) throws IOException {
        return Files.readString(Path.of("/proc", state("Pid"), file));
    }

    boolean isRunning() {
        return state("Running").equals("true");
    }

    String state(String field) {
        return podman.run("inspect", "--format={{.State." + field + "}}", id);
    }

    private long timesReady() {
        return log().lines()
                .filter(line -> line.contains("ready to serve client requests"))
                .count();
    }

    String log() {
        ToolRun logs = podman.attempt(List.of("logs", id));
        return logs.output() + logs.stderr();
    }
}

package io.binnacle.prove.packages;

import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An ordinary user beside a running member that holds the key {@code greeting}. What it starts ends with the container.
 */
record Operator(Container member) {
    static final String USER = "--user=4321";
    private static final Pattern URL = Pattern.compile("http://\\S+#token=\\S+");

    String exec(String line) {
        return member.podman().attempt(words(line)).output();
    }

    private List<String> words(String line) {
        return Stream.concat(Stream.of("exec", USER, member.id()), Stream.of(line.split(" ", -1)))
                .toList();
    }

    /** Backs up into the folder, overwrites the key, restores, and reads the former value from a second member. */
    void backUpAndRestore(String folder, Consumer<String> etcdbrctl) throws IOException {
        String store = " --store-folder=" + folder + "/store";
        String data = " --data-dir=" + folder + "/restored";
        exec("etcdctl put greeting kept");
        etcdbrctl.accept("snapshot --once --compress-snapshots --compression-policy=zstd" + store);
        exec("etcdctl put greeting overwritten");
        etcdbrctl.accept("restore" + store + data);
        String url = "http://127.0.0.1:3379";
        start(
                "etcd" + data + " --listen-peer-urls=http://127.0.0.1:3380 --listen-client-urls=" + url
                        + " --advertise-client-urls=" + url,
                Pattern.compile("ready to serve client requests"));
        Claim.equal("the restored value", exec("binnacle get greeting --endpoints=" + url), "kept");
        openConsole("binnacle console" + store, "The member is healthy");
    }

    void openConsole(String line, String shown) throws IOException {
        browse(start(line, URL), shown);
    }

    /** Opens the console that is the command of another container in the member's network. */
    void openConsole(Container console) throws IOException {
        member.podman().run("start", console.id());
        browse(await(console::log, console::isRunning, URL), "The member is healthy");
        member.podman().run("rm", "--force", console.id());
    }

    private String start(String line, Pattern ready) throws IOException {
        Path log = Files.createTempFile(member.podman().store(), "", ".log");
        Process process = new ProcessBuilder(member.podman().line(words(line)))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return await(() -> Shell.run("cat \"$1\"", log), process::isAlive, ready);
    }

    private static String await(Supplier<String> log, BooleanSupplier alive, Pattern ready) {
        Waiting.patiently(
                ready.pattern(),
                () -> !alive.getAsBoolean() || ready.matcher(log.get()).find());
        Matcher found = ready.matcher(log.get());
        Claim.that(found.find(), "the program has ended:\n" + log.get());
        return found.group();
    }

    /** This machine's Chromium joins the container's network. It runs as root, and so without its sandbox. */
    private void browse(String url, String shown) throws IOException {
        String page = Shell.run(
                """
                timeout 300 nsenter --net --target "$1" chromium --headless --no-sandbox --disable-gpu --no-first-run \\
                  --disable-background-networking --user-data-dir="$2" --virtual-time-budget=10000 --dump-dom "$3"
                """,
                member.state("Pid"),
                Files.createTempDirectory(member.podman().store(), ""),
                url);
        Claim.contains("the console's page", page, shown);
    }
}

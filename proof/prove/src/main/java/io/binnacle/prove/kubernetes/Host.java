package io.binnacle.prove.kubernetes;

import io.binnacle.base.Check;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A machine made of namespaces, with its own address, processes, systemd, /etc, /usr and /var. */
final class Host {
    /** The one change to the manual's commands: kubeadm skips its checks of what these hosts lack. */
    private static final String PRELUDE = """
        kubeadm() {
          lacking=SystemVerification,KubeletVersion,CRI,ContainerRuntimeVersion,ImagePull
          case "$1 $2" in
            'init --'* | 'join '*) set -- "$@" --ignore-preflight-errors=$lacking ;;
          esac
          command kubeadm "$@"
        }
        cd "$HOME"
        """;

    private static final Duration COMMANDS_MAX = Duration.ofMinutes(15);

    private final Site site;
    private final int number;
    private final String name;
    private final Path directory;
    private final Process unshare;
    private final ProcessHandle init;

    /** Boots the host, with its files in the empty directory and its processes in the control group. */
    Host(Site site, int number, String name, Path directory, Path group) throws IOException {
        this.site = site;
        this.number = number;
        this.name = name;
        this.directory = directory;
        ServerCommand boot = new ServerCommand(
                        name,
                        "",
                        List.of(
                                "sh",
                                "-c",
                                Texts.resource(Host.class, "boot.sh"),
                                "boot.sh",
                                directory.toString(),
                                name))
                .under("unshare", "--mount", "--uts", "--ipc", "--cgroup", "--pid", "--kill-child", "--mount-proc");
        List<String> command = site.network()
                .inside(number, boot)
                .under("sh", "-c", "echo 0 >\"$0/cgroup.procs\" && exec \"$@\"", group.toString())
                .command();
        Path log = directory.resolve("boot.log");
        unshare = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Waiting.patiently("systemd on " + name, () -> {
            Check.that(unshare.isAlive(), name + " did not boot: " + Texts.read(log));
            return unshare.children().anyMatch(child -> Files.exists(file(child, "/run/systemd/private")));
        });
        init = unshare.children().findFirst().orElseThrow();
    }

    int number() {
        return number;
    }

    String name() {
        return name;
    }

    String address() {
        return site.network().host(number);
    }

    /** Where the proof finds an absolute path of this host. */
    Path file(String path) {
        return file(init, path);
    }

    private static Path file(ProcessHandle process, String path) {
        return Path.of("/proc/" + process.pid() + "/root" + path);
    }

    String read(String path) {
        return Texts.read(file(path));
    }

    /** Runs a block of the manual with these {@code NAME=VALUE} variables, and returns its output. */
    String follow(String block, String... variables) {
        return run(Site.MANUAL.commands(block), variables);
    }

    /** Runs shell commands in the site's home directory. All must succeed. */
    String run(String commands, String... variables) {
        List<String> words = new ArrayList<>(List.of("nsenter", "--target", Long.toString(init.pid())));
        words.addAll(List.of("--mount", "--uts", "--ipc", "--net", "--pid", "env", "-i", "LANG=C.UTF-8"));
        words.addAll(List.of("HOME=" + site.home(), "PATH=" + site.programs().path(), "ADDRESS=" + address()));
        words.add("KUBECONFIG=" + ControlPlane.ADMIN);
        words.add("BINNACLE_AOT=off"); // or each installation trains its caches
        words.addAll(List.of(variables));
        words.addAll(List.of("bash", "-euo", "pipefail", "-c", PRELUDE + commands));
        ToolRun run = ToolRun.of(words, "", Map.of(), COMMANDS_MAX);
        String transcript = name + "# " + commands.strip() + "\n" + run.stdout() + run.stderr();
        Texts.write(directory.resolve("commands/" + Instant.now()), transcript);
        Check.that(run.exit() == 0, "exit code " + run.exit() + " from " + transcript);
        return run.stdout();
    }

    /** Defines a service without starting it. */
    void define(String service, List<String> command) {
        String line = command.stream().collect(Collectors.joining("\" \"", "\"", "\""));
        Texts.write(
                file("/etc/systemd/system/" + service + ".service"),
                "[Service]\nEnvironment=\"PATH=" + site.programs().path() + "\"\nExecStart=" + line + "\n");
    }

    /** Ends all processes at once. */
    void kill() {
        init.destroyForcibly();
        Waiting.patiently("the end of " + name, () -> !unshare.isAlive());
    }
}

package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Loop;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs one scenario in a second JVM, the first process of new namespaces. Nothing in there has a route out, and every
 * process and mount ends with it.
 */
public final class KubernetesProof {
    /** The number of scenarios. Seed 1 is the first. */
    public static final int SCENARIOS = Scenario.values().length;

    private static final Duration SCENARIO_MAX = Duration.ofHours(1);

    private enum Scenario {
        STACKED,
        MOVE,
        EXTERNAL,
        FIGURES,
        PROGRESS,
        STANDBY
    }

    private KubernetesProof() {}

    /** Returns a description of the failure, or empty on success. A failure leaves the hosts' files behind. */
    public static Optional<String> run(ServerCommand server, long seed) throws IOException {
        try {
            System.out.println("images: " + Programs.find().images());
        } catch (NoSuchFileException missing) {
            return Optional.of(missing.getFile());
        }
        Optional<Path> ownGroup = controlGroup().filter(Files::isWritable);
        if (ownGroup.isEmpty() || !Files.isExecutable(Path.of("/usr/lib/systemd/systemd"))) {
            return Optional.of("this proof needs root, a writable cgroup2 file system and systemd's programs");
        }
        Scenario scenario = Scenario.values()[Math.floorMod(seed - 1, SCENARIOS)];
        Store store = server.isEtcd() ? Store.ETCD : Store.BINNACLE;
        Path directory = Files.createTempDirectory("prove-kubernetes");
        Path group = Files.createDirectory(ownGroup.orElseThrow().resolve(directory.getFileName()));
        List<String> command = new ArrayList<>(List.of("unshare", "--net", "--pid", "--kill-child", "--mount-proc"));
        command.addAll(List.of("sh", "-c", "mount -t tmpfs tmpfs /run && ip link set lo up && exec \"$@\"", "sh"));
        command.addAll(
                Programs.java(Inside.class, scenario.name(), store.name(), directory.toString(), group.toString()));
        if (!succeeds(command, group)) {
            System.out.println("the hosts' logs are in " + directory);
            return Optional.of(scenario + " failed");
        }
        Directories.delete(directory);
        return Optional.empty();
    }

    private static boolean succeeds(List<String> command, Path group) throws IOException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        Runnable end = () -> {
            process.children().forEach(ProcessHandle::destroyForcibly);
            Waiting.patiently("the end of all hosts", () -> !process.isAlive());
            ToolRun.of("find", group.toString(), "-type", "d", "-delete");
        };
        Runtime.getRuntime().addShutdownHook(new Thread(end));
        Waiting.until("the scenario", SCENARIO_MAX, Duration.ofSeconds(1), () -> !process.isAlive());
        return process.exitValue() == 0;
    }

    /** This process's control group. Each host's systemd gets one below it. */
    private static Optional<Path> controlGroup() {
        Optional<String> mount = ToolRun.of("findmnt", "-nlt", "cgroup2", "-o", "TARGET")
                .stdout()
                .lines()
                .findFirst();
        Matcher own = Pattern.compile("(?m)^0::(.*)").matcher(Texts.read(Path.of("/proc/self/cgroup")));
        return own.find() ? mount.map(root -> Path.of(root, own.group(1))) : Optional.empty();
    }

    /** The second JVM. */
    static final class Inside {
        private Inside() {}

        static void main(String[] args) throws IOException, StartFailure {
            Thread.setDefaultUncaughtExceptionHandler(Loop::fail);
            Site site = new Site(Programs.find(), Path.of(args[2]), Path.of(args[3]));
            Store store = Store.valueOf(args[1]);
            System.out.println(args[0] + " under Kubernetes " + site.programs().version());
            switch (Scenario.valueOf(args[0])) {
                case STACKED -> new StackedScenario(site, store).run();
                case MOVE -> MoveScenario.run(site);
                case EXTERNAL -> new ExternalScenario(site, store).run();
                case FIGURES -> FiguresScenario.run(site);
                case PROGRESS -> ProgressScenario.run(site);
                case STANDBY -> new StandbyScenario(site).run();
            }
            System.out.println(
                    "load average: " + Texts.read(Path.of("/proc/loadavg")).split(" ", -1)[1]);
        }
    }
}

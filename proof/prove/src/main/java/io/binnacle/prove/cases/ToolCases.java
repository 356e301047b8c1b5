package io.binnacle.prove.cases;

import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.EmbeddedServer;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.RunningServer.Launcher;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Tool;
import io.binnacle.server.boot.EmbeddedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records or replays all runs with one set of tools against one kind of server, several in parallel, and counts the
 * results by directory.
 */
public final class ToolCases {
    public static final String RECORDED = "conformance/ctl-outputs";

    /** Most cases spend most of their time waiting. */
    private static final int SIDE_BY_SIDE = Integer.getInteger("cases.parallel", 4);

    private final Map<String, Tool> inside;
    private final Map<String, Tool> outside;
    private final Launcher servers;
    private final Launcher processes;
    private final Path outputs;
    private final Path own;

    private ToolCases(
            Map<String, Tool> inside, Map<String, Tool> outside, Launcher servers, Launcher processes, Path outputs) {
        this.inside = inside;
        this.outside = outside;
        this.servers = servers;
        this.processes = processes;
        this.outputs = outputs;
        this.own = Repository.root().resolve("proof/prove/cases");
    }

    /** Uses real etcd's tools, for case setup as well. */
    public static ToolCases real(RealEtcd etcd, ServerCommand server, Path outputs) {
        Map<String, Tool> tools = Map.of(
                "etcdctl",
                new ProcessTool(List.of(etcd.ctl())),
                "etcdutl",
                new ProcessTool(List.of(etcd.utl())),
                "etcd",
                new ProcessTool(etcd.server().command()));
        Launcher servers = processes(server);
        return new ToolCases(tools, tools, servers, servers, outputs);
    }

    /** Runs this project's tools against server processes. */
    public static ToolCases ours(ServerCommand server, Path outputs) {
        Launcher servers = processes(server);
        return ours(
                servers, servers, OurServer.find().map(ServerCommand::command).orElse(List.of("false")), outputs);
    }

    /**
     * Runs this project's tools against members inside this JVM, or against {@code server} processes when a case needs
     * them.
     */
    public static ToolCases oursInside(ServerCommand server, Path outputs) {
        return ours(EmbeddedServer::launch, processes(server), server.command(), outputs);
    }

    /** Tools run inside this JVM if the case allows it, otherwise as processes with this JVM's class path. */
    private static ToolCases ours(Launcher servers, Launcher processes, List<String> server, Path outputs) {
        Map<String, Tool> inside = new HashMap<>(
                Map.of("etcdctl", new InProcessTool(Etcdctl::run), "etcdutl", new InProcessTool(Etcdutl::run)));
        Map<String, Tool> outside =
                new HashMap<>(Map.of("etcdctl", process(Etcdctl.class), "etcdutl", process(Etcdutl.class)));
        inside.put("etcd", new ProcessTool(server));
        outside.put("etcd", new ProcessTool(server));
        return new ToolCases(inside, outside, servers, processes, outputs);
    }

    private static Launcher processes(ServerCommand server) {
        return setup -> ServerProcess.launch(server, setup);
    }

    private static ProcessTool process(Class<?> main) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessTool(List.of(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xshare:auto",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath(),
                main.getName()));
    }

    /** This JVM's class path minus the logging libraries, which the tools do not ship with. */
    private static String classPath() {
        return String.join(
                ":",
                Arrays.stream(System.getProperty("java.class.path").split(":"))
                        .filter(entry -> !entry.contains("logback") && !entry.contains("slf4j"))
                        .toList());
    }

    /**
     * Whether the tool must run as a process because it receives signals or interactive input, or would outlive the
     * case.
     */
    private static boolean needsProcess(ToolCase it) {
        String command = it.folder().substring(it.folder().indexOf('/') + 1);
        return it.steps().stream().anyMatch(s -> s.startsWith("signal") || s.startsWith("stdin") || s.equals("eof"))
                || (List.of("lock", "elect", "watch", "make-mirror", "check").contains(command) && it.needsServer());
    }

    private CaseRunner runner(ToolCase it) {
        boolean apart = needsProcess(it);
        // runs in the background until killed
        boolean mirrors = it.before().stream().anyMatch(a -> a.startsWith("mirror"));
        boolean killed = it.before().contains("kill") || it.steps().contains("run kill");
        return new CaseRunner(
                killed ? processes : servers, outputs, apart ? outside : inside, mirrors ? outside : inside);
    }

    /** The cases that {@link #run} chooses from. */
    public List<ToolCase> all() {
        List<ToolCase> cases = new ArrayList<>(ToolCase.all(outputs, outputs, inside.keySet()));
        cases.addAll(ToolCase.all(outputs, own, inside.keySet()));
        return cases;
    }

    /**
     * The difference found in a case, if any. A case that deviates from the recording may instead match our own case of
     * the same name.
     */
    private @Nullable String difference(ToolCase it, Map<String, ToolCase> otherwise, Set<String> documented) {
        String difference = runner(it).run(it);
        ToolCase ours = otherwise.get(it.name());
        if (difference == null || ours == null) return difference;
        String second = runner(ours).run(ours);
        if (second == null) documented.add(it.name());
        return second;
    }

    /**
     * Runs the selected cases.
     *
     * @return the differences, by case
     */
    public Map<String, String> run(Predicate<ToolCase> wanted, Consumer<String> progress) {
        EmbeddedMember.log("error");
        long began = System.nanoTime();
        Map<String, String> differences = new ConcurrentHashMap<>();
        Set<String> documented = ConcurrentHashMap.newKeySet();
        Map<String, int[]> counts = new TreeMap<>();
        List<ToolCase> cases = all().stream().filter(wanted).toList();
        Map<String, ToolCase> otherwise = ToolCase.all(outputs, own.resolve("differences"), inside.keySet()).stream()
                .collect(Collectors.toMap(ToolCase::name, it -> it));
        // Longest first, so that they do not hold up the end of the run.
        List<ToolCase> ordered = cases.stream()
                .sorted(Comparator.comparingInt(it -> -it.timeoutSeconds()))
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE)) {
            for (ToolCase it : ordered) {
                threads.execute(() -> {
                    @Nullable String difference = difference(it, otherwise, documented);
                    if (difference != null) {
                        differences.put(it.name(), difference);
                        progress.accept("differs: " + it.name() + "\n" + difference);
                    }
                });
            }
        }
        for (ToolCase it : cases) {
            int[] count = counts.computeIfAbsent(it.folder(), _ -> new int[2]);
            count[0] += differences.containsKey(it.name()) ? 0 : 1;
            count[1]++;
        }
        counts.forEach((folder, count) -> progress.accept(folder + ": " + count[0] + " of " + count[1]));
        progress.accept("all: " + (cases.size() - differences.size() - documented.size()) + " of " + cases.size()
                + " equal, " + documented.size() + " as docs/compat.md says " + documented + ", " + differences.size()
                + " differ; " + (System.nanoTime() - began) / 1_000_000_000 + " s");
        return differences;
    }

    /** Runs the command lines below {@code inputs}, and writes each case with its answer among the outputs. */
    public void record(Path inputs) throws IOException, StartFailure, InterruptedException, ExecutionException {
        Files.createDirectories(outputs.resolve("_files"));
        Directories.copy(inputs.resolve("_setups"), outputs.resolve("_setups"));
        // This one keeps the files that others copy.
        ToolCase sample = ToolCase.of(outputs, "etcdutl/sample", Files.readAllLines(inputs.resolve("sample.txt")));
        runner(sample).record(sample);
        Map<String, List<String>> cases = new TreeMap<>();
        try (Stream<Path> files = Files.walk(inputs)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".cases")).toList()) {
                cases.putAll(
                        CaseInputs.read(file, inputs.relativize(file).toString().replace(".cases", "")));
            }
        }
        List<Callable<Path>> runs = new ArrayList<>();
        cases.forEach((name, lines) -> runs.add(() -> record(name, lines)));
        try (ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE)) {
            for (Future<Path> run : threads.invokeAll(runs)) run.get();
        }
    }

    private Path record(String name, List<String> lines) throws IOException {
        ToolCase it = ToolCase.of(outputs, name, lines);
        Path file = Files.createDirectories(outputs.resolve(it.folder()))
                .resolve(name.substring(it.folder().length() + 1) + ".txt");
        try {
            return Files.writeString(
                    file,
                    String.join("\n", lines).replaceFirst("\nstdout .*", "") + "\n"
                            + runner(it).record(it));
        } catch (StartFailure | IllegalStateException failure) {
            throw new IOException(name + " could not be recorded", failure);
        }
    }

    /** Usage: {@code ToolCases real|ours real|ours|inside [REGEX]}, selecting the tools, server and cases. */
    public static void main(String[] arguments) {
        RealEtcd etcd = RealEtcd.v37().orElseThrow();
        Path outputs = Repository.recorded(RECORDED);
        ServerCommand server =
                arguments[1].equals("real") ? etcd.server() : OurServer.find().orElseThrow();
        ToolCases all = arguments[0].equals("real")
                ? real(etcd, server, outputs)
                : arguments[1].equals("inside") ? oursInside(server, outputs) : ours(server, outputs);
        Pattern pattern = Pattern.compile(arguments.length > 2 ? arguments[2] : "");
        Map<String, String> differences =
                all.run(it -> pattern.matcher(it.name()).find(), System.out::println);
        System.exit(differences.isEmpty() ? 0 : 1);
    }
}

package io.binnacle.prove.ctl;

import static java.util.stream.Collectors.joining;

import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a list of real {@code etcdctl} commands against a fresh member and returns every output, masking values that may
 * differ between two correct servers: times, ports, sizes, log positions and generated lease ids. Not thread-safe.
 *
 * <p>Each script line is a command. {@code |} separates it from its standard input, in which {@code ;} stands for a
 * newline. {@code $1} is the first lease id granted, and {@code {dir}} is a directory private to the run.
 */
public final class CtlScenario {
    private static final int WATCH_SECONDS = 2;
    private static final Pattern GRANTED = Pattern.compile("lease ([0-9a-f]+) granted|\"ID\":([0-9]+),\"TTL\"");

    /** The replacements applied to outputs, in order. */
    private static final Map<Pattern, String> MASKS = masks();

    private final RealEtcd tools;
    private final ServerCommand server;
    private final @Nullable ServerCommand proxy;
    private final Path directory;
    private final List<String> leases = new ArrayList<>();

    /** A given {@code proxy} runs its {@code grpc-proxy} between tool and server. The directory must be empty. */
    public CtlScenario(RealEtcd tools, ServerCommand server, @Nullable ServerCommand proxy, Path directory) {
        this.tools = tools;
        this.server = server;
        this.proxy = proxy;
        this.directory = directory;
    }

    private static Map<Pattern, String> masks() {
        Map<Pattern, String> masks = new LinkedHashMap<>();
        masks.put(Pattern.compile("127\\.0\\.0\\.1:\\d+"), "ENDPOINT");
        masks.put(Pattern.compile("\"ts\":\"[^\"]*\""), "\"ts\":\"T\"");
        masks.put(Pattern.compile("(\"caller\":\"[^\"]*):\\d+\""), "$1\"");
        masks.put(Pattern.compile("(took|took = |took:) ?[0-9.]+(ms|s|µs)\\.?"), "took TIME");
        masks.put(Pattern.compile("\"took\":\"[^\"]*\""), "\"took\":\"T\"");
        masks.put(
                Pattern.compile("\"(dbSize|dbSizeInUse|raftIndex|raftAppliedIndex|totalSize|hash|size)\":\"?[0-9.]+("
                        + " [kMG]?B)?\"?"),
                "\"$1\":N");
        masks.put(Pattern.compile("\"(DBSize|DBSizeInUse|RaftIndex|RaftAppliedIndex)\" : \\d+"), "\"$1\" : N");
        masks.put(Pattern.compile("(\"TTL\" : \\d+)\\d"), "$1_"); // a few seconds may have gone by
        masks.put(Pattern.compile("0x[0-9a-f]{6,}|%!.*"), "ADDRESS");
        return masks;
    }

    /** A script that is bundled with this class. */
    public static List<String> script(String name) {
        return Texts.resource(CtlScenario.class, name).lines().toList();
    }

    /** Runs a script and returns each command's output, keyed by its number and line. */
    public Map<String, String> run(List<String> script) throws StartFailure {
        Map<String, String> outputs = new TreeMap<>();
        try (Node node = Node.serving(server, directory.resolve("data"))) {
            String member = node.address();
            if (proxy == null) {
                run(script, member, outputs);
            } else {
                try (ProxyProcess between = ProxyProcess.start(proxy, member)) {
                    run(script, between.address(), outputs);
                }
            }
        }
        return outputs;
    }

    private void run(List<String> script, String endpoint, Map<String, String> outputs) {
        int number = 0;
        for (String line : script) {
            if (!line.isBlank() && !line.startsWith("#")) {
                outputs.put(String.format(Locale.ROOT, "%03d %s", ++number, line), one(line, endpoint));
            }
        }
    }

    private String one(String line, String endpoint) {
        int bar = line.indexOf(" | ");
        String input = bar < 0 ? "" : line.substring(bar + 3).replace(';', '\n');
        List<String> command = new ArrayList<>();
        String text = filled(bar < 0 ? line : line.substring(0, bar));
        boolean offline = text.startsWith("utl ");
        if (text.startsWith("watch ")) {
            command.addAll(List.of("timeout", Integer.toString(WATCH_SECONDS))); // a watch runs until it is killed
        }
        command.add(offline ? tools.utl() : tools.ctl());
        if (!offline) command.add("--endpoints=" + endpoint);
        for (String word : (offline ? text.substring(4) : text).split(" ", -1)) {
            command.add(word.replace("\\s", " ").replace("\\e", ""));
        }
        ToolRun run = ToolRun.of(command, input, Map.of());
        Matcher granted = GRANTED.matcher(run.stdout());
        if (text.startsWith("lease grant") && granted.find()) {
            String decimal = granted.group(2);
            leases.add(decimal == null ? granted.group(1) : Long.toHexString(Long.parseLong(decimal)));
        }
        // etcd lists a lease's keys in arbitrary order.
        String stdout = text.startsWith("lease timetolive")
                ? run.stdout().lines().sorted().collect(joining("\n"))
                : run.stdout();
        return masked(
                "exit " + run.exit() + "\n" + stdout + (run.stderr().isEmpty() ? "" : "--- stderr\n" + run.stderr()));
    }

    private String filled(String line) {
        String text = line.replace("{dir}", directory.toString());
        for (int i = 0; i < leases.size(); i++) text = text.replace("$" + (i + 1), leases.get(i));
        return text;
    }

    private String masked(String output) {
        String text = output.replace(directory.toString(), "DIR");
        for (int i = 0; i < leases.size(); i++) {
            text = text.replace(leases.get(i), "LEASE" + (i + 1))
                    .replace(Long.toString(Long.parseLong(leases.get(i), 16)), "LEASE" + (i + 1));
        }
        for (Map.Entry<Pattern, String> mask : MASKS.entrySet()) {
            text = mask.getKey().matcher(text).replaceAll(mask.getValue());
        }
        return text;
    }
}

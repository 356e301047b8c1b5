package io.binnacle.releases;

import io.binnacle.console.Main;
import io.binnacle.etcd.flags.EtcdFlags;
import io.binnacle.etcd.flags.OwnFlags;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The programs still have every command and flag of a release. */
class CommandsIT {
    private static final Pattern FLAG_IN_HELP = Pattern.compile("(?m)^ +(?:-\\w, )?(--[\\w-]+)");

    private final Set<String> today = new TreeSet<>();

    @Test
    void everyCommandAndFlagOfAReleaseIsStillThere() throws IOException {
        EtcdFlags.all().keySet().forEach(flag -> today.add("etcd --" + flag));
        OwnFlags.MEMBER.forEach(setting -> today.add("etcd --" + setting.name()));
        OwnFlags.LAUNCHER.forEach(variable -> today.add("etcd $" + variable.name()));
        listProxy("gateway");
        listProxy("grpc-proxy");
        list(new InProcessTool(Etcdctl::run), "etcdctl", List.of(), List.of());
        list(new InProcessTool(Etcdutl::run), "etcdutl", List.of(), List.of());
        list(new InProcessTool(Etcdbrctl::run), "etcdbrctl", List.of(), List.of());
        list(new InProcessTool(Main::run), "binnacle", List.of(), List.of());

        Releases.assertKept("commands.txt", today);
    }

    private void listProxy(String name) {
        List<String> line = new ArrayList<>(OurServer.find().orElseThrow().command());
        line.addAll(List.of(name, "start", "--help"));
        String help = ToolRun.of(line).output();
        FLAG_IN_HELP.matcher(help).results().forEach(flag -> today.add("etcd " + name + " start " + flag.group(1)));
    }

    /**
     * Lists a command and those below it, as a shell's completion sees them. A flag that the program itself has is
     * listed there alone.
     */
    private void list(InProcessTool tool, String program, List<String> path, List<String> global) {
        String command = String.join(" ", program, String.join(" ", path)).strip();
        List<String> flags = complete(tool, path, "-");
        today.add(command);
        flags.stream().filter(flag -> !global.contains(flag)).forEach(flag -> today.add(command + " " + flag));
        if (path.contains("help") || path.contains("completion")) return; // they complete their arguments
        for (String word : complete(tool, path, "")) {
            if (word.startsWith("-")) continue; // a required flag
            List<String> below = new ArrayList<>(path);
            below.add(word);
            list(tool, program, below, path.isEmpty() ? flags : global);
        }
    }

    private static List<String> complete(InProcessTool tool, List<String> path, String typed) {
        List<String> line = new ArrayList<>(List.of("__complete"));
        line.addAll(path);
        line.add(typed);
        return tool.run(line, Path.of("target"), Duration.ofMinutes(1))
                .output()
                .lines()
                .filter(offer -> !offer.startsWith(":"))
                .map(offer -> offer.split("\t", -1)[0])
                .toList();
    }
}

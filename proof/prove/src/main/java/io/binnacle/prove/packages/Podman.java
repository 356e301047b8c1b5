package io.binnacle.prove.packages;

import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** podman with a store of its own. Its containers have no network but their loopback, and end when it is closed. */
record Podman(Path store) implements AutoCloseable {
    /** For any step, however busy the machine. */
    static final Duration STEP_MAX = Duration.ofMinutes(30);

    /** Of every container. podman's default limits are above what some hosts grant. */
    static final List<String> OPTIONS = List.of(
            "--pull=never",
            "--log-driver=k8s-file",
            "--stop-timeout=120",
            "--ulimit=nofile=4096",
            "--ulimit=nproc=4096");

    ToolRun attempt(List<String> words) {
        return ToolRun.of(line(words), "", Map.of(), STEP_MAX);
    }

    List<String> line(List<String> words) {
        List<String> line = new ArrayList<>(
                List.of("podman", "--storage-driver=vfs", "--cgroup-manager=cgroupfs", "--events-backend=none"));
        for (String part : List.of("root", "runroot", "tmpdir", "network-config-dir")) {
            line.add("--" + part + "=" + store.resolve(part));
        }
        line.addAll(words);
        return line;
    }

    String run(String... words) {
        return attempt(List.of(words)).output().strip();
    }

    /** Takes options, an image or a root directory, and a command. */
    Container create(String... words) {
        List<String> line = new ArrayList<>(OPTIONS);
        line.addFirst("create");
        if (!words[0].startsWith("--network=container:")) line.add("--network=none");
        line.addAll(List.of(words));
        return new Container(this, attempt(line).output().strip());
    }

    /** Starts systemd in a root directory. The units' sandboxes and priorities need the two capabilities. */
    Container boot(Path root, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--systemd=always", "--cap-add=SYS_ADMIN,SYS_NICE", "--rootfs", root.toString()));
        words.addAll(List.of("/lib/systemd/systemd", "--unit=basic.target"));
        Container system = create(words.toArray(String[]::new));
        run("start", system.id());
        system.await("systemctl is-active basic.target");
        return system;
    }

    /** Returns the name under which the archive's image was loaded. */
    String load(Path archive) {
        String said = run("load", "--quiet", "--input", archive.toString());
        return said.substring(said.lastIndexOf(' ') + 1);
    }

    @Override
    public void close() {
        // With --all, a container is left behind if others share its network.
        run("ps", "--all", "--quiet")
                .lines()
                .forEach(id -> run("rm", "--depend", "--ignore", "--force", "--time=0", id));
    }
}

package io.binnacle.prove.packages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Skip;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the image's recipe without a container engine: its default command or a given one, in its working directory,
 * with its environment variables, a private network, and private {@code /var/lib} and {@code /usr/local/bin}
 * directories. Uses this repository's programs.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 15,
        paths = {"packages/oci/", "packages/packager/", "packages/runtime/"})
final class ImageIT {
    /** Starts the given command, waits until it serves, writes a key, stops it, and prints the location of its data. */
    private static final String CONTAINER = """
        set -eu
        ip link set lo up
        mount -t tmpfs tmpfs /var/lib
        mount -t tmpfs tmpfs /usr/local/bin
        eval "$STEP"
        mkdir -p "${FOLDER:=/}"
        cd "$FOLDER"
        exec 3< <(exec "$@" 2>&1)
        member=$!
        line=
        until [[ $line == *'ready to serve client requests'* ]]; do
          said=$line
          IFS= read -r line <&3 || { echo "it has ended: $said"; exit 1; }
        done
        etcdctl --endpoints="http://127.0.0.1:$PORT" put a b
        kill "$member"
        cat <&3 >/dev/null
        find /var/lib -name member
        """;

    private final List<String> recipe;

    ImageIT() throws Exception {
        String text = Files.readString(Repository.root().resolve("packages/oci/Containerfile"));
        recipe = text.replaceAll("\\\\\n *", "")
                .replace("${PATH}", System.getenv("PATH"))
                .lines()
                .toList();
    }

    @Test
    void withoutACommandItServesOnItsVolume() throws Exception {
        assertThat(run(command(), 2379, Map.of())).isEqualTo("OK\n/var/lib/etcd/member\n");
    }

    @Test
    void variablesCountWithoutACommand() throws Exception {
        Map<String, String> given = Map.of(
                "ETCD_LISTEN_CLIENT_URLS",
                "http://0.0.0.0:4001",
                "ETCD_DATA_DIR",
                "/var/lib/other",
                "ETCD_NAME",
                "s1",
                "ETCD_INITIAL_CLUSTER",
                "s1=http://localhost:2380");
        assertThat(run(command(), 4001, given)).isEqualTo("OK\n/var/lib/other/member\n");
    }

    /**
     * Uses the flags from kubeadm and from the examples for etcd's own image. Each has an environment variable that
     * must not be set alongside it.
     */
    @Test
    void aGivenCommandStandsAlone() throws Exception {
        List<String> kubeadm = List.of(
                "etcd",
                "--advertise-client-urls=http://127.0.0.1:2379",
                "--data-dir=/var/lib/etcd",
                "--feature-gates=InitialCorruptCheck=true",
                "--initial-advertise-peer-urls=http://127.0.0.1:2380",
                "--initial-cluster=node-1=http://127.0.0.1:2380",
                "--listen-client-urls=http://127.0.0.1:2379",
                "--listen-metrics-urls=http://127.0.0.1:2381",
                "--listen-peer-urls=http://127.0.0.1:2380",
                "--name=node-1",
                "--snapshot-count=10000",
                "--watch-progress-notify-interval=5s");
        assertThat(run(kubeadm, 2379, Map.of())).isEqualTo("OK\n/var/lib/etcd/member\n");
        List<String> example = List.of(
                "/usr/local/bin/etcd",
                "--name",
                "s1",
                "--listen-client-urls",
                "http://0.0.0.0:2379",
                "--advertise-client-urls",
                "http://0.0.0.0:2379");
        assertThat(run(example, 2379, Map.of())).isEqualTo("OK\n/var/lib/etcd/member\n");
    }

    private List<String> command() throws Exception {
        return JsonMapper.builder().build().readValue(last("CMD"), new TypeReference<List<String>>() {});
    }

    /** The argument of the last line with this instruction; empty if there is no such line. */
    private String last(String instruction) {
        String start = instruction + " ";
        return recipe.stream()
                .filter(line -> line.startsWith(start))
                .reduce("", (_, line) -> line.substring(start.length()));
    }

    private String run(List<String> command, int port, Map<String, String> given) {
        Needs.ourServer();
        if (ToolRun.of("unshare", "-rnm", "mount", "-t", "tmpfs", "tmpfs", "/var/lib")
                        .exit()
                != 0) {
            throw Skip.absent("a network and mounts of a process's own");
        }
        assertThat(last("ENTRYPOINT")).as("a program before every command").isEmpty();
        String step = last("RUN")
                .replace(
                        "/usr/lib/binnacle/bin",
                        String.valueOf(Repository.root().resolve("bin")));
        List<String> line = new ArrayList<>(
                List.of("unshare", "-rnm", "env", "STEP=" + step, "FOLDER=" + last("WORKDIR"), "PORT=" + port));
        Stream.of(last("ENV").split(" ", -1))
                .filter(variable -> !variable.isEmpty())
                .forEach(line::add);
        given.forEach((name, value) -> line.add(name + "=" + value));
        line.addAll(List.of("bash", "-c", CONTAINER, "container"));
        line.addAll(command);
        return ToolRun.of(line).output();
    }
}

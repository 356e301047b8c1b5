package io.binnacle.prove.pressure;

import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.pressure.Workload.Route;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.MemoryCgroup;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The processes of one server that a workload needs, each in a memory cgroup of its own. Not thread-safe. */
final class Site implements AutoCloseable {
    private static final int LOG_LINES_SHOWN = 5;
    private static final Pattern SLOW_CALL = Pattern.compile("took too long|request stats");

    private record Running(String name, ServerProcess process, MemoryCgroup group) {}

    private final ServerCommand server;
    private final Hardware hardware;
    private final List<MemoryCgroup> groups = new ArrayList<>();
    private final List<Running> running = new ArrayList<>();
    private @Nullable Cluster cluster;
    private @Nullable ProxyProcess proxy;
    private String entrance = "";
    private int leader;

    Site(ServerCommand server, Hardware hardware) {
        this.server = server;
        this.hardware = hardware;
    }

    /** Starts the processes with default settings, and returns where the roles' clients connect. */
    InetSocketAddress start(Route route, Path directory) throws IOException, StartFailure {
        List<ServerCommand> members = new ArrayList<>();
        while (members.size() < (route == Route.FOLLOWER || route == Route.PROXIED_CLUSTER ? 3 : 1))
            members.add(confined());
        cluster = Cluster.found(directory, members, List.of());
        for (int member = 0; member < members.size(); member++) {
            running.add(new Running("m" + member, cluster.process(member), groups.get(member)));
        }
        leader = cluster.awaitLeader();
        entrance = cluster.address((leader + 1) % members.size());
        if (route == Route.PROXY || route == Route.PROXIED_CLUSTER) {
            proxy = ProxyProcess.start(confined(), String.join(",", cluster.addresses()));
            running.add(new Running("the proxy", proxy.process(), groups.getLast()));
            if (route == Route.PROXY) entrance = proxy.address();
        }
        return socket(proxy == null ? entrance : proxy.address());
    }

    /** Where every call can be served. That is not the proxy if a member behind it hangs. */
    InetSocketAddress reliableAddress() {
        return socket(entrance);
    }

    /** Freezes the follower that {@link #reliableAddress} does not name. Any thread may call this. */
    void hangFollower() {
        running.get((leader + 2) % 3).process.pause();
    }

    private static InetSocketAddress socket(String address) {
        return new InetSocketAddress(
                InetAddress.ofLiteral(ServerSetup.LOOPBACK), Integer.parseInt(address.replaceFirst(".*:", "")));
    }

    private ServerCommand confined() throws IOException {
        groups.add(MemoryCgroup.create(hardware.memoryMiB())
                .orElseThrow(() -> new IllegalStateException("cannot make " + MemoryCgroup.NEEDED)));
        return groups.getLast()
                .runs(
                        server.isEtcd()
                                ? server.under("env", "GOMAXPROCS=" + hardware.processors())
                                : Hardware.onProcessors(hardware.processors(), server));
    }

    boolean isRunning() {
        return running.stream().allMatch(each -> each.process.exit() == null);
    }

    /** Why the site no longer serves a new client, or empty if it does. */
    Optional<String> outage() throws IOException {
        for (Running each : running) {
            if (each.group.hasKilled()) return Optional.of(each.name + " was killed for its memory");
            if (each.process.exit() != null)
                return Optional.of(each.name + " exited:\n" + each.process.log().tail(LOG_LINES_SHOWN));
        }
        try (EtcdClient client = new EtcdClient(entrance, "")) {
            return client.get("afterwards") instanceof CallResult.Failed<?> failed
                    ? Optional.of("a get after the workload failed: " + failed.message())
                    : Optional.empty();
        }
    }

    /** Whether a process of Binnacle has closed a connection for lack of room. */
    boolean hasEvicted() {
        return running.stream()
                .flatMap(each -> each.process.log().lines().stream())
                .anyMatch(line -> line.contains("unread responses; closing a connection"));
    }

    /** The latest warnings and errors of each process, to append to a failure. */
    String warnings() {
        StringBuilder text = new StringBuilder();
        for (Running each : running) {
            List<String> lines = each.process.log().lines().stream()
                    .dropWhile(line -> !line.contains("serving client traffic") && !line.contains("started gRPC proxy"))
                    .filter(line -> !line.contains("\"level\":\"info\"")
                            && !SLOW_CALL.matcher(line).find())
                    .toList();
            lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size())
                    .forEach(line ->
                            text.append("\n--- ").append(each.name).append(": ").append(line));
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        if (proxy != null) proxy.process().kill();
        if (cluster != null) cluster.close();
        for (MemoryCgroup group : groups) group.close();
    }
}

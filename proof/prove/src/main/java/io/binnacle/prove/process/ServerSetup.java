package io.binnacle.prove.process;

import io.binnacle.base.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One member's data directory, listen addresses and identity.
 *
 * @param host the address it listens on
 * @param identity the flags that determine the member and cluster ids; empty if the data directory already holds them
 * @param flags all other flags
 */
public record ServerSetup(
        Path dataDir, String host, int clientPort, int peerPort, List<String> identity, List<String> flags) {
    /** Where servers under test listen, unless they have a network of their own. */
    public static final String LOOPBACK = "127.0.0.1";

    /**
     * The identity used in the recorded scenarios, so that the ids in headers match. Independent of the local ports.
     */
    private static final List<String> RECORDED_IDENTITY = List.of(
            "--name=default",
            "--initial-cluster=default=http://localhost:2380",
            "--initial-advertise-peer-urls=http://localhost:2380",
            "--advertise-client-urls=http://localhost:2379",
            "--bcrypt-cost=4");

    public ServerSetup {
        identity = List.copyOf(identity);
        flags = List.copyOf(flags);
    }

    /** A single member with the identity of the recorded scenarios, on two free ports. */
    public static ServerSetup recorded(Path dataDir, List<String> flags) {
        return new ServerSetup(dataDir, LOOPBACK, freePort(), freePort(), RECORDED_IDENTITY, flags);
    }

    /** A single member that resumes on an existing directory under its recorded name and peer URL. */
    public static ServerSetup continuing(Path dataDir, String name, String peerUrl) {
        List<String> identity = List.of(
                "--name=" + name,
                "--initial-cluster=" + name + "=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--advertise-client-urls=http://localhost:2379");
        return recorded(dataDir, List.of()).withIdentity(identity);
    }

    /** A named member on loopback, which advertises its peer port and a free client port. */
    public static ServerSetup member(Path dataDir, String name, int peerPort, List<String> flags) {
        int clientPort = freePort();
        List<String> identity = List.of(
                "--name=" + name,
                "--initial-advertise-peer-urls=http://" + LOOPBACK + ":" + peerPort,
                "--advertise-client-urls=http://" + LOOPBACK + ":" + clientPort);
        return new ServerSetup(dataDir, LOOPBACK, clientPort, peerPort, identity, flags);
    }

    /** The founders of a cluster on loopback. */
    public static List<ServerSetup> cluster(Path directory, int size, List<String> flags) {
        return cluster(member -> directory.resolve("m" + member), Collections.nCopies(size, LOOPBACK), flags);
    }

    /** The founders of a cluster, one for each host, on free ports. They are named m0, m1 and so on. */
    public static List<ServerSetup> cluster(IntFunction<Path> dataDirs, List<String> hosts, List<String> flags) {
        List<ServerSetup> unnamed = IntStream.range(0, hosts.size())
                .mapToObj(
                        i -> new ServerSetup(dataDirs.apply(i), hosts.get(i), freePort(), freePort(), List.of(), flags))
                .toList();
        return IntStream.range(0, hosts.size())
                .mapToObj(i -> unnamed.get(i).asMember(i, initialCluster(unnamed), "new"))
                .toList();
    }

    /** The value of {@code --initial-cluster} for these members. */
    public static String initialCluster(List<ServerSetup> members) {
        return IntStream.range(0, members.size())
                .mapToObj(i -> "m" + i + "=" + members.get(i).peerUrl())
                .collect(Collectors.joining(","));
    }

    /** The same data and ports as a numbered member of a cluster, whose state is {@code new} or {@code existing}. */
    public ServerSetup asMember(int number, String initialCluster, String state) {
        List<String> named = List.of(
                "--name=m" + number,
                "--initial-cluster=" + initialCluster,
                "--initial-cluster-state=" + state,
                "--initial-advertise-peer-urls=" + peerUrl(),
                "--advertise-client-urls=http://" + clientAddress());
        return withIdentity(named);
    }

    public String peerUrl() {
        return peerScheme(flags) + "://" + host + ":" + peerPort;
    }

    public ServerSetup withFlags(List<String> others) {
        return new ServerSetup(dataDir, host, clientPort, peerPort, identity, others);
    }

    /** The same, with further flags, which override the earlier ones. */
    public ServerSetup plus(List<String> more) {
        return withFlags(Stream.concat(flags.stream(), more.stream()).toList());
    }

    public ServerSetup withIdentity(List<String> other) {
        return new ServerSetup(dataDir, host, clientPort, peerPort, other, flags);
    }

    public ServerSetup withPeerPort(int other) {
        return new ServerSetup(dataDir, host, clientPort, other, identity, flags);
    }

    /** {@code host:port} of the client API. */
    public String clientAddress() {
        return host + ":" + clientPort;
    }

    public static String peerScheme(List<String> flags) {
        boolean tls = flags.contains("--peer-auto-tls")
                || flags.stream().anyMatch(flag -> flag.startsWith("--peer-cert-file="));
        return tls ? "https" : "http";
    }

    /** The command-line flags for starting the member. */
    public List<String> arguments() {
        List<String> all = new ArrayList<>(identity);
        all.add("--data-dir=" + dataDir);
        all.add("--listen-client-urls=http://" + host + ":" + clientPort);
        all.add("--listen-peer-urls=" + peerUrl());
        all.addAll(flags);
        return all;
    }

    /** An unused port. No other test or proof gets it while it is among the newest of this process, 1,000 at most. */
    public static int freePort() {
        return Ports.reserve();
    }
}

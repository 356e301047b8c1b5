package io.binnacle.prove.cluster;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Network namespaces on one bridge, so that each direction of a link between members can be cut separately while
 * outside clients still reach every member. Requires root, {@code ip} and {@code tc}. Not thread-safe.
 */
public final class Namespaces implements AutoCloseable {
    private static final Pattern DROPPED = Pattern.compile("dropped (\\d+)");

    private final String prefix = "bn" + ProcessHandle.current().pid() % 100_000;
    private final String subnet;
    private final int size;

    private Namespaces(int size) {
        this.size = size;
        this.subnet = "10.231." + ProcessHandle.current().pid() % 250 + ".";
    }

    /** Creates the namespaces; empty if this machine does not allow it. */
    public static Optional<Namespaces> create(int size) {
        Namespaces made = new Namespaces(size);
        try {
            made.run("ip", "link", "add", made.bridge(), "type", "bridge");
            made.run("ip", "addr", "add", made.subnet + "254/24", "dev", made.bridge());
            made.run("ip", "link", "set", made.bridge(), "up");
            for (int i = 0; i < size; i++) made.add(i);
            return Optional.of(made);
        } catch (IllegalStateException | java.io.UncheckedIOException notAllowed) {
            made.close();
            return Optional.empty();
        }
    }

    private void add(int number) {
        String outside = outside(number);
        run("ip", "netns", "add", name(number));
        run("ip", "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", name(number));
        run("ip", "link", "set", outside, "master", bridge());
        run("ip", "link", "set", outside, "up");
        inside(number, "ip", "addr", "add", host(number) + "/24", "dev", "eth0");
        inside(number, "ip", "link", "set", "eth0", "up");
        inside(number, "ip", "link", "set", "lo", "up");
    }

    private String bridge() {
        return prefix + "br";
    }

    /** The host-side end of the link into a namespace. */
    private String outside(int number) {
        return prefix + "v" + number;
    }

    private String name(int number) {
        return prefix + "n" + number;
    }

    public String host(int number) {
        return subnet + (number + 1);
    }

    public List<String> hosts() {
        return IntStream.range(0, size).mapToObj(this::host).toList();
    }

    /** Wraps a server command to run inside a namespace. The resulting process is the server itself. */
    public ServerCommand inside(int number, ServerCommand command) {
        return command.under("ip", "netns", "exec", name(number));
    }

    /**
     * Drops packets from one namespace to another. The reverse direction stays open, although its TCP segments go
     * unacknowledged.
     */
    public void cut(int from, int to) {
        inside(from, "ip", "route", "replace", "blackhole", host(to) + "/32");
    }

    /** Cuts a namespace off from all others in both directions. */
    public void isolate(int number) {
        for (int other = 0; other < size; other++) {
            if (other != number) {
                cut(number, other);
                cut(other, number);
            }
        }
    }

    /**
     * Throttles the link into each namespace so that packets queue up and are dropped when the queue is full. Applied
     * on the host side of the link, because a sender whose own queue is full would block instead.
     */
    public void narrow() {
        for (int number = 0; number < size; number++) {
            run(("tc qdisc add dev " + outside(number) + " root tbf rate 512kbit burst 1600 limit 1600").split(" "));
        }
    }

    /** The number of packets dropped since the links were throttled. */
    public long lost() {
        long lost = 0;
        for (int number = 0; number < size; number++) {
            Matcher figure = DROPPED.matcher(ToolRun.of("tc", "-s", "qdisc", "show", "dev", outside(number))
                    .output());
            if (figure.find()) lost += Long.parseLong(figure.group(1));
        }
        return lost;
    }

    /** Removes the throttling from all links. */
    public void widen() {
        for (int number = 0; number < size; number++) run("tc", "qdisc", "del", "dev", outside(number), "root");
    }

    /** Restores all cut links. */
    public void heal() {
        for (int from = 0; from < size; from++) inside(from, "ip", "route", "flush", "type", "blackhole");
    }

    private String inside(int number, String... command) {
        return ToolRun.of(List.of("ip", "netns", "exec", name(number)), command).output();
    }

    private void run(String... command) {
        ToolRun.of(command).output();
    }

    /** Removes the namespaces, even if only partly created. The servers inside must have exited. */
    @Override
    public void close() {
        for (int i = 0; i < size; i++) ToolRun.of("ip", "netns", "del", name(i));
        ToolRun.of("ip", "link", "del", bridge());
    }
}

package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.rangeOf;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.io.WaitSignal;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.member.guard.Amnesia;
import io.binnacle.member.start.StartError;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Simulated hosts with their supervisors, an operator, and a client that knows what it has written. */
final class Site {
    static final int QUOTA_BYTES = 8_000_000;

    private static final long STEP_NANOS = SECOND / 4;
    private static final long SERVE_NANOS_MAX = 30 * SECOND;
    private static final Pattern STOP_WAITING = Pattern.compile("run: binnacle stop-waiting --data-dir=(\\S+)");

    final Script script;
    final SplittableRandom random;
    final Mode mode;
    /** The acknowledged keys that must survive. A mishap takes out those that it destroys on purpose. */
    final Set<String> requiredKeys = new TreeSet<>();
    /** What has happened, for the report of a failure. */
    final List<String> events = new ArrayList<>();

    /** Starts each host with its current flags. */
    private final Map<Host, Runnable> flags = new HashMap<>();

    private final Set<Host> supervised = new HashSet<>();
    private int writes;

    /** Three or five hosts, of which the first may have founded the cluster alone. */
    Site(long seed, Mode mode) throws IOException {
        this.random = new SplittableRandom(seed);
        this.mode = mode;
        this.script = new Script(seed, 0, random.nextBoolean() ? 10_000 : random.nextInt(10, 40));
        script.quotaBytes = QUOTA_BYTES;
        int members = random.nextInt(6) == 0 ? 5 : 3;
        for (int number = 1; number <= members; number++) script.hosts.add(newHost(number));
    }

    Host newHost(int number) throws IOException {
        Host host = new Host(script.world, number, script.net, script);
        host.bounds(Bounds.WIDE);
        host.raisesAlarms(false);
        host.autopilot(new AutopilotSettings(mode, AutopilotSettings.DEFAULT.patienceNanos()));
        return host;
    }

    void found() throws IOException {
        List<Host> founders = random.nextInt(4) == 0 ? script.hosts.subList(0, 1) : script.hosts;
        for (Host host : founders) start(host, founders, false);
        expectService(founders);
        for (int size = founders.size() + 1; size <= script.hosts.size(); size++) join(script.hosts.subList(0, size));
    }

    void note(String event) {
        events.add("%.1f s: %s".formatted((double) script.world.now() / SECOND, event));
    }

    /** Gives a host new flags, and starts it. */
    void start(Host host, List<Host> named, boolean joins) {
        Map<String, List<String>> cluster = Script.naming(named);
        flags.put(host, () -> script.start(host, cluster, joins));
        start(host);
    }

    void start(Host host) {
        note("start m" + host.number());
        supervised.add(host);
        Check.present(flags.get(host)).run();
    }

    void kill(Host host) {
        note("kill m" + host.number());
        supervised.remove(host);
        host.kill(random.nextBoolean());
    }

    void wipe(Host host) throws IOException {
        kill(host);
        host.replaceDisk();
    }

    /** Lets time pass. A supervisor restarts a member that has exited, after a second on average. */
    void pass(long nanos) {
        for (long left = nanos; left > 0; left -= STEP_NANOS) {
            script.run(Math.min(left, STEP_NANOS));
            for (Host host : script.hosts) {
                Throwable death = script.deaths.get(host);
                if (death != null
                        && !(death instanceof Amnesia || death instanceof StartError || death instanceof Life.Removed))
                    throw new AssertionError("m" + host.number() + " has crashed", death);
                if (supervised.contains(host) && !host.isUp() && random.nextInt(4) == 0)
                    Check.present(flags.get(host)).run();
            }
        }
    }

    /** Lets up to this many seconds pass, in which a host may lose its power or its network. */
    void passWithFaults(int seconds) {
        pass(random.nextLong(random.nextBoolean() ? SECOND / 5 : seconds * SECOND / 2));
        Host host = script.hosts.get(random.nextInt(script.hosts.size()));
        int fault = random.nextInt(5);
        if (fault < 2) note("m" + host.number() + " loses its " + (fault == 0 ? "power" : "network"));
        if (fault == 0) host.kill(true);
        if (fault == 1) script.isolate(host, true);
        pass(random.nextLong(seconds * SECOND / 2));
        if (fault == 1) script.isolate(host, false);
    }

    /** Writes a new key, and returns whether that was acknowledged within a second. */
    boolean put(Host through) {
        String key = "/app/" + writes++;
        var pending = script.api.sendPut(through, key, "", SECOND);
        script.until("the put ends", () -> pending.answer != null);
        return pending.answer instanceof Rpc.Answered && requiredKeys.add(key);
    }

    void write(Host through, int seconds) {
        for (long end = script.world.now() + seconds * SECOND; script.world.now() < end; pass(SECOND / 2)) put(through);
    }

    /**
     * Waits for each host to accept a write, and returns those that have not done so in time. That time begins once the
     * supervisors have restarted what a fault had killed.
     */
    private List<Host> await(List<Host> hosts) {
        for (Host host : script.hosts) {
            if (supervised.contains(host) && !host.isUp())
                Check.present(flags.get(host)).run();
        }
        List<Host> waiting = new ArrayList<>(hosts);
        for (long end = script.world.now() + SERVE_NANOS_MAX;
                !waiting.isEmpty() && script.world.now() < end;
                pass(STEP_NANOS)) waiting.removeIf(this::put);
        return waiting;
    }

    /** Asserts that these hosts serve without an operator, and hold the same keys, including all required ones. */
    void expectService(List<Host> hosts) {
        assertThat(await(hosts).stream().map(host -> "m" + host.number() + ": " + whyNotServing(host)))
                .as("hosts that do not serve")
                .isEmpty();
        var all = rangeOf("/app/", "/app0").setRevision(script.put(hosts.getFirst(), "now", ""));
        List<List<String>> held = hosts.stream()
                .map(host -> script.api.range(host, all).getKvsList().stream()
                        .map(pair -> pair.getKey().toStringUtf8())
                        .toList())
                .distinct()
                .toList();
        assertThat(held).as("the hosts' different keys").hasSize(1);
        assertThat(requiredKeys.stream().filter(key -> !held.getFirst().contains(key)))
                .as("lost writes")
                .isEmpty();
    }

    /** The same, but an operator first runs the command that a host prints, if it does not serve by itself. */
    void expectServiceByCommand(List<Host> hosts) throws IOException {
        List<Host> down = await(hosts);
        List<Host> unwanted = new ArrayList<>();
        for (Host host : down) {
            String said = whyNotServing(host);
            note("m" + host.number() + " says: " + said);
            Matcher command = STOP_WAITING.matcher(said);
            if (command.find()) {
                WaitSignal signal = new WaitSignal(host.disk(), Path.of(command.group(1)));
                host.disk().rename(signal.draft(host.clock().wallMillis()), signal.path());
            }
            if (said.contains("binnacle member replace")) unwanted.add(host);
        }
        replace(unwanted);
        expectService(hosts);
    }

    /** Why a host's member waits or has exited. */
    private String whyNotServing(Host host) {
        script.run(3 * SECOND); // a member that was just restarted needs this long to give a reason
        Life life = host.life();
        return life == null
                ? String.valueOf(script.deaths.get(host))
                : life.member().health().state() + " " + life.member().health().waitsFor();
    }

    /** Removes the members on these hosts, and adds new ones there. */
    void replace(List<Host> hosts) throws IOException {
        List<Host> cluster = new ArrayList<>(script.hosts);
        cluster.removeAll(hosts);
        hosts.forEach(this::kill);
        for (Host host : hosts) {
            expectService(cluster);
            long id = listed(cluster.getFirst(), host);
            pass(5 * SECOND); // members must have been connected for that long
            script.api.removeMember(cluster.getFirst(), id);
        }
        for (Host host : hosts) {
            cluster.add(host);
            join(cluster);
        }
    }

    private long listed(Host by, Host host) {
        return script.member(by).membership().members().stream()
                .filter(each -> each.peerUrls().contains(Setups.peerUrl(host.number())))
                .findAny()
                .orElseThrow()
                .id();
    }

    /** Adds the last of these hosts to the cluster of the others. */
    void join(List<Host> cluster) throws IOException {
        Host host = cluster.getLast();
        wipe(host);
        pass(2 * SECOND);
        script.api.addMember(cluster.getFirst(), host.number(), false);
        start(host, cluster, true);
        expectService(cluster);
    }
}

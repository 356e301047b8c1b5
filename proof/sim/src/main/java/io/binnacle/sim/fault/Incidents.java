package io.binnacle.sim.fault;

import io.binnacle.member.state.commands.Member;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.World;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Incidents that the autopilot must resolve without an operator. If it does not, the run never settles and fails.
 * Meanwhile the other faults go on, and often an operator adds a member.
 */
final class Incidents {

    private static final long SECOND = 1_000_000_000L;
    private static final List<FaultKind> KINDS =
            List.of(FaultKind.SUCCESSOR, FaultKind.NEW_ADDRESS, FaultKind.FORGOTTEN_LEARNER);

    private final World world;
    private final Cluster cluster;
    private final SplittableRandom random;
    private final Operator operator;
    private final Consumer<Host> crash;
    private int moves;

    /** {@code crash} makes a host's process die at one of its next disk operations. */
    Incidents(World world, Cluster cluster, Consumer<Host> crash) {
        this.world = world;
        this.cluster = cluster;
        this.random = world.stream("incidents");
        this.operator = new Operator(cluster, random);
        this.crash = crash;
    }

    /** In mode {@code full}, turns half of the operator's membership changes into incidents. */
    FaultKind insteadOf(FaultKind kind, Host host) {
        boolean changes = kind == FaultKind.REPLACEMENT || kind == FaultKind.RESHAPING;
        if (!changes || !host.rejoins() || random.nextBoolean()) return kind;
        FaultKind other = KINDS.get(random.nextInt(KINDS.size()));
        return other == FaultKind.FORGOTTEN_LEARNER && cluster.hosts().size() == Cluster.MEMBERS_MAX ? kind : other;
    }

    /** Begins an incident on a host that serves. */
    void begin(FaultKind kind, Host host, Runnable done) {
        switch (kind) {
            case SUCCESSOR -> succeed(host, done);
            case NEW_ADDRESS -> move(host, done);
            default -> operator.add(true, (learner, _) -> world.await(learner::votes, done));
        }
    }

    /** The old machine is dead, or only cut off, or serves on for a while. Its successor starts at once. */
    private void succeed(Host old, Runnable done) {
        if (random.nextBoolean()) cluster.cutOff(old);
        cluster.retire(old);
        Host fresh = cluster.newHost();
        cluster.setups().flags(fresh).name = cluster.setups().flags(old).name;
        cluster.hosts().add(fresh);
        startAsExisting(fresh);
        awaitReturn(fresh, done);
    }

    private void startAsExisting(Host host) {
        cluster.setups().name(host, cluster.setups().naming(cluster.hosts()), true);
        cluster.restart(host);
    }

    private void move(Host host, Runnable done) {
        long id = host.member().id();
        host.kill(false);
        cluster.setups().flags(host).address = "http://10.0." + ++moves + "." + host.number() + ":2380";
        startAsExisting(host);
        List<String> urls = List.of(cluster.peerUrl(host));
        world.await(() -> cluster.hosts().stream().allMatch(each -> lists(each, id, urls)), done);
    }

    private static boolean lists(Host host, long id, List<String> urls) {
        Life life = host.life();
        Member listed = life == null ? null : life.member().membership().member(id);
        return listed != null && listed.peerUrls().equals(urls);
    }

    /** Waits until a host that has lost its data, or never had any, votes under a new id. */
    void awaitReturn(Host host, Runnable done) {
        if (random.nextInt(3) == 0) crash.accept(host);
        Runnable awaited = () -> world.await(host::votes, done);
        if (random.nextInt(3) > 0) {
            awaited.run();
            return;
        }
        boolean stays = cluster.hosts().size() < Cluster.MEMBERS_MAX && random.nextBoolean();
        world.after(
                random.nextLong(8 * SECOND),
                () -> operator.add(true, (learner, id) -> {
                    if (stays) {
                        operator.promote(id, awaited);
                    } else {
                        operator.remove(learner, id, awaited);
                    }
                }));
    }
}

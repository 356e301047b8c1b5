package io.binnacle.sim.fault;

import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Reconfigures the cluster: it grows or shrinks by one member or shrinks from three to one, a learner joins and leaves,
 * or a member changes its address.
 *
 * @param host the running host that leaves or moves, if any does
 * @param aloneWithLeader temporarily isolates the leader and a learner from all other members
 */
record Reshaping(Cluster cluster, Host host, Consumer<Host> aloneWithLeader, Runnable done) {

    private static final long SECOND = 1_000_000_000L;

    private enum Kind {
        GROWS,
        SHRINKS,
        LEARNER,
        MOVES
    }

    void begin() {
        World world = cluster.world;
        SplittableRandom random = world.stream("reshaping-" + world.now());
        Operator operator = new Operator(cluster, random);
        long id = host.member().id();
        int members = cluster.hosts().size();
        List<Kind> kinds = new ArrayList<>(List.of(Kind.LEARNER, Kind.MOVES));
        if (members < Cluster.MEMBERS_MAX) kinds.add(Kind.GROWS);
        if (members > 1) kinds.add(Kind.SHRINKS);
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        world.note("an operator: " + kind + ", " + members + " members, host " + host.number());
        switch (kind) {
            case GROWS -> operator.addVoter(random.nextBoolean(), _ -> done.run());
            case SHRINKS ->
                operator.remove(host, id, members == 3 && random.nextBoolean() ? () -> removeLeader(operator) : done);
            case LEARNER ->
                operator.add(true, (learner, learnerId) -> {
                    if (random.nextInt(3) > 0) aloneWithLeader.accept(learner);
                    world.after(random.nextLong(8 * SECOND), () -> operator.remove(learner, learnerId, done));
                });
            case MOVES -> {
                String url = cluster.peerUrl(host);
                operator.move(
                        id, List.of(url, url.replace("10.0.", "10.1.")), () -> operator.move(id, List.of(url), done));
            }
        }
    }

    private void removeLeader(Operator operator) {
        Host leader = cluster.leader();
        if (leader == null || leader.life() == null) {
            cluster.world.after(SECOND, () -> removeLeader(operator));
        } else {
            operator.remove(leader, leader.member().id(), done);
        }
    }
}

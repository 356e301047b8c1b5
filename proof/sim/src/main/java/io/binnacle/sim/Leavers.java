package io.binnacle.sim;

import io.binnacle.sim.client.Addresses;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Links;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Removed members whose processes keep running for a while, since operators take time to stop them. Clients still know
 * their addresses. Their responses are checked like any others.
 */
final class Leavers implements Addresses {

    private static final long STAY_NANOS_MAX = 20_000_000_000L;

    private final World world;
    private final Links links;
    private final PeerNet net;
    private final SplittableRandom random;
    private final List<Host> present;
    private final List<Host> leaving = new ArrayList<>();
    private final List<Host> cutOff = new ArrayList<>();

    /** The given list must always hold the cluster's current hosts. */
    Leavers(World world, Links links, PeerNet net, List<Host> present) {
        this.world = world;
        this.links = links;
        this.net = net;
        this.random = world.stream("leavers");
        this.present = present;
    }

    @Override
    public List<Host> hosts() {
        if (leaving.isEmpty()) return present;
        List<Host> all = new ArrayList<>(present);
        all.addAll(leaving);
        return all;
    }

    @Override
    public ClientLink link(int client, Host host) {
        return links.client(client, host);
    }

    /** Isolates a host for as long as its member belongs to the cluster. */
    void cutOff(Host host) {
        cutOff.add(host);
        cut(host, true);
    }

    private void cut(Host host, boolean now) {
        for (Host other : present) {
            if (other == host) continue;
            net.cut(host, other, now);
            net.cut(other, host, now);
        }
    }

    /** Handles the removal of a host's member. Some machines are shut down immediately; others keep running. */
    void leave(Host host) {
        boolean heals = cutOff.remove(host);
        if (host.life() == null || random.nextInt(3) == 0) {
            host.kill(false);
            return;
        }
        leaving.add(host);
        long stay = 1 + random.nextLong(STAY_NANOS_MAX);
        if (heals) world.after(random.nextLong(stay), () -> cut(host, false));
        world.after(stay, () -> {
            leaving.remove(host);
            host.kill(false);
        });
    }

    /**
     * Checks that a newly elected leader has not applied its own removal. Until it learns that the removal is
     * committed, it may win the votes of others that have not learned it either (thesis §4.2.2).
     */
    static void judge(Life leader) {
        if (!leader.member().membership().removed().contains(leader.member().id())) return;
        throw new Violation(
                "membership",
                "host " + leader.host().number() + " is the leader in term "
                        + leader.member().raft().leadership().term() + " after its member was removed");
    }
}

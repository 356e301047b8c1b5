package io.binnacle.sim.world;

import java.util.HashMap;
import java.util.Map;

/** The links between clients and hosts, made when they are first asked for. */
public final class Links {

    private record Ends(int client, int host) {}

    private final World world;
    private final User user;
    private final Map<Ends, ClientLink> links = new HashMap<>();

    /** Of a world without links; clients speak for this user unless they say otherwise. */
    public Links(World world, User user) {
        this.user = user;
        this.world = world;
    }

    /** The link between a client and a host. */
    public ClientLink client(int client, Host host) {
        return links.computeIfAbsent(
                new Ends(client, host.number()),
                ends -> new ClientLink(client, user, world.stream("link-" + ends.client() + "-" + ends.host())));
    }
}

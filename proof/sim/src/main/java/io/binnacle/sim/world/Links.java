package io.binnacle.sim.world;

import java.util.HashMap;
import java.util.Map;

/** The links between clients and hosts, created on first use. */
public final class Links {

    private record Ends(int client, int host) {}

    private final World world;
    private final User user;
    private final Map<Ends, ClientLink> links = new HashMap<>();

    /** Starts with no links. Clients act as the given user by default. */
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

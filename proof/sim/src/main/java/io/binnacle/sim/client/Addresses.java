package io.binnacle.sim.client;

import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import java.util.List;

/** What clients know of the cluster: whom they may ask, and the links that lead there. */
public interface Addresses {

    /** The hosts that clients know at present, at least one. */
    List<Host> hosts();

    /** The link between a client and a host. */
    ClientLink link(int client, Host host);
}

package io.binnacle.sim.client;

import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import java.util.List;

/** The clients' view of the cluster: the hosts they may contact and the links to them. */
public interface Addresses {

    /** The hosts that clients currently know; never empty. */
    List<Host> hosts();

    /** The link between a client and a host. */
    ClientLink link(int client, Host host);
}

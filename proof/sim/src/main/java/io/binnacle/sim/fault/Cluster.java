package io.binnacle.sim.fault;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What faults may do to: the hosts and the links between clients and them. */
public interface Cluster {

    /** The hosts of present members. */
    List<Host> hosts();

    /** The host whose member leads; null if nobody knows one. */
    @Nullable
    Host leader();

    /** Starts a host's process again as its member. */
    void restart(Host host);

    /** A machine for a new member. */
    Host newHost();

    /** Where other members reach the member of a host. */
    String peerUrl(Host host);

    /** The host's member has been added, and its process may start; from now on it is one of the {@link #hosts}. */
    void join(Host host, List<Member> members);

    /** Cuts a host off from the others until everything is healed, or for a while once its member is removed. */
    void cutOff(Host host);

    /** The host's member was removed; its process ends soon, if it has not yet, and its disk is never seen again. */
    void retire(Host host);

    /** How many clients there are; their numbers go from 1 to this. */
    int clients();

    /** The link between a client and a host. */
    ClientLink link(int client, Host host);
}

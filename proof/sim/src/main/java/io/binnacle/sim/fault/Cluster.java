package io.binnacle.sim.fault;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The targets of fault injection: the hosts and their links to clients. */
public interface Cluster {

    /** The hosts of the current members. */
    List<Host> hosts();

    /** The leader's host; null if no leader is known. */
    @Nullable
    Host leader();

    /** Restarts a host's process as the same member. */
    void restart(Host host);

    /** Changes the flags of a host's later starts, so that they name these hosts as a new or an existing cluster. */
    void flags(Host host, List<Host> named, boolean existing);

    /** Changes the flags of a host's later starts, so that they name it alone as a new cluster. */
    void nameOnlyItself(Host host);

    /** Whether a host's flags name only itself. */
    boolean namesOnlyItself(Host host);

    /** Whether a host's flags name the address of another of the {@link #hosts}. */
    boolean namesAPeer(Host host);

    /** Starts a new machine, one of the {@link #hosts}, with the name of a retired one. Nobody adds its member. */
    Host succeed(Host old);

    /** Gives a host another address for its later starts. */
    void move(Host host);

    /** Creates a machine for a new member. */
    Host newHost();

    /** The peer URL of a host's member. */
    String peerUrl(Host host);

    /** Changes the flags of a host's later starts, so that they name these members, its own among them. */
    void joinFlags(Host host, List<Member> members);

    /** Starts a host whose member has been added. It becomes one of the {@link #hosts}. */
    void join(Host host);

    /** Isolates a host until all faults are healed, or until some time after its member is removed. */
    void cutOff(Host host);

    /**
     * Called once the host's member has been removed. Its process stops soon, if still running, and its disk is never
     * used again.
     */
    void retire(Host host);

    /** The number of clients. They are numbered from 1. */
    int clients();

    /** The link between a client and a host. */
    ClientLink link(int client, Host host);
}

package io.binnacle.sim.world;

/** The receiver of HTTP requests to a host's peer port: a running member, or a process that is rejoining. */
interface PeerPort {

    Host host();

    void serve(SimExchange request);
}

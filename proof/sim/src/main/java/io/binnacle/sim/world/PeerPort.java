package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;

/** The receiver of HTTP requests to a host's peer port: a running member, or a process that is rejoining. */
interface PeerPort {

    Host host();

    void peerRequest(User from, String method, String path, Metadata headers, Bytes body, SimExchange.Answer answer);
}

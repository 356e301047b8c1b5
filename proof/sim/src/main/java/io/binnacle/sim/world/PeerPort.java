package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;

/** A process as the small requests of its peers find it. */
interface PeerPort {

    Host host();

    void peerRequest(User from, String method, String path, Metadata headers, Bytes body, SimExchange.Answer answer);
}

package io.binnacle.member.replication.transport.http;

import io.binnacle.io.Clock;
import io.binnacle.io.Offload;
import io.binnacle.rpc.HttpClient;

/** Dependencies shared by all parts of the transport. */
record Surroundings(
        LocalPeer self,
        HttpClient http,
        Clock clock,
        Offload offload,
        PeerEvents events,
        PeerLimits limits,
        Incoming incoming) {}

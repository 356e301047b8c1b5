package io.binnacle.sim;

import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.sim.client.Addresses;
import io.binnacle.sim.client.HashBook;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.List;

/** Requests every member's key hash once the cluster is idle. */
final class HashRound {

    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private int open;

    HashRound(World world, Addresses addresses, HashBook hashes, List<Host> hosts) {
        open = hosts.size();
        for (Host host : hosts) ask(world, addresses, hashes, host);
    }

    private void ask(World world, Addresses addresses, HashBook hashes, Host host) {
        new Rpc(world)
                .unary(
                        host,
                        addresses.link(1, host),
                        "/etcdserverpb.Maintenance/HashKV",
                        HashKVRequest.getDefaultInstance(),
                        HashKVResponse.parser(),
                        TIMEOUT_NANOS,
                        answer -> {
                            if (answer instanceof Rpc.Answered<HashKVResponse>(var response)) {
                                hashes.add(host.number(), response);
                                open--;
                            } else {
                                ask(world, addresses, hashes, host);
                            }
                        });
    }

    boolean done() {
        return open == 0;
    }
}

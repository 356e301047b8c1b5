package io.binnacle.bench.scenario;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.List;

/** Values that a server reports about itself. */
public final class ServerState {
    private static final long SECONDS_MAX = 1_800;

    private ServerState() {}

    /** The store's revision, by a linearizable read. */
    public static long revision(MeasuredServer server) throws IOException, InterruptedException {
        return RangeResponse.parseFrom(call(server, Request.probe()))
                .getHeader()
                .getRevision();
    }

    static StatusResponse status(MeasuredServer server) throws IOException, InterruptedException {
        return StatusResponse.parseFrom(call(server, Request.ofNumbers(Method.STATUS)));
    }

    /** The HashKV of the whole history. */
    static long hash(MeasuredServer server) throws IOException, InterruptedException {
        return hash(server, 0);
    }

    static long hash(MeasuredServer server, long revision) throws IOException, InterruptedException {
        return HashKVResponse.parseFrom(call(server, Request.ofNumbers(Method.HASH_KV, revision)))
                .getHash();
    }

    /** Returns the leader or a follower, as requested. */
    public static MeasuredServer member(List<MeasuredServer> cluster, boolean leader)
            throws IOException, InterruptedException {
        for (MeasuredServer member : cluster) {
            StatusResponse status = status(member);
            boolean leads = status.getLeader() == status.getHeader().getMemberId();
            if (leads == leader) return member;
        }
        throw new IOException("all members are serving, but none reports being the leader");
    }

    /** Makes one call on a connection of its own. */
    public static byte[] call(MeasuredServer server, Request request) throws IOException, InterruptedException {
        try (Connection connection = Connection.to(server.clientPort())) {
            return connection.await(request, SECONDS_MAX);
        }
    }
}

package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.List;

/** {@code elect}: campaigns in a named election, or observes its leader. */
final class ElectCommand {
    private static final String ARGUMENTS = "elect takes one election name argument and an optional proposal argument";

    private static final String EXPIRED = "elect: session expired";

    private ElectCommand() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        List<String> arguments = call.arguments();
        if (arguments.isEmpty() || arguments.size() > 2) throw Exits.badArguments(ARGUMENTS);
        boolean listen = call.flags().bool("listen");
        if (listen && arguments.size() == 2) throw Exits.badArguments("proposal given but -l is set");
        if (!listen && arguments.size() == 1) throw Exits.badArguments("no proposal argument but -l not set");
        try (Session session = Session.open(call);
                LeaseSession lease = LeaseSession.begin(session.client(), LeaseSession.TTL_DEFAULT_SECONDS)) {
            if (listen) {
                observe(session, arguments.getFirst());
            } else {
                campaign(session, lease, arguments.getFirst(), arguments.get(1));
            }
        } catch (RpcFailure e) {
            throw e.exit(Exits.ERROR);
        }
    }

    private static void campaign(Session session, LeaseSession lease, String name, String proposal)
            throws RpcFailure, CommandFailure, InterruptedException {
        Claim claim = new Claim(session.client(), name, lease.lease());
        Holding holding = Holding.begin(0);
        session.printer().range(LockCommand.acquire(claim, lease, holding, KeyRanges.bytes(proposal), EXPIRED));
        session.call().out().flush();
        if (!holding.awaitEnd(lease)) throw Exits.error(EXPIRED);
        claim.release(lease.ttlNanos());
    }

    /** Prints each leader and each of its new proposals until a signal arrives. */
    private static void observe(Session session, String name) throws RpcFailure, CommandFailure {
        Holding holding = Holding.begin(0);
        LeaderWatch leaders =
                new LeaderWatch(session.client(), name, (header, leader) -> print(session, header, leader));
        try {
            while (!holding.signalled()) leaders.next();
        } catch (InterruptedException e) {
            if (!holding.signalled()) throw Exits.error("elect: observer lost");
        } catch (RpcFailure e) {
            if (!holding.signalled()) throw e;
        }
    }

    private static void print(Session session, ResponseHeader header, KeyValue leader) throws CommandFailure {
        session.printer()
                .range(RangeResponse.newBuilder()
                        .setHeader(header)
                        .addKvs(leader)
                        .build());
        session.call().out().flush();
    }
}

package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.MoveLeaderResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;

/** {@code move-leader}: finds the leader among the endpoints and sends it the request. */
final class MoveLeaderCommand {
    private MoveLeaderCommand() {}

    static void run(Invocation call) throws CommandFailure {
        if (call.arguments().size() != 1) throw Exits.badArguments("move-leader command needs 1 argument");
        long target;
        try {
            target = GoNumbers.parseUint(call.arguments().getFirst(), 16);
        } catch (GoNumbers.Malformed e) {
            throw Exits.badArguments(String.valueOf(e.getMessage()));
        }
        try (Session session = Session.open(call)) {
            long end = System.nanoTime() + call.flags().nanos("command-timeout");
            for (String endpoint : session.config().endpoints()) {
                try (Client client = session.connect(endpoint)) {
                    StatusResponse status = client.unary(
                            Rpc.status(), StatusRequest.getDefaultInstance(), Math.max(1, end - System.nanoTime()));
                    if (status.getHeader().getMemberId() == status.getLeader()) {
                        move(session, client, status.getLeader(), target, Math.max(1, end - System.nanoTime()));
                        return;
                    }
                }
            }
            throw Exits.badArguments("no leader endpoint given at ["
                    + String.join(" ", session.config().endpoints()) + "]");
        } catch (RpcFailure e) {
            throw e.exit(Exits.ERROR);
        }
    }

    private static void move(Session session, Client leader, long from, long target, long nanos)
            throws RpcFailure, CommandFailure {
        MoveLeaderResponse reply = leader.unary(
                Rpc.moveLeader(),
                MoveLeaderRequest.newBuilder().setTargetID(target).build(),
                nanos);
        String done = "Leadership transferred from " + Long.toHexString(from) + " to " + Long.toHexString(target);
        Printer printer = session.printer();
        printer.print(
                reply.toBuilder().clearHeader().build(), () -> printer.out().line(done));
    }
}

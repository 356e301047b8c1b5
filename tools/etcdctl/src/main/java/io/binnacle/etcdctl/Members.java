package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.ArrayList;
import java.util.List;

/** The endpoints that a command iterates over. */
final class Members {
    private Members() {}

    /** The configured endpoints or, with {@code --cluster}, the client URLs of all members. */
    static List<String> endpoints(Invocation call, Session.Settings settings) throws CommandFailure {
        if (!call.flags().bool("cluster")) return settings.config().endpoints();
        try (Session session = Session.open(call)) {
            MemberListRequest request =
                    MemberListRequest.newBuilder().setLinearizable(true).build();
            List<String> all = new ArrayList<>();
            for (Member member : session.client()
                    .unary(Rpc.memberList(), request, call.flags().nanos("command-timeout"))
                    .getMembersList()) {
                all.addAll(member.getClientURLsList());
            }
            return all;
        } catch (RpcFailure e) {
            throw Exits.error("failed to fetch endpoints from etcd cluster member list: " + e.text());
        }
    }
}

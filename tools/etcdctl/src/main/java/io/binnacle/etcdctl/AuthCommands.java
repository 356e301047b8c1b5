package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthStatusResponse;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;

/** {@code auth}. */
final class AuthCommands {
    private static final String ROOT = "root";

    private AuthCommands() {}

    static void enable(Invocation call) throws CommandFailure {
        noArguments(call);
        try (Session session = Session.open(call)) {
            for (boolean enabled = false; !enabled; ) {
                try {
                    session.client().unary(Rpc.authEnable(), AuthEnableRequest.getDefaultInstance(), session.nanos());
                    enabled = true;
                } catch (RpcFailure e) {
                    if (!e.is("etcdserver: root user does not have root role")) throw e.exit(Exits.ERROR);
                    grantRoot(session); // a failure here exits the loop
                }
            }
            call.out().line("Authentication Enabled");
        }
    }

    private static void grantRoot(Session session) throws CommandFailure {
        try {
            var role = AuthRoleAddRequest.newBuilder().setName(ROOT).build();
            session.client().unary(Rpc.roleAdd(), role, session.nanos());
        } catch (RpcFailure e) {
            if (!e.is("etcdserver: role name already exists")) throw e.exit(Exits.ERROR);
        }
        session.ask(
                Rpc.userGrant(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(ROOT)
                        .setRole(ROOT)
                        .build());
    }

    static void disable(Invocation call) throws CommandFailure {
        noArguments(call);
        try (Session session = Session.open(call)) {
            session.ask(Rpc.authDisable(), AuthDisableRequest.getDefaultInstance());
            call.out().line("Authentication Disabled");
        }
    }

    static void status(Invocation call) throws CommandFailure {
        noArguments(call);
        try (Session session = Session.open(call)) {
            AuthStatusResponse reply = session.ask(Rpc.authStatus(), AuthStatusRequest.getDefaultInstance());
            session.printer()
                    .print(
                            reply,
                            () -> call.out()
                                    .line("Authentication Status: " + reply.getEnabled())
                                    .line("AuthRevision: " + Long.toUnsignedString(reply.getAuthRevision())));
        }
    }

    private static void noArguments(Invocation call) throws CommandFailure {
        if (!call.arguments().isEmpty()) {
            throw Exits.badArguments("auth " + call.command().name() + " command does not accept any arguments");
        }
    }
}

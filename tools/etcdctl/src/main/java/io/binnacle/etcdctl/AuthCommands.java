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
        long nanos = call.flags().nanos("command-timeout");
        try (Session session = Session.open(call)) {
            for (boolean enabled = false; !enabled; ) {
                try {
                    session.client().unary(Rpc.authEnable(), AuthEnableRequest.getDefaultInstance(), nanos);
                    enabled = true;
                } catch (RpcFailure e) {
                    if (!e.is("etcdserver: root user does not have root role")) throw e.exit(Exits.ERROR);
                    grantRoot(session, nanos); // a failure here exits the loop
                }
            }
            call.out().line("Authentication Enabled");
        }
    }

    private static void grantRoot(Session session, long nanos) throws CommandFailure {
        try {
            session.client()
                    .unary(
                            Rpc.roleAdd(),
                            AuthRoleAddRequest.newBuilder().setName(ROOT).build(),
                            nanos);
        } catch (RpcFailure e) {
            if (!e.is("etcdserver: role name already exists")) throw e.exit(Exits.ERROR);
        }
        session.ask(
                Rpc.userGrant(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(ROOT)
                        .setRole(ROOT)
                        .build(),
                nanos);
    }

    static void disable(Invocation call) throws CommandFailure {
        noArguments(call);
        long nanos = call.flags().nanos("command-timeout");
        try (Session session = Session.open(call)) {
            session.ask(Rpc.authDisable(), AuthDisableRequest.getDefaultInstance(), nanos);
            call.out().line("Authentication Disabled");
        }
    }

    static void status(Invocation call) throws CommandFailure {
        noArguments(call);
        long nanos = call.flags().nanos("command-timeout");
        try (Session session = Session.open(call)) {
            AuthStatusResponse reply = session.ask(Rpc.authStatus(), AuthStatusRequest.getDefaultInstance(), nanos);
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

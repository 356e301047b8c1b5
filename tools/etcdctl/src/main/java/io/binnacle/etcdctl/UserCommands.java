package io.binnacle.etcdctl;

import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetResponse;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.AuthUserListResponse;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.util.List;

/** {@code user}. Its calls have no deadline. */
final class UserCommands {
    private UserCommands() {}

    static void add(Invocation call) throws CommandFailure {
        String name = name(call, "user add command requires user name as its argument");
        FlagValues flags = call.flags();
        boolean passwordless = flags.bool("no-password");
        String password = passwordless ? "" : flags.string("new-user-password");
        if (!passwordless && password.isEmpty()) {
            int colon = name.indexOf(':');
            if (colon >= 0) {
                password = name.substring(colon + 1);
                name = name.substring(0, colon);
                if (name.isEmpty()) throw Exits.badArguments("empty user name is not allowed");
            } else {
                password = password(call, name);
            }
        }
        var request = AuthUserAddRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(passwordless));
        Session.change(call, Rpc.userAdd(), request.build(), "User " + name + " created");
    }

    private static String password(Invocation call, String name) throws CommandFailure {
        if (!call.flags().bool("interactive")) return firstWord(call);
        String first = PasswordPrompt.ask(call.console(), "Password of " + name + ": ");
        if (first.isEmpty()) throw Exits.badArguments("empty password");
        String second = PasswordPrompt.ask(call.console(), "Type password of " + name + " again for confirmation: ");
        if (!first.equals(second)) throw Exits.badArguments("given passwords are different");
        return first;
    }

    private static String firstWord(Invocation call) throws CommandFailure {
        try {
            return TypedWord.read(call.console().in());
        } catch (IOException e) {
            throw Exits.error("standard input: " + e.getMessage());
        }
    }

    static void delete(Invocation call) throws CommandFailure {
        String name = name(call, "user delete command requires user name as its argument");
        var request = AuthUserDeleteRequest.newBuilder().setName(name).build();
        Session.change(call, Rpc.userDelete(), request, "User " + name + " deleted");
    }

    static void get(Invocation call) throws CommandFailure {
        String name = name(call, "user get command requires user name as its argument");
        try (Session session = Session.open(call)) {
            AuthUserGetResponse reply = session.ask(
                    Rpc.userGet(), AuthUserGetRequest.newBuilder().setName(name).build(), Client.FOREVER);
            if (!call.flags().bool("detail")) {
                StringBuilder roles = new StringBuilder("Roles:");
                reply.getRolesList().forEach(role -> roles.append(' ').append(role));
                session.printer()
                        .print(reply, () -> call.out().line("User: " + name).line(roles.toString()));
                return;
            }
            call.out().line("User: " + name);
            for (String role : reply.getRolesList()) {
                call.out().line("");
                RoleCommands.show(session, role);
            }
        }
    }

    static void list(Invocation call) throws CommandFailure {
        if (!call.arguments().isEmpty()) throw Exits.badArguments("user list command requires no arguments");
        try (Session session = Session.open(call)) {
            AuthUserListResponse reply =
                    session.ask(Rpc.userList(), AuthUserListRequest.getDefaultInstance(), Client.FOREVER);
            session.printer().print(reply, () -> reply.getUsersList().forEach(call.out()::line));
        }
    }

    static void passwd(Invocation call) throws CommandFailure {
        String name = name(call, "user passwd command requires user name as its argument");
        String password = password(call, name);
        AuthUserChangePasswordRequest request = AuthUserChangePasswordRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .build();
        Session.change(call, Rpc.userPassword(), request, "Password updated");
    }

    static void grantRole(Invocation call) throws CommandFailure {
        List<String> names = two(call, "user grant command requires user name and role name as its argument");
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(names.get(0))
                .setRole(names.get(1))
                .build();
        Session.change(call, Rpc.userGrant(), request, "Role " + names.get(1) + " is granted to user " + names.get(0));
    }

    static void revokeRole(Invocation call) throws CommandFailure {
        List<String> names = two(call, "user revoke-role requires user name and role name as its argument");
        AuthUserRevokeRoleRequest request = AuthUserRevokeRoleRequest.newBuilder()
                .setName(names.get(0))
                .setRole(names.get(1))
                .build();
        Session.change(
                call, Rpc.userRevoke(), request, "Role " + names.get(1) + " is revoked from user " + names.get(0));
    }

    private static String name(Invocation call, String complaint) throws CommandFailure {
        if (call.arguments().size() != 1) throw Exits.badArguments(complaint);
        return call.arguments().getFirst();
    }

    private static List<String> two(Invocation call, String complaint) throws CommandFailure {
        if (call.arguments().size() != 2) throw Exits.badArguments(complaint);
        return call.arguments();
    }
}

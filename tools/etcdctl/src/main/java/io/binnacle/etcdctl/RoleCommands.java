package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetResponse;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListResponse;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.RawText;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import java.util.List;
import java.util.Locale;

/** {@code role}. Its calls have no deadline. */
final class RoleCommands {
    private RoleCommands() {}

    private record KeyRange(ByteString key, ByteString end) {}

    static void add(Invocation call) throws CommandFailure {
        String role = role(call);
        var request = AuthRoleAddRequest.newBuilder().setName(role).build();
        Session.change(call, Rpc.roleAdd(), request, "Role " + role + " created");
    }

    static void delete(Invocation call) throws CommandFailure {
        String role = role(call);
        var request = AuthRoleDeleteRequest.newBuilder().setRole(role).build();
        Session.change(call, Rpc.roleDelete(), request, "Role " + role + " deleted");
    }

    static void get(Invocation call) throws CommandFailure {
        String role = role(call);
        try (Session session = Session.open(call)) {
            show(session, role);
        }
    }

    private static String role(Invocation call) throws CommandFailure {
        if (call.arguments().size() != 1) {
            throw Exits.badArguments("role " + call.command().name() + " command requires role name as its argument");
        }
        return call.arguments().getFirst();
    }

    static void list(Invocation call) throws CommandFailure {
        if (!call.arguments().isEmpty()) throw Exits.badArguments("role list command requires no arguments");
        try (Session session = Session.open(call)) {
            AuthRoleListResponse reply =
                    session.ask(Rpc.roleList(), AuthRoleListRequest.getDefaultInstance(), Client.FOREVER);
            Printer printer = session.printer();
            printer.print(
                    reply, () -> reply.getRolesList().forEach(role -> call.out().line(role)), () -> {
                        printer.header(reply.getHeader());
                        StringBuilder roles = new StringBuilder("\"Roles\" :");
                        reply.getRolesList().forEach(role -> roles.append(' ').append(GoQuote.quote(role)));
                        call.out().line(roles.toString());
                    });
        }
    }

    static void show(Session session, String role) throws CommandFailure {
        var request = AuthRoleGetRequest.newBuilder().setRole(role).build();
        AuthRoleGetResponse reply = session.ask(Rpc.roleGet(), request, Client.FOREVER);
        Printer printer = session.printer();
        printer.print(reply, () -> simple(printer.out(), role, reply.getPermList()), () -> {
            printer.header(reply.getHeader());
            for (Permission permission : reply.getPermList()) {
                printer.field("PermType", " " + permission.getPermType());
                printer.quoted("Key", permission.getKey());
                printer.quoted("RangeEnd", permission.getRangeEnd());
            }
        });
    }

    private static void simple(Output out, String role, List<Permission> permissions) {
        out.line("Role " + role).line("KV Read:");
        permissions.stream()
                .filter(p -> p.getPermType() != Permission.Type.WRITE)
                .forEach(p -> simple(out, p));
        out.line("KV Write:");
        permissions.stream()
                .filter(p -> p.getPermType() != Permission.Type.READ)
                .forEach(p -> simple(out, p));
    }

    private static void simple(Output out, Permission permission) {
        ByteString key = permission.getKey();
        ByteString end = permission.getRangeEnd();
        if (end.isEmpty()) {
            out.print("\t").write(key.toByteArray()).print("\n");
            return;
        }
        out.print("\t[").write(key.toByteArray()).print(", ");
        if (end.equals(KeyRanges.ZERO)) {
            out.print("<open ended>");
        } else {
            out.write(end.toByteArray()).print(")");
            if (!key.isEmpty() && end.equals(KeyRanges.prefixEnd(key))) {
                out.print(" (prefix ").write(key.toByteArray()).print(")");
            }
        }
        out.print("\n");
    }

    static void grantPermission(Invocation call) throws CommandFailure {
        List<String> arguments = call.arguments();
        if (arguments.size() < 3) {
            throw Exits.badArguments(
                    "role grant command requires role name, permission type, and key [endkey] as its argument");
        }
        Permission.Type type = switch (arguments.get(1).toUpperCase(Locale.ROOT)) {
            case "READ" -> Permission.Type.READ;
            case "WRITE" -> Permission.Type.WRITE;
            case "READWRITE" -> Permission.Type.READWRITE;
            default -> throw Exits.badArguments("invalid permission type: " + arguments.get(1));
        };
        KeyRange range = range(call, arguments.subList(2, arguments.size()));
        Permission permission = Permission.newBuilder()
                .setPermType(type)
                .setKey(range.key())
                .setRangeEnd(range.end())
                .build();
        AuthRoleGrantPermissionRequest request = AuthRoleGrantPermissionRequest.newBuilder()
                .setName(arguments.getFirst())
                .setPerm(permission)
                .build();
        Session.change(call, Rpc.roleGrant(), request, "Role " + arguments.getFirst() + " updated");
    }

    static void revokePermission(Invocation call) throws CommandFailure {
        List<String> arguments = call.arguments();
        if (arguments.size() < 2) {
            throw Exits.badArguments(
                    "role revoke-permission command requires role name and key [endkey] as its argument");
        }
        KeyRange range = range(call, arguments.subList(1, arguments.size()));
        AuthRoleRevokePermissionRequest request = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(arguments.getFirst())
                .setKey(range.key())
                .setRangeEnd(range.end())
                .build();
        String typed = arguments.get(1);
        String end = RawText.of(range.end().toByteArray());
        String what = range.end().isEmpty()
                ? "key " + typed
                : "range [" + typed + ", " + (range.end().equals(KeyRanges.ZERO) ? "<open ended>" : end + ")");
        String done = "Permission of " + what + " is revoked from role " + arguments.getFirst();
        Session.change(call, Rpc.roleRevoke(), request, done);
    }

    private static KeyRange range(Invocation call, List<String> keys) throws CommandFailure {
        boolean prefix = call.flags().bool("prefix");
        boolean fromKey = call.flags().bool("from-key");
        if (prefix && fromKey) throw Exits.badArguments("--from-key and --prefix flags are mutually exclusive");
        if (keys.size() > 1 && (prefix || fromKey)) {
            throw Exits.badArguments("unexpected endkey argument with --" + (prefix ? "prefix" : "from-key") + " flag");
        }
        ByteString key = KeyRanges.bytes(keys.getFirst());
        if (key.isEmpty()) return new KeyRange(KeyRanges.ZERO, prefix || fromKey ? KeyRanges.ZERO : ByteString.EMPTY);
        if (prefix) return new KeyRange(key, KeyRanges.prefixEnd(key));
        ByteString end = keys.size() > 1 ? KeyRanges.bytes(keys.get(1)) : ByteString.EMPTY;
        return new KeyRange(key, fromKey ? KeyRanges.ZERO : end);
    }
}

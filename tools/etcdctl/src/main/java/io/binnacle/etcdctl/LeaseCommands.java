package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.WriteOut;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code lease}. Go's client does not return protobuf messages for these calls, hence the hand-written JSON and the
 * bare headers.
 */
final class LeaseCommands {
    /** Timeout for the first renewal, on top of the connection time, since the lease's TTL is not yet known. */
    private static final long FIRST_NANOS = 1_000_000_000;

    private LeaseCommands() {}

    static void grant(Invocation call) throws CommandFailure {
        if (call.arguments().size() != 1) throw Exits.badArguments("lease grant command needs TTL argument");
        long ttl;
        try {
            ttl = GoNumbers.parseInt(call.arguments().getFirst(), 10);
        } catch (GoNumbers.Malformed e) {
            throw Exits.badArguments("bad TTL (" + e.getMessage() + ")");
        }
        try (Session session = Session.open(call)) {
            var request = LeaseGrantRequest.newBuilder().setTTL(ttl).build();
            LeaseGrantResponse reply = session.client().unary(Rpc.leaseGrant(), request, session.nanos());
            Printer printer = session.printer();
            print(
                    printer,
                    reply.getHeader(),
                    new JsonObject()
                            .put("ID", reply.getID())
                            .put("TTL", reply.getTTL())
                            .put("Error", reply.getError()),
                    () -> call.out()
                            .line("lease " + Printer.leaseHex(reply.getID()) + " granted with TTL(" + reply.getTTL()
                                    + "s)"),
                    () -> {
                        printer.lease("ID", reply.getID());
                        printer.field("TTL", reply.getTTL());
                    });
        } catch (RpcFailure e) {
            throw Exits.error("failed to grant lease (" + e.text() + ")");
        }
    }

    static void revoke(Invocation call) throws CommandFailure {
        long id = id(call, "lease revoke command needs 1 argument");
        try (Session session = Session.open(call)) {
            var request = LeaseRevokeRequest.newBuilder().setID(id).build();
            LeaseRevokeResponse reply = session.client().unary(Rpc.leaseRevoke(), request, session.nanos());
            Printer printer = session.printer();
            // as in etcd: the lease is gone, and scripts see this exit code
            if (printer.form() == WriteOut.PROTOBUF) {
                throw Exits.badFeature(
                        "marshal unsupported for type *clientv3.LeaseRevokeResponse (" + JsonForm.of(reply) + ")");
            }
            printer.printHeaded(reply, "lease " + Printer.leaseHex(id) + " revoked");
        } catch (RpcFailure e) {
            throw Exits.error("failed to revoke lease (" + e.text() + ")");
        }
    }

    static void timeToLive(Invocation call) throws CommandFailure {
        long id = id(call, "lease timetolive command needs lease ID as argument");
        boolean keys = call.flags().bool("keys");
        try (Session session = Session.open(call)) {
            LeaseTimeToLiveRequest request =
                    LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build();
            LeaseTimeToLiveResponse reply =
                    session.ask(Rpc.leaseTimeToLive(), request, Client.FOREVER, Exits.BAD_CONNECTION);
            Printer printer = session.printer();
            print(
                    printer,
                    reply.getHeader(),
                    new JsonObject()
                            .put("id", reply.getID())
                            .put("ttl", reply.getTTL())
                            .put("granted-ttl", reply.getGrantedTTL())
                            .list("keys", base64(reply.getKeysList())),
                    () -> simpleTimeToLive(call.out(), reply, keys),
                    () -> {
                        printer.lease("ID", reply.getID());
                        printer.field("TTL", reply.getTTL());
                        printer.field("GrantedTTL", reply.getGrantedTTL());
                        reply.getKeysList().forEach(key -> printer.quoted("Key", key));
                    });
        }
    }

    private static @Nullable List<String> base64(List<ByteString> keys) {
        if (keys.isEmpty()) return null;
        return keys.stream()
                .map(key -> Base64.getEncoder().encodeToString(key.toByteArray()))
                .toList();
    }

    private static void simpleTimeToLive(Output out, LeaseTimeToLiveResponse reply, boolean keys) {
        String lease = "lease " + Printer.leaseHex(reply.getID());
        if (reply.getGrantedTTL() == 0 && reply.getTTL() == -1) {
            out.line(lease + " already expired");
            return;
        }
        out.print(lease + " granted with TTL(" + reply.getGrantedTTL() + "s), remaining(" + reply.getTTL() + "s)");
        if (keys) {
            out.print(", attached keys([");
            for (int i = 0; i < reply.getKeysCount(); i++) {
                out.print(i == 0 ? "" : " ").write(reply.getKeys(i).toByteArray());
            }
            out.print("])");
        }
        out.print("\n");
    }

    static void list(Invocation call) throws CommandFailure {
        try (Session session = Session.open(call)) {
            LeaseLeasesResponse reply = session.ask(
                    Rpc.leaseLeases(), LeaseLeasesRequest.getDefaultInstance(), Client.FOREVER, Exits.BAD_CONNECTION);
            Printer printer = session.printer();
            List<JsonObject> leases = reply.getLeasesList().stream()
                    .map(lease -> new JsonObject().put("id", lease.getID()))
                    .toList();
            print(
                    printer,
                    reply.getHeader(),
                    new JsonObject().list("leases", leases),
                    () -> {
                        call.out().line("found " + reply.getLeasesCount() + " leases");
                        reply.getLeasesList().forEach(lease -> call.out().line(Printer.leaseHex(lease.getID())));
                    },
                    () -> {
                        for (LeaseStatus lease : reply.getLeasesList()) printer.lease("ID", lease.getID());
                    });
        }
    }

    static void keepAlive(Invocation call) throws CommandFailure, InterruptedException {
        long id = id(call, "lease keep-alive command needs lease ID as argument");
        try (Session session = Session.open(call);
                KeepAlive renewals = new KeepAlive(
                        session.client(),
                        id,
                        System.nanoTime() + session.config().dialNanos() + FIRST_NANOS)) {
            if (call.flags().bool("once")) {
                LeaseKeepAliveResponse reply = renewals.renewOnce();
                if (reply.getTTL() <= 0) {
                    throw CommandFailure.of(Exits.BAD_CONNECTION, "etcdserver: requested lease not found");
                }
                printRenewal(session.printer(), reply);
                return;
            }
            while (true) { // until the lease is gone or a signal arrives
                LeaseKeepAliveResponse reply = renewals.renew();
                if (reply == null || reply.getTTL() <= 0) {
                    if (session.printer().form() == WriteOut.SIMPLE) {
                        call.out().line("lease " + Printer.leaseHex(id) + " expired or revoked.");
                    }
                    return;
                }
                printRenewal(session.printer(), reply);
                call.out().flush();
                renewals.pause(reply.getTTL());
            }
        } catch (RpcFailure e) {
            throw e.exit(Exits.BAD_CONNECTION);
        }
    }

    private static void printRenewal(Printer printer, LeaseKeepAliveResponse reply) throws CommandFailure {
        print(
                printer,
                reply.getHeader(),
                new JsonObject().put("ID", reply.getID()).put("TTL", reply.getTTL()),
                () -> printer.out()
                        .line("lease " + Printer.leaseHex(reply.getID()) + " keepalived with TTL(" + reply.getTTL()
                                + ")"),
                () -> {
                    printer.lease("ID", reply.getID());
                    printer.field("TTL", reply.getTTL());
                });
    }

    private static void print(Printer printer, ResponseHeader header, JsonObject json, Runnable simple, Runnable fields)
            throws CommandFailure {
        switch (printer.form()) {
            case SIMPLE -> simple.run();
            case FIELDS -> {
                printer.header(header);
                fields.run();
            }
            case JSON ->
                printer.out()
                        .line(new JsonObject()
                                .fieldsOf(JsonForm.of(header))
                                .fieldsOf(json.toString())
                                .toString());
            case PROTOBUF -> printer.out().write(header.toByteArray());
            case TABLE -> throw printer.form().unsupported();
        }
    }

    private static long id(Invocation call, String complaint) throws CommandFailure {
        if (call.arguments().size() != 1) throw Exits.badArguments(complaint);
        try {
            return GoNumbers.parseInt(call.arguments().getFirst(), 16);
        } catch (GoNumbers.Malformed e) {
            throw Exits.badArguments("bad lease ID arg (" + e.getMessage() + "), expecting ID in Hex");
        }
    }
}

package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** {@code endpoint}: queries each member about itself over a separate connection. */
final class EndpointCommands {
    private static final RangeRequest PROBE =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

    /** Platform threads are used for up to this many endpoints. */
    private static final int SYSTEM_THREADS_MAX = 64;

    private static final String[] STATUS_COLUMNS = {
        "endpoint",
        "id",
        "version",
        "storage version",
        "db size",
        "in use",
        "percentage not in use",
        "quota",
        "is leader",
        "is learner",
        "raft term",
        "raft index",
        "raft applied index",
        "errors",
        "downgrade target version",
        "downgrade enabled"
    };

    private record Health(String endpoint, boolean healthy, String took, String error) {}

    private record Answer<R extends Message>(String endpoint, R reply) {}

    /** What the endpoints answered, and the failure of the last one that did not. */
    private record Round<R extends Message>(
            List<Answer<R>> answers, @Nullable RpcFailure failure) {}

    private EndpointCommands() {}

    /** The configured endpoints or, with {@code --cluster}, the client URLs of all members. */
    static List<String> endpoints(Invocation call, Session.Settings settings) throws CommandFailure {
        if (!call.flags().bool("cluster")) return settings.config().endpoints();
        try (Session session = Session.open(call)) {
            MemberListRequest request =
                    MemberListRequest.newBuilder().setLinearizable(true).build();
            MemberListResponse list = session.client()
                    .unary(Rpc.memberList(), request, call.flags().nanos("command-timeout"));
            return list.getMembersList().stream()
                    .flatMap(member -> member.getClientURLsList().stream())
                    .toList();
        } catch (RpcFailure e) {
            throw Exits.error("failed to fetch endpoints from etcd cluster member list: " + e.text());
        }
    }

    /** Connects to one endpoint. A failed login fails the command. */
    static Client connect(Invocation call, Session.Settings settings, String endpoint) throws CommandFailure {
        return Connector.open(settings.config().at(List.of(endpoint)), call.console());
    }

    // ---- health

    static void health(Invocation call) throws CommandFailure, InterruptedException {
        Session.Settings settings = Session.Settings.of(call, false);
        List<String> endpoints = endpoints(call, settings);
        long nanos = call.flags().nanos("command-timeout");
        BlockingQueue<Health> answers = new LinkedBlockingQueue<>(Math.max(1, endpoints.size()));
        ClientConfig config =
                endpoints.size() > SYSTEM_THREADS_MAX ? settings.config().many() : settings.config();
        for (String endpoint : endpoints) {
            config.threads()
                    .newThread(() -> answers.add(probe(call, config.at(List.of(endpoint)), endpoint, nanos)))
                    .start();
        }
        List<Health> all = new ArrayList<>();
        for (int i = 0; i < endpoints.size(); i++) all.add(answers.take());
        print(settings.printer(), call, all);
        if (all.stream().anyMatch(h -> !h.error().isEmpty())) throw Exits.error("unhealthy cluster");
    }

    private static Health probe(Invocation call, ClientConfig config, String endpoint, long nanos) {
        long began = System.nanoTime();
        String error = "";
        try (Client client = Connector.connect(config, call.console(), new JsonLog(call.err(), "client"))) {
            error = error(client, nanos);
        } catch (RpcFailure e) {
            error = e.text();
        } catch (CommandFailure e) {
            error = String.valueOf(e.getMessage());
        }
        return new Health(endpoint, error.isEmpty(), GoDuration.format(System.nanoTime() - began), error);
    }

    private static String error(Client client, long nanos) {
        long end = System.nanoTime() + nanos;
        try {
            client.unary(Rpc.range(), PROBE, nanos);
        } catch (RpcFailure e) {
            if (!e.is("etcdserver: permission denied")) { // a member that can deny access is healthy
                return e.text();
            }
        }
        try {
            AlarmResponse alarms = client.unary(Rpc.alarm(), AlarmCommands.GET, Math.max(1, end - System.nanoTime()));
            StringBuilder active = new StringBuilder();
            for (AlarmMember alarm : alarms.getAlarmsList()) {
                if (alarm.getAlarm() != AlarmType.NONE) {
                    active.append(active.isEmpty() ? "Active Alarm(s): " : "")
                            .append(alarm.getAlarm())
                            .append(' ');
                }
            }
            return active.toString();
        } catch (RpcFailure e) {
            return "Unable to fetch the alarm list";
        }
    }

    private static void print(Printer printer, Invocation call, List<Health> all) throws CommandFailure {
        switch (printer.form()) {
            case SIMPLE -> {
                for (Health one : all) {
                    if (one.error().isEmpty()) {
                        call.out()
                                .line(one.endpoint() + " is healthy: successfully committed proposal: took = "
                                        + one.took());
                    } else {
                        call.err().line(one.endpoint() + " is unhealthy: failed to commit proposal: " + one.error());
                    }
                }
            }
            case FIELDS -> {
                for (Health one : all) {
                    printer.quoted("Endpoint", one.endpoint());
                    printer.field("Health", one.healthy());
                    printer.field("Took", one.took());
                    printer.field("Error", one.error());
                    call.out().line("");
                }
            }
            case JSON -> {
                List<JsonObject> json = new ArrayList<>();
                for (Health one : all) {
                    JsonObject health = new JsonObject()
                            .put("endpoint", one.endpoint())
                            .put("health", one.healthy())
                            .put("took", one.took());
                    json.add(one.error().isEmpty() ? health : health.put("error", one.error()));
                }
                call.out().line(json(json));
            }
            case TABLE -> {
                TextTable table = new TextTable("endpoint", "health", "took", "error");
                all.forEach(one -> table.row(one.endpoint(), Boolean.toString(one.healthy()), one.took(), one.error()));
                call.out().print(table.text());
            }
            case PROTOBUF -> throw printer.form().unsupported();
        }
    }

    // ---- status and hashkv

    /** Asks one endpoint after the other, and reports those that fail. */
    private static <Q extends Message, R extends Message> Round<R> askEach(
            Invocation call, Session.Settings settings, Method<Q, R> method, Q request, String what)
            throws CommandFailure {
        long nanos = call.flags().nanos("command-timeout");
        List<Answer<R>> answers = new ArrayList<>();
        @Nullable RpcFailure last = null;
        for (String endpoint : endpoints(call, settings)) {
            try (Client client = connect(call, settings, endpoint)) {
                answers.add(new Answer<>(endpoint, client.unary(method, request, nanos)));
            } catch (RpcFailure e) {
                call.err().line("Failed to get the " + what + " of endpoint " + endpoint + " (" + e.text() + ")");
                last = e;
            }
        }
        return new Round<>(answers, last);
    }

    static void status(Invocation call) throws CommandFailure {
        Session.Settings settings = Session.Settings.of(call, false);
        var round = askEach(call, settings, Rpc.status(), StatusRequest.getDefaultInstance(), "status");
        Printer printer = settings.printer();
        printer.form()
                .print(
                        call.out(),
                        STATUS_COLUMNS,
                        round.answers().stream()
                                .map(EndpointCommands::statusCells)
                                .toList(),
                        () -> json(round, "Status"),
                        () -> round.answers().forEach(one -> statusFields(printer, one)));
        if (round.failure() != null) throw CommandFailure.silent(Exits.ERROR);
    }

    private static String[] statusCells(Answer<StatusResponse> one) {
        StatusResponse s = one.reply();
        long unused = s.getDbSize() == 0 ? 0 : 100 - s.getDbSizeInUse() * 100 / s.getDbSize();
        return new String[] {
            one.endpoint(),
            Long.toHexString(s.getHeader().getMemberId()),
            s.getVersion(),
            s.getStorageVersion(),
            HumanBytes.format(s.getDbSize()),
            HumanBytes.format(s.getDbSizeInUse()),
            unused + "%",
            HumanBytes.format(s.getDbSizeQuota()),
            Boolean.toString(s.getLeader() == s.getHeader().getMemberId()),
            Boolean.toString(s.getIsLearner()),
            Long.toUnsignedString(s.getRaftTerm()),
            Long.toUnsignedString(s.getRaftIndex()),
            Long.toUnsignedString(s.getRaftAppliedIndex()),
            String.join(", ", s.getErrorsList()),
            s.getDowngradeInfo().getTargetVersion(),
            Boolean.toString(s.getDowngradeInfo().getEnabled())
        };
    }

    private static void statusFields(Printer printer, Answer<StatusResponse> one) {
        StatusResponse s = one.reply();
        printer.header(s.getHeader());
        printer.quoted("Version", s.getVersion());
        printer.quoted("StorageVersion", s.getStorageVersion());
        printer.field("DBSize", s.getDbSize());
        printer.field("DBSizeInUse", s.getDbSizeInUse());
        printer.field("DBSizeQuota", s.getDbSizeQuota());
        printer.field("Leader", Long.toUnsignedString(s.getLeader()));
        printer.field("IsLearner", s.getIsLearner());
        printer.field("RaftIndex", Long.toUnsignedString(s.getRaftIndex()));
        printer.field("RaftAppliedIndex", Long.toUnsignedString(s.getRaftAppliedIndex()));
        printer.field("Errors", "[" + String.join(" ", s.getErrorsList()) + "]");
        printer.quoted("Endpoint", one.endpoint());
        printer.quoted("DowngradeTargetVersion", s.getDowngradeInfo().getTargetVersion());
        printer.field("DowngradeEnabled", s.getDowngradeInfo().getEnabled());
        printer.out().line("");
    }

    static void hashkv(Invocation call) throws CommandFailure {
        Session.Settings settings = Session.Settings.of(call, false);
        HashKVRequest request = HashKVRequest.newBuilder()
                .setRevision(call.flags().number("rev"))
                .build();
        var round = askEach(call, settings, Rpc.hashKv(), request, "hash");
        Printer printer = settings.printer();
        printer.form()
                .print(
                        call.out(),
                        new String[] {"endpoint", "hash", "hash revision"},
                        round.answers().stream()
                                .map(EndpointCommands::hashCells)
                                .toList(),
                        () -> json(round, "HashKV"),
                        () -> round.answers().forEach(one -> hashFields(printer, one)));
        if (round.failure() != null) throw round.failure().exit(Exits.ERROR);
    }

    private static void hashFields(Printer printer, Answer<HashKVResponse> one) {
        printer.header(one.reply().getHeader());
        printer.quoted("Endpoint", one.endpoint());
        printer.field("Hash", Integer.toUnsignedString(one.reply().getHash()));
        printer.field("HashRevision", one.reply().getHashRevision());
        printer.out().line("");
    }

    private static String[] hashCells(Answer<HashKVResponse> one) {
        return new String[] {
            one.endpoint(),
            Integer.toUnsignedString(one.reply().getHash()),
            Long.toString(one.reply().getHashRevision())
        };
    }

    private static String json(Round<?> round, String field) {
        return json(round.answers().stream()
                .map(one -> new JsonObject().put("Endpoint", one.endpoint()).encoded(field, JsonForm.of(one.reply())))
                .toList());
    }

    private static String json(List<JsonObject> endpoints) {
        return endpoints.isEmpty() ? "null" : JsonObject.array(endpoints);
    }
}

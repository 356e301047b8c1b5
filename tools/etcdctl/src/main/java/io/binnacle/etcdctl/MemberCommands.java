package io.binnacle.etcdctl;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.TextTable;
import io.binnacle.command.UrlCheck;
import io.binnacle.command.WriteOut;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code member}. */
final class MemberCommands {
    private MemberCommands() {}

    static void add(Invocation call) throws CommandFailure {
        List<String> arguments = call.arguments();
        if (arguments.isEmpty()) throw Exits.badArguments("member name not provided");
        if (arguments.size() > 1) {
            StringBuilder hint = new StringBuilder("too many arguments");
            for (String word : arguments.subList(1, arguments.size())) {
                if (word.toLowerCase(Locale.ROOT).startsWith("http")) {
                    hint.append(", did you mean --peer-urls=").append(word);
                }
            }
            throw Exits.badArguments(hint.toString());
        }
        List<String> urls = urls(call);
        boolean learner = call.flags().bool("learner");
        try (Session session = Session.open(call)) {
            UrlCheck.list(call.flags().string("peer-urls"));
            MemberAddResponse reply = session.ask(
                    Rpc.memberAdd(),
                    MemberAddRequest.newBuilder()
                            .addAllPeerURLs(urls)
                            .setIsLearner(learner)
                            .build());
            print(session.printer(), reply, () -> simpleAdd(call, reply, arguments.getFirst(), learner));
        }
    }

    private static List<String> urls(Invocation call) throws CommandFailure {
        String urls = call.flags().string("peer-urls");
        if (urls.isEmpty()) throw Exits.badArguments("member peer urls not provided");
        return List.of(urls.split(",", -1));
    }

    private static void simpleAdd(Invocation call, MemberAddResponse reply, String name, boolean learner) {
        long id = reply.getMember().getID();
        List<String> cluster = new ArrayList<>();
        for (Member member : reply.getMembersList()) {
            for (String url : member.getPeerURLsList()) {
                cluster.add((member.getID() == id ? name : member.getName()) + "=" + url);
            }
        }
        call.out()
                .line("Member " + padded(id) + (learner ? " added as learner" : " added") + " to cluster "
                        + padded(reply.getHeader().getClusterId()))
                .line("")
                .line("ETCD_NAME=" + GoQuote.quote(name))
                .line("ETCD_INITIAL_CLUSTER=" + GoQuote.quote(String.join(",", cluster)))
                .line("ETCD_INITIAL_ADVERTISE_PEER_URLS="
                        + GoQuote.quote(call.flags().string("peer-urls")))
                .line("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    private static String padded(long id) {
        return String.format(Locale.ROOT, "%16s", Long.toHexString(id));
    }

    static void remove(Invocation call) throws CommandFailure {
        long id = id(call);
        try (Session session = Session.open(call)) {
            var reply = session.ask(
                    Rpc.memberRemove(),
                    MemberRemoveRequest.newBuilder().setID(id).build());
            changed(session, reply, id, "removed from");
        }
    }

    static void update(Invocation call) throws CommandFailure {
        long id = id(call);
        List<String> urls = urls(call);
        try (Session session = Session.open(call)) {
            UrlCheck.list(call.flags().string("peer-urls"));
            var reply = session.ask(
                    Rpc.memberUpdate(),
                    MemberUpdateRequest.newBuilder()
                            .setID(id)
                            .addAllPeerURLs(urls)
                            .build());
            changed(session, reply, id, "updated in");
        }
    }

    static void promote(Invocation call) throws CommandFailure {
        long id = id(call);
        try (Session session = Session.open(call)) {
            var reply = session.ask(
                    Rpc.memberPromote(),
                    MemberPromoteRequest.newBuilder().setID(id).build());
            changed(session, reply, id, "promoted in");
        }
    }

    private static void changed(Session session, Message reply, long id, String what) throws CommandFailure {
        String done = "Member " + padded(id) + " " + what + " cluster "
                + padded(Printer.headerOf(reply).getClusterId());
        print(session.printer(), reply, () -> session.call().out().line(done));
    }

    private static long id(Invocation call) throws CommandFailure {
        if (call.arguments().size() != 1) throw Exits.badArguments("member ID is not provided");
        try {
            return GoNumbers.parseUint(call.arguments().getFirst(), 16);
        } catch (GoNumbers.Malformed e) {
            throw Exits.badArguments("bad member ID arg (" + e.getMessage() + "), expecting ID in Hex");
        }
    }

    static void list(Invocation call) throws CommandFailure {
        boolean linearizable = !GetCommand.serializable(call.flags().string("consistency"), "l");
        try (Session session = Session.open(call)) {
            MemberListResponse reply = session.ask(
                    Rpc.memberList(),
                    MemberListRequest.newBuilder().setLinearizable(linearizable).build());
            Printer printer = session.printer();
            switch (printer.form()) {
                case TABLE -> {
                    TextTable table = new TextTable("id", "status", "name", "peer addrs", "client addrs", "is learner");
                    reply.getMembersList().forEach(member -> table.row(cells(member)));
                    call.out().print(table.text());
                }
                case FIELDS -> fields(printer, reply);
                case SIMPLE, JSON, PROTOBUF ->
                    print(
                            printer,
                            reply,
                            () -> reply.getMembersList()
                                    .forEach(member -> call.out().line(String.join(", ", cells(member)))));
            }
        }
    }

    private static String[] cells(Member member) {
        return new String[] {
            Long.toHexString(member.getID()),
            member.getName().isEmpty() ? "unstarted" : "started",
            member.getName(),
            String.join(",", member.getPeerURLsList()),
            String.join(",", member.getClientURLsList()),
            Boolean.toString(member.getIsLearner())
        };
    }

    private static void fields(Printer printer, MemberListResponse reply) {
        printer.header(reply.getHeader());
        for (Member member : reply.getMembersList()) {
            printer.id("ID", member.getID());
            printer.quoted("Name", member.getName());
            member.getPeerURLsList().forEach(url -> printer.quoted("PeerURL", url));
            member.getClientURLsList().forEach(url -> printer.quoted("ClientURL", url));
            printer.field("IsLearner", member.getIsLearner());
            printer.out().line("");
        }
    }

    /** Only member responses support hexadecimal ids in JSON. */
    private static void print(Printer printer, Message reply, Runnable simple) throws CommandFailure {
        if (printer.form() == WriteOut.JSON && printer.hex()) {
            printer.out().line(JsonForm.of(reply, true));
        } else {
            printer.print(reply, simple);
        }
    }
}

package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;

/** {@code alarm}. */
final class AlarmCommands {
    static final AlarmRequest GET =
            AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build();

    private AlarmCommands() {}

    static void list(Invocation call) throws CommandFailure {
        if (!call.arguments().isEmpty()) throw Exits.badArguments("alarm list command accepts no arguments");
        try (Session session = Session.open(call)) {
            print(session.printer(), session.ask(Rpc.alarm(), GET));
        }
    }

    static void disarm(Invocation call) throws CommandFailure {
        if (!call.arguments().isEmpty()) throw Exits.badArguments("alarm disarm command accepts no arguments");
        try (Session session = Session.open(call)) {
            AlarmResponse.Builder disarmed = AlarmResponse.newBuilder();
            for (AlarmMember alarm : session.ask(Rpc.alarm(), GET).getAlarmsList()) {
                AlarmRequest request = AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(alarm.getAlarm())
                        .build();
                disarmed.addAllAlarms(session.ask(Rpc.alarm(), request).getAlarmsList());
            }
            print(session.printer(), disarmed.build());
        }
    }

    private static void print(Printer printer, AlarmResponse reply) throws CommandFailure {
        printer.print(
                reply,
                () -> reply.getAlarmsList().forEach(alarm -> printer.out().line(text(alarm))),
                () -> {
                    printer.header(reply.getHeader());
                    for (AlarmMember alarm : reply.getAlarmsList()) {
                        printer.id("MemberID", alarm.getMemberID());
                        printer.field("AlarmType", alarm.getAlarm());
                        printer.out().line("");
                    }
                });
    }

    private static String text(AlarmMember alarm) {
        return "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + "  alarm:" + alarm.getAlarm();
    }
}

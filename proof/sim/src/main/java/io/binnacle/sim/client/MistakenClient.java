package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Violation;
import java.util.function.Predicate;

/** Asks about members, leases and alarms that do not exist. The state must refuse that, amid the real changes. */
final class MistakenClient extends Client {

    MistakenClient(Workload workload) {
        super(workload, "mistaken-client", 4 * SECOND);
    }

    void next() {
        after(2 * SECOND, this::act);
    }

    private void act() {
        switch (random.nextInt(7)) {
            case 0 -> draw(Rpc.memberRemove(), MemberRemoveRequest.newBuilder(), _ -> false);
            case 1 -> draw(Rpc.memberUpdate(), MemberUpdateRequest.newBuilder(), _ -> false);
            case 2 -> draw(Rpc.memberPromote(), MemberPromoteRequest.newBuilder(), _ -> false);
            case 3 -> draw(Rpc.leaseRevoke(), LeaseRevokeRequest.newBuilder(), _ -> false);
            case 4 -> draw(Rpc.leaseKeepAlive(), LeaseKeepAliveRequest.newBuilder(), kept -> kept.getTTL() == 0);
            case 5 -> draw(Rpc.leaseTimeToLive(), LeaseTimeToLiveRequest.newBuilder(), left -> left.getTTL() == -1);
            default -> alarm();
        }
    }

    private <T extends Message> void draw(Method<?, T> method, Message.Builder empty, Predicate<T> harmless) {
        send(
                new Method<>(method.path(), method.replies(), false),
                requests.draw(empty).build(),
                harmless);
    }

    private void alarm() {
        var alarm = requests.draw(AlarmRequest.newBuilder().setMemberID(Records.NOBODYS_ID));
        if (alarm.getAction() == AlarmAction.ACTIVATE) alarm.clearAlarm(); // any other would stop the cluster
        boolean lists = alarm.getAction() == AlarmAction.GET;
        send(Rpc.alarm(), alarm.build(), told -> lists || told.getAlarmsCount() == 0);
    }

    private <Q extends Message, T extends Message> void send(Method<Q, T> method, Q request, Predicate<T> harmless) {
        ask(anybody(), method, request, response -> {
            if (response != null && !harmless.test(response))
                throw new Violation("answers", method.path() + " answered " + request + " with " + response);
            next();
        });
    }
}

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
        after(2 * SECOND, () -> {
            switch (random.nextInt(7)) {
                case 0 ->
                    send(
                            Rpc.memberRemove(),
                            requests.draw(MemberRemoveRequest.newBuilder()).build(),
                            _ -> false);
                case 1 ->
                    send(
                            Rpc.memberUpdate(),
                            requests.draw(MemberUpdateRequest.newBuilder()).build(),
                            _ -> false);
                case 2 ->
                    send(
                            Rpc.memberPromote(),
                            requests.draw(MemberPromoteRequest.newBuilder()).build(),
                            _ -> false);
                case 3 ->
                    send(
                            Rpc.leaseRevoke(),
                            requests.draw(LeaseRevokeRequest.newBuilder()).build(),
                            _ -> false);
                case 4 ->
                    send(
                            Rpc.leaseKeepAlive(),
                            requests.draw(LeaseKeepAliveRequest.newBuilder()).build(),
                            kept -> kept.getTTL() == 0);
                case 5 ->
                    send(
                            Rpc.leaseTimeToLive(),
                            requests.draw(LeaseTimeToLiveRequest.newBuilder()).build(),
                            left -> left.getTTL() == -1);
                default -> alarm();
            }
        });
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

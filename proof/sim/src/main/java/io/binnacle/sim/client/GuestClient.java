package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.User;

/** Reads and writes keys that require a permission, whether or not its user currently has it. */
final class GuestClient extends Client {

    private static final long TIMEOUT_NANOS = 4_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 300_000_000L;

    private int values;

    GuestClient(Workload workload) {
        super(workload, "guest-client", TIMEOUT_NANOS);
    }

    void next() {
        after(PAUSE_NANOS_MAX, this::act);
    }

    private void act() {
        ByteString key = ByteString.copyFromUtf8(RightsPeriod.KEYS + random.nextInt(3));
        if (random.nextInt(3) == 0) {
            ask(Rpc.range(), RangeRequest.newBuilder().setKey(key).build());
        } else {
            ByteString value = ByteString.copyFromUtf8("g" + number + "-" + values++);
            ask(Rpc.put(), PutRequest.newBuilder().setKey(key).setValue(value).build());
        }
    }

    private <Q extends Message, T extends Message> void ask(Method<Q, T> method, Q request) {
        addresses.link(number, current()).user = User.GUEST;
        operate(current(), method, request, operation -> {
            if (operation.outcome() != Operation.Outcome.DONE && random.nextInt(4) == 0) at++;
            next();
        });
    }
}

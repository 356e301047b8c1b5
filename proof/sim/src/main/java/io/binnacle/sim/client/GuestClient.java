package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.User;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;

/** Reads and writes keys that require a permission, whether or not its user currently has it. */
final class GuestClient {

    private static final long TIMEOUT_NANOS = 4_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 300_000_000L;

    private final World world;
    private final Rpc rpc;
    private final Addresses addresses;
    private final Records records;
    private final int number;
    private final SplittableRandom random;
    private int at;
    private int values;

    GuestClient(World world, Addresses addresses, Records records, int number) {
        this.world = world;
        this.rpc = new Rpc(world);
        this.addresses = addresses;
        this.records = records;
        this.number = number;
        this.random = world.stream("guest-client-" + number);
        this.at = number;
    }

    void next() {
        if (!records.stopping()) world.after(1 + random.nextLong(PAUSE_NANOS_MAX), this::act);
    }

    private void act() {
        if (records.stopping()) return;
        ByteString key = ByteString.copyFromUtf8(RightsLog.KEYS + random.nextInt(3));
        if (random.nextInt(3) == 0) {
            ask("Range", RangeRequest.newBuilder().setKey(key).build(), RangeResponse.parser());
        } else {
            ByteString value = ByteString.copyFromUtf8("g" + number + "-" + values++);
            ask("Put", PutRequest.newBuilder().setKey(key).setValue(value).build(), PutResponse.parser());
        }
    }

    private <T extends Message> void ask(String method, Message request, Parser<T> parser) {
        Operation operation = new Operation(number, request, world.now());
        records.add(operation);
        Host host = addresses.hosts().get(at % addresses.hosts().size());
        ClientLink link = addresses.link(number, host);
        link.user(User.GUEST);
        rpc.unary(host, link, "/etcdserverpb.KV/" + method, request, parser, TIMEOUT_NANOS, answer -> {
            switch (answer) {
                case Rpc.Answered<T>(T response) -> {
                    operation.done(response, world.now());
                    records.completed(operation);
                }
                case Rpc.Failed<T>(var status) -> {
                    operation.failed(status, world.now());
                    if (random.nextInt(4) == 0) at++;
                }
            }
            next();
        });
    }
}

package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Fills the database until the cluster rejects writes, then frees space as etcd's manual describes: delete, compact,
 * defragment, disarm.
 */
final class SpaceClient {

    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT_NANOS = 5 * SECOND;
    private static final ByteString FROM = ByteString.copyFromUtf8("big/");
    private static final ByteString TO = ByteString.copyFromUtf8("big0"); // '/' + 1
    private static final int VALUE_BYTES = 20_000;
    /**
     * Several rounds may be needed, since other clients keep writing and members start with files that were not
     * defragmented.
     */
    private static final int ROUNDS_MAX = 10;

    private final World world;
    private final Rpc rpc;
    private final Addresses addresses;
    private final Records records;
    private final int number;
    private final SplittableRandom random;
    /** The revision up to which the history is known, and so may be compacted. */
    private final LongSupplier knownRevision;
    /** Whether a disarm request with an unknown outcome may still be in flight. */
    private boolean stray;

    private int values;
    private int rounds;

    SpaceClient(World world, Addresses addresses, Records records, int number, LongSupplier knownRevision) {
        this.world = world;
        this.rpc = new Rpc(world);
        this.addresses = addresses;
        this.records = records;
        this.number = number;
        this.random = world.stream("space-client-" + number);
        this.knownRevision = knownRevision;
    }

    void next() {
        if (!records.stopping()) later(this::fill);
    }

    private void later(Runnable step) {
        world.after(SECOND / 20 + random.nextLong(SECOND / 2), step);
    }

    private Host anybody() {
        return addresses.hosts().get(random.nextInt(addresses.hosts().size()));
    }

    /** Sends a request. On failure the callback gets null. */
    private <T extends Message> void ask(Host host, String method, Message request, Parser<T> parser, Heard<T> then) {
        rpc.unary(
                host,
                addresses.link(number, host),
                "/etcdserverpb." + method,
                request,
                parser,
                TIMEOUT_NANOS,
                answer -> then.of(answer instanceof Rpc.Answered<T>(T response) ? response : null));
    }

    /** Sends a request and records it as an operation that the history must explain. */
    private <T extends Message> void change(
            String method, Message request, Parser<T> parser, Consumer<Operation> then) {
        Operation operation = new Operation(number, request, world.now());
        records.add(operation);
        Host host = anybody();
        rpc.unary(
                host,
                addresses.link(number, host),
                "/etcdserverpb.KV/" + method,
                request,
                parser,
                TIMEOUT_NANOS,
                answer -> {
                    switch (answer) {
                        case Rpc.Answered<T>(T response) -> {
                            operation.done(response, world.now());
                            records.completed(operation);
                        }
                        case Rpc.Failed<T>(var status) -> operation.failed(status, world.now());
                    }
                    then.accept(operation);
                });
    }

    private void fill() {
        String value = number + "-" + values++ + "-" + "x".repeat(random.nextInt(VALUE_BYTES));
        PutRequest put = PutRequest.newBuilder()
                .setKey(FROM.concat(ByteString.copyFromUtf8(String.valueOf(random.nextInt(30)))))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        change("Put", put, PutResponse.parser(), done -> {
            if (done.outcome() == Operation.Outcome.DONE) rounds = 0;
            if (!done.lacksSpace()) {
                next();
                return;
            }
            records.spaces().full(true);
            later(() -> alarms(this::makeRoom));
        });
    }

    private void alarms(Consumer<AlarmResponse> then) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.GET)
                .build();
        ask(anybody(), "Maintenance/Alarm", request, AlarmResponse.parser(), alarms -> {
            if (alarms == null) {
                later(() -> alarms(then));
            } else {
                then.accept(alarms);
            }
        });
    }

    private void makeRoom(AlarmResponse alarms) {
        // the member is behind, or the alarm was lost
        if (alarms.getAlarmsCount() == 0) {
            records.spaces().full(false);
            next();
            return;
        }
        if (++rounds > ROUNDS_MAX) {
            throw new Violation("quota", "still out of space after " + ROUNDS_MAX + " rounds of reclaiming it");
        }
        long knownNanos = world.now();
        later(() -> delete(knownNanos));
    }

    private void delete(long knownNanos) {
        DeleteRangeRequest request =
                DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(TO).build();
        change("DeleteRange", request, DeleteRangeResponse.parser(), deleted -> {
            if (deleted.outcome() == Operation.Outcome.DONE) {
                later(() -> compact(knownNanos, Records.revision(deleted)));
            } else {
                later(() -> delete(knownNanos));
            }
        });
    }

    private void compact(long knownNanos, long from) {
        long revision = knownRevision.getAsLong();
        if (revision < from) {
            later(() -> compact(knownNanos, from));
            return;
        }
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        change("Compact", request, CompactionResponse.parser(), compacted -> {
            // rejected if others have compacted further
            boolean done = compacted.outcome() != Operation.Outcome.UNKNOWN;
            later(
                    done
                            ? () -> defragment(knownNanos, new ArrayDeque<>(addresses.hosts()))
                            : () -> compact(knownNanos, from));
        });
    }

    private void defragment(long knownNanos, ArrayDeque<Host> remaining) {
        Host host = remaining.poll();
        if (host == null) {
            if (!stray) records.spaces().add(new SpaceLog.Full(knownNanos, world.now()));
            disarm();
            return;
        }
        ask(
                host,
                "Maintenance/Defragment",
                DefragmentRequest.getDefaultInstance(),
                DefragmentResponse.parser(),
                _ -> later(() -> defragment(knownNanos, remaining)));
    }

    /** Disarms all current alarms. A member that raises a new one is still out of space. */
    private void disarm() {
        alarms(raised -> disarm(new ArrayDeque<>(raised.getAlarmsList())));
    }

    private void disarm(ArrayDeque<AlarmMember> remaining) {
        AlarmMember alarm = remaining.peek();
        if (alarm == null) {
            alarms(this::makeRoom);
            return;
        }
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setAlarm(alarm.getAlarm())
                .setMemberID(alarm.getMemberID())
                .build();
        ask(anybody(), "Maintenance/Alarm", request, AlarmResponse.parser(), disarmed -> {
            if (disarmed == null) {
                stray = true;
            } else {
                remaining.remove();
            }
            later(() -> disarm(remaining));
        });
    }
}

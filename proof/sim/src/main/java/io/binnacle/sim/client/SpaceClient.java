package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Fills the database until the cluster rejects writes, then frees space as etcd's manual describes: delete, compact,
 * defragment, disarm.
 */
final class SpaceClient extends Client {

    private static final long TIMEOUT_NANOS = 5 * SECOND;
    private static final ByteString FROM = ByteString.copyFromUtf8("big/");
    private static final ByteString TO = ByteString.copyFromUtf8("big0"); // '/' + 1
    private static final int VALUE_BYTES = 20_000;
    /**
     * Several rounds may be needed, since other clients keep writing and members start with files that were not
     * defragmented.
     */
    private static final int ROUNDS_MAX = 10;

    /** Whether a disarm request with an unknown outcome may still be in flight. */
    private boolean stray;

    private int values;
    private int rounds;

    SpaceClient(Workload workload) {
        super(workload, "space-client", TIMEOUT_NANOS);
    }

    void next() {
        if (!records.stopping()) later(this::fill);
    }

    private void later(Runnable step) {
        world.after(SECOND / 20 + random.nextLong(SECOND / 2), step);
    }

    private void fill() {
        String value = number + "-" + values++ + "-" + "x".repeat(random.nextInt(VALUE_BYTES));
        PutRequest put = PutRequest.newBuilder()
                .setKey(FROM.concat(ByteString.copyFromUtf8(String.valueOf(random.nextInt(30)))))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        operate(anybody(), Rpc.put(), put, done -> {
            if (done.outcome() == Operation.Outcome.DONE) rounds = 0;
            if (!done.lacksSpace()) {
                next();
                return;
            }
            records.spaces.full(true);
            later(() -> alarms(this::makeRoom));
        });
    }

    private void alarms(Consumer<AlarmResponse> then) {
        ask(anybody(), Rpc.alarm(), AlarmRequest.getDefaultInstance(), alarms -> {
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
            records.spaces.full(false);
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
        operate(anybody(), Rpc.delete(), request, deleted -> {
            if (deleted.outcome() == Operation.Outcome.DONE) {
                later(() -> compact(knownNanos, deleted.revision()));
            } else {
                later(() -> delete(knownNanos));
            }
        });
    }

    private void compact(long knownNanos, long from) {
        long revision = workload.knownRevision();
        if (revision < from) {
            later(() -> compact(knownNanos, from));
            return;
        }
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        operate(anybody(), Rpc.compact(), request, compacted -> {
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
            if (!stray) records.spaces.add(new SpaceLog.Full(knownNanos, world.now()));
            // All current alarms. A member that raises a new one is still out of space.
            alarms(raised -> disarm(new ArrayDeque<>(raised.getAlarmsList())));
            return;
        }
        defragment(host, _ -> later(() -> defragment(knownNanos, remaining)));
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
        ask(anybody(), Rpc.alarm(), request, disarmed -> {
            if (disarmed == null) {
                stray = true;
            } else {
                remaining.remove();
            }
            later(() -> disarm(remaining));
        });
    }
}

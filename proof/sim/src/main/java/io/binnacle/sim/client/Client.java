package io.binnacle.sim.client;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What all clients share: their surroundings, their choice of a host, and their unary calls. */
abstract class Client {
    /** A callback that receives the response, or null if there was none. */
    @FunctionalInterface
    interface Heard<T> {
        void of(@Nullable T response);
    }

    static final long SECOND = 1_000_000_000L;

    final Workload workload;
    final World world;
    final Addresses addresses;
    final Records records;
    final int number;
    final SplittableRandom random;
    /** Selects the {@link #current} host. A client raises it to move on to another. */
    int at;

    private final long timeoutNanos;

    /** Takes the workload's next number, which together with {@code name} selects the client's random stream. */
    Client(Workload workload, String name, long timeoutNanos) {
        this.workload = workload;
        this.world = workload.world;
        this.addresses = workload.addresses;
        this.records = workload.records();
        this.number = workload.nextNumber();
        this.random = world.stream(name + "-" + number);
        this.at = number;
        this.timeoutNanos = timeoutNanos;
    }

    /** Takes a step after a random pause, unless the clients are told to stop before it. */
    final void after(long pauseNanosMax, Runnable step) {
        if (records.stopping()) return;
        world.after(1 + random.nextLong(pauseNanosMax), () -> {
            if (!records.stopping()) step.run();
        });
    }

    final Host current() {
        return addresses.hosts().get(at % addresses.hosts().size());
    }

    final Host anybody() {
        return addresses.hosts().get(random.nextInt(addresses.hosts().size()));
    }

    /** Calls a method by its whole path, with a timeout of its own. */
    final <T extends Message> void callPath(
            Host host, String path, Message request, Parser<T> parser, long nanos, Consumer<Rpc.Answer<T>> then) {
        new Rpc(world).unary(host, addresses.link(number, host), path, request, parser, nanos, then);
    }

    /** Calls a method of {@code etcdserverpb}, such as {@code KV/Put}. */
    final <T extends Message> void call(
            Host host, String method, Message request, Parser<T> parser, Consumer<Rpc.Answer<T>> then) {
        callPath(host, "/etcdserverpb." + method, request, parser, timeoutNanos, then);
    }

    /** Like {@link #call}, where the reason of a failure does not matter. */
    final <T extends Message> void ask(Host host, String method, Message request, Parser<T> parser, Heard<T> then) {
        call(host, method, request, parser, answer -> {
            then.of(answer instanceof Rpc.Answered<T>(T response) ? response : null);
        });
    }

    final void defragment(Host host, Heard<DefragmentResponse> then) {
        ask(host, "Maintenance/Defragment", DefragmentRequest.getDefaultInstance(), DefragmentResponse.parser(), then);
    }

    /** Calls a method of the KV service, and records it as an operation that the history must explain. */
    final <T extends Message> void operate(
            Host host, String method, Message request, Parser<T> parser, Consumer<Operation> then) {
        Operation operation = new Operation(number, request, world.now());
        records.add(operation);
        call(host, "KV/" + method, request, parser, answer -> {
            if (operation.ended(answer, world.now())) records.completed(operation);
            then.accept(operation);
        });
    }
}

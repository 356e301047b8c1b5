package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.ClientLink;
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
    final Requests requests;
    final int number;
    final SplittableRandom random;
    /** Selects the {@link #current} host. A client raises it to move on to another. */
    int at;

    /** Null for root. */
    @Nullable
    Guest guest;

    private final long timeoutNanos;

    /** Takes the workload's next number, which together with {@code name} selects the client's random stream. */
    Client(Workload workload, String name, long timeoutNanos) {
        this.workload = workload;
        this.world = workload.world;
        this.addresses = workload.addresses;
        this.records = workload.records();
        this.requests = workload.requests;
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

    final ClientLink link(Host host) {
        ClientLink link = addresses.link(number, host);
        if (guest != null) guest.present(link);
        return link;
    }

    /** Begins the record of a call, which is kept if it is a guest's. */
    final Access access(Host host, Message request) {
        Operation operation = new Operation(number, request, world.now());
        if (guest == null) return new Access(host.number(), "root", null, operation);
        String user = guest.hasCertificate() || guest.login != null ? guest.name : "";
        records.accesses.add(new Access(host.number(), user, guest.login, operation));
        return records.accesses.getLast();
    }

    /** Calls a method with a timeout of its own. */
    final <Q extends Message, T extends Message> void call(
            Host host, Method<Q, T> method, Q request, long nanos, Consumer<Answer<T>> then) {
        Operation access = access(host, request).operation();
        new Caller(world).unary(host, link(host), method, request, nanos, answer -> {
            access.ended(answer, world.now());
            then.accept(answer);
        });
    }

    final <Q extends Message, T extends Message> void call(
            Host host, Method<Q, T> method, Q request, Consumer<Answer<T>> then) {
        call(host, method, request, timeoutNanos, then);
    }

    /** Like {@link #call}, where the reason of a failure does not matter. */
    final <Q extends Message, T extends Message> void ask(Host host, Method<Q, T> method, Q request, Heard<T> then) {
        call(host, method, request, answer -> {
            then.of(answer instanceof Answer.Answered<T>(T response) ? response : null);
        });
    }

    final void defragment(Host host, Heard<DefragmentResponse> then) {
        ask(host, Rpc.defragment(), DefragmentRequest.getDefaultInstance(), then);
    }

    /** Calls a method of the KV service, and records it as an operation that the history must explain. */
    final <Q extends Message, T extends Message> void operate(
            Host host, Method<Q, T> method, Q request, Consumer<Operation> then) {
        Operation operation = new Operation(number, request, world.now());
        records.operations.add(operation);
        call(host, method, request, answer -> {
            if (operation.ended(answer, world.now())) records.completed(operation);
            then.accept(operation);
        });
    }
}

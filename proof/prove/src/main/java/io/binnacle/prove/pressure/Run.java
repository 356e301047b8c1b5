package io.binnacle.prove.pressure;

import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** One workload and the light client on one site. For one thread, which starts those of the clients. */
final class Run implements AutoCloseable {
    /** Several times what a workload needs on a busy machine. */
    private static final Duration PHASE_MAX = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private record Part(Role role, Clients clients, GrpcConnection writer, Tally tally) {}

    private final Site site;
    private final InetSocketAddress address;
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, Tally> tallies = new LinkedHashMap<>();
    private final Tally lightTally = new Tally(Role.Pace.FAST);
    private final LightClient light;

    Run(Workload workload, Site site, InetSocketAddress address) {
        this.site = site;
        this.address = address;
        InetSocketAddress reliable = site.reliableAddress();
        AtomicLong compacted = new AtomicLong();
        for (Role role : workload.roles()) {
            String name = "role " + (parts.size() + 1);
            String prefix = "/" + name + "/";
            Clients clients = switch (role) {
                case Role.Calls calls -> new Callers(calls, prefix, compacted);
                case Role.Watches watches -> Watchers.of(watches, prefix, compacted);
                case Role.Deletions deletions -> Watchers.of(deletions, prefix, compacted);
                case Role.Leases leases -> new LeaseHolders(leases);
                case Role.HungMember hung -> new HungMemberWriters(hung, prefix, site::hangFollower);
            };
            Tally tally = new Tally(role.access().pace());
            tallies.put(name + ", " + role, tally);
            parts.add(
                    new Part(role, clients, new GrpcConnection(reliable, grpc -> grpc, tally::loseConnection), tally));
        }
        tallies.put(Outcome.LIGHT, lightTally);
        // etcd's proxy answers a renewal only with the next of its own, a third of the time to live later.
        light = new LightClient(reliable, workload.route() != Workload.Route.PROXY, lightTally);
    }

    /** Writes the roles' data, one request at a time. */
    void prepare() throws IOException {
        Tally tally = new Tally(Role.Pace.FAST);
        Runnable all = () -> tally.count(() -> {
            for (Part part : parts) part.clients.prepare(part.writer);
            light.prepare();
        });
        runAll(List.of(all));
        if (!tally.isFlawless()) throw new IOException("before the workload began, it " + tally + site.warnings());
    }

    Outcome run() throws IOException {
        AtomicLong running = new AtomicLong(parts.size());
        Runnable workload = () -> Group.together(parts.size(), number -> {
            run(parts.get(number));
            running.decrementAndGet();
        });
        long beganNanos = System.nanoTime();
        runAll(List.of(workload, () -> lightTally.count(() -> accompany(() -> running.get() > 0))));
        Duration took = Duration.ofNanos(System.nanoTime() - beganNanos);
        Optional<String> outage = site.outage();
        if (outage.isEmpty()) runAll(List.of(() -> parts.forEach(this::verify)));
        boolean allRead = parts.stream().noneMatch(part -> part.role.access().pace() == Role.Pace.PAUSED);
        return new Outcome(tallies, took, light.longest(), outage, allRead && site.hasEvicted(), site.warnings());
    }

    private void run(Part part) {
        try (Group group = new Group(address, part.role.access(), part.tally)) {
            part.clients.run(group, part.writer, part.tally);
        } catch (IOException noRelay) {
            throw new UncheckedIOException(noRelay);
        }
    }

    /** On a connection of its own, since the role's may have been closed. */
    private void verify(Part part) {
        try (Connection reader = new GrpcConnection(site.reliableAddress(), grpc -> grpc, () -> {})) {
            part.tally.require(() -> part.clients.verify(reader));
        }
    }

    private void accompany(BooleanSupplier running) throws IOException, InterruptedException {
        do {
            light.round();
            Thread.sleep(POLL_INTERVAL);
        } while (running.getAsBoolean());
    }

    /** Runs each task on a platform thread. Interrupts them when the time is up or a server process has ended. */
    private void runAll(List<Runnable> tasks) {
        List<? extends Future<?>> running;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            running = tasks.stream().map(threads::submit).toList();
            threads.shutdown();
            long endNanos = System.nanoTime() + PHASE_MAX.toNanos();
            while (!threads.isTerminated() && site.isRunning() && System.nanoTime() < endNanos) {
                Waiting.pause(POLL_INTERVAL);
            }
            threads.shutdownNow();
        }
        Group.rethrow(running);
    }

    @Override
    public void close() {
        light.close();
        parts.forEach(part -> part.writer.close());
    }
}

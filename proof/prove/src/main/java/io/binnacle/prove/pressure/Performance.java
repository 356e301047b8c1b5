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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** One crowd and the light client on one site. For one thread, which starts those of the clients. */
final class Performance implements AutoCloseable {
    /** Several times what a crowd needs on a busy machine. */
    private static final Duration PHASE_MAX = Duration.ofSeconds(60);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private record Part(Role role, Player player, GrpcConnection writer, Tally tally) {}

    private final Site site;
    private final InetSocketAddress address;
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, Tally> tallies = new LinkedHashMap<>();
    private final Tally lightTally = new Tally();
    private final LightClient light;

    Performance(Crowd crowd, Site site, InetSocketAddress address) {
        this.site = site;
        this.address = address;
        AtomicLong compacted = new AtomicLong();
        for (Role role : crowd.roles()) {
            String name = "role " + (parts.size() + 1);
            String prefix = "/" + name + "/";
            Player player = switch (role) {
                case Role.Calls calls -> new Callers(calls, prefix, compacted);
                case Role.Watches watches -> Watchers.of(watches, prefix, compacted);
                case Role.Deletions deletions -> Watchers.of(deletions, prefix, compacted);
                case Role.Leases leases -> new LeaseHolders(leases);
            };
            Tally tally = new Tally();
            tallies.put(name + ", " + role, tally);
            parts.add(new Part(role, player, new GrpcConnection(address, grpc -> grpc, tally::loseConnection), tally));
        }
        tallies.put(Outcome.LIGHT, lightTally);
        // etcd's proxy answers a renewal only with the next of its own, a third of the time to live later.
        light = new LightClient(address, crowd.route() != Crowd.Route.PROXY, lightTally);
    }

    /** Writes the roles' data, one request at a time. */
    void prepare() throws IOException {
        Tally tally = new Tally();
        Runnable all = () -> tally.count(() -> {
            for (Part part : parts) part.player.prepare(part.writer);
            light.prepare();
        });
        run(List.of(all));
        if (!tally.isFlawless()) throw new IOException("before the crowd began, it " + tally + site.warnings());
    }

    Outcome play() throws IOException {
        AtomicLong playing = new AtomicLong(parts.size());
        Runnable crowd = () -> Group.together(parts.size(), number -> {
            play(parts.get(number));
            playing.decrementAndGet();
        });
        long beganNanos = System.nanoTime();
        run(List.of(crowd, () -> lightTally.count(() -> accompany(() -> playing.get() > 0))));
        Duration took = Duration.ofNanos(System.nanoTime() - beganNanos);
        boolean allRead = parts.stream().noneMatch(part -> part.role.access().pace() == Role.Pace.PAUSED);
        return new Outcome(
                tallies, took, light.longest(), site.outage(), allRead && site.hasEvicted(), site.warnings());
    }

    private void play(Part part) {
        try (Group group = new Group(address, part.role.access(), part.tally)) {
            part.player.play(group, part.writer, part.tally);
        } catch (IOException noRelay) {
            throw new UncheckedIOException(noRelay);
        }
    }

    private void accompany(BooleanSupplier playing) throws IOException, InterruptedException {
        do {
            light.round();
            Thread.sleep(BETWEEN_LOOKS);
        } while (playing.getAsBoolean());
    }

    /** Runs each task on a platform thread. Interrupts them when the time is up or a server process has ended. */
    private void run(List<Runnable> tasks) {
        List<? extends Future<?>> running;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            running = tasks.stream().map(threads::submit).toList();
            threads.shutdown();
            long endNanos = System.nanoTime() + PHASE_MAX.toNanos();
            while (!threads.isTerminated() && site.isRunning() && System.nanoTime() < endNanos) {
                Waiting.pause(BETWEEN_LOOKS);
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

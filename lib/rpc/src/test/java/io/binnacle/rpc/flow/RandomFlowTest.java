package io.binnacle.rpc.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.rpc.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs crowds of clients against the buffers, from a seed, and holds them to three laws:
 *
 * <ol>
 *   <li>No client is closed that keeps sending and reading, however slowly. All its calls are answered.
 *   <li>A client whose messages are smaller than the crowd's never waits.
 *   <li>Everything is given back, also by a client that has stopped in some calls and goes on making small ones.
 * </ol>
 */
@Tag("slow")
class RandomFlowTest {

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int STEPS_PER_TICK = 5;
    private static final int STEPS_MAX = 200_000;

    private int waits;
    private int evictions;

    @Test
    void crowdsKeepTheThreeLaws() {
        long first = Seed.value();
        int runs = Seed.count(150, 5_000);
        for (int run = 0; run < runs; run++) new World(first + run).run();
        if (runs < 100) return; // a few seeds need not reach every case
        assertThat(waits).as("waits").isPositive();
        assertThat(evictions).as("evictions").isPositive();
    }

    private final class World {
        final long seed;
        final SplittableRandom random;
        final Buffers buffers;
        final int smallestBytes;
        final int largestBytes;
        final List<Host> hosts = new ArrayList<>();
        final List<Client> crowd = new ArrayList<>();
        int step;

        World(long seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
            this.buffers = new Buffers(random.nextInt(1 << 20, 64 << 20));
            this.smallestBytes = random.nextInt(3000, 30_000);
            this.largestBytes = smallestBytes << random.nextInt(1, 7);
        }

        void run() {
            for (int left = random.nextInt(1, 4); left > 0; left--) hosts.add(new Host(this));
            for (int left = random.nextInt(1, 60); left > 0; left--) crowd.add(crowdClient());
            Client light = new Client(this, Integer.MAX_VALUE, Integer.MAX_VALUE, false);
            while (crowd.stream().anyMatch(Client::isOwedAnswers)) {
                assertThat(step++).as("seed %d: steps", seed).isLessThan(STEPS_MAX);
                if (light.calls.isEmpty()) light.calls.add(lightCall(light));
                hosts.forEach(Host::step);
                // Each half may admit one message that is too long, and as much again beside clients that have stopped.
                long heldMax = 2 * (buffers.bytesMax() + (2L << 20));
                assertThat(buffers.requests.usedBytes() + buffers.responses.usedBytes())
                        .as("seed %d: permitted bytes", seed)
                        .isLessThanOrEqualTo(heldMax);
                assertThat(light.waited)
                        .as("seed %d: the light client waited", seed)
                        .isFalse();
            }
            // Only those that have stopped are closed, so that the others show what their calls have left behind.
            for (Client each : crowd) if (each.stopStep < Integer.MAX_VALUE) each.close();
            light.close();
            hosts.forEach(host -> host.loop.pass(5000));
            assertThat(buffers.usedBytes()).as("seed %d: bytes left", seed).isZero();
            assertThat(List.of(buffers.requests, buffers.responses))
                    .as("seed %d: nobody waits", seed)
                    .allMatch(each -> each.poorestBytes() == Long.MAX_VALUE);
        }

        private Client crowdClient() {
            int bytesPerStep = Math.max(500, largestBytes >> random.nextInt(8));
            int stopStep = random.nextInt(4) == 0 ? random.nextInt(200) : Integer.MAX_VALUE;
            Client client = new Client(this, bytesPerStep, stopStep, random.nextInt(4) == 0);
            for (int left = random.nextInt(1, 1 << random.nextInt(1, 7)); left > 0; left--) {
                client.calls.add(new Exchange(client, random.nextInt(100), crowdBytes(), crowdBytes()));
            }
            return client;
        }

        private int crowdBytes() {
            return random.nextInt(3) == 0 ? 100 : random.nextInt(smallestBytes, largestBytes);
        }

        /** The crowd leaves seven times its smallest message of the reserve, which is an eighth of the buffers. */
        private Exchange lightCall(Client light) {
            int bytesMax = (int) Math.min(smallestBytes * 7L, buffers.bytesMax() / 8) / Budget.HEADROOM;
            return new Exchange(light, step, random.nextInt(1, bytesMax), random.nextInt(1, bytesMax));
        }
    }

    /** An event loop, which is sometimes held up for longer than a client may be silent. */
    private static final class Host {
        final World world;
        final ManualLoop loop = ManualLoop.inTurns(() -> 0);
        final Buffers.Ticker ticker;
        final List<Client> clients = new ArrayList<>();
        int pausedSteps;
        int steps;

        Host(World world) {
            this.world = world;
            this.ticker = world.buffers.new Ticker();
        }

        void step() {
            if (world.random.nextInt(1000) == 0) pausedSteps = world.random.nextInt(200);
            if (pausedSteps-- > 0) return;
            loop.jump(STEP_NANOS);
            clients.forEach(Client::step);
            if (++steps % STEPS_PER_TICK == 0) ticker.tick();
        }
    }

    /** One connection. It shares its speed among its calls, and may give some of them up. */
    private final class Client {
        final World world;
        final Host host;
        final Buffers.Account account;
        final List<Exchange> calls = new ArrayList<>();
        final int bytesPerStep;
        final int stopStep;
        final boolean impatient;
        boolean waited;

        Client(World world, int bytesPerStep, int stopStep, boolean impatient) {
            this.world = world;
            this.host = world.hosts.get(world.random.nextInt(world.hosts.size()));
            this.bytesPerStep = bytesPerStep;
            this.stopStep = stopStep;
            this.impatient = impatient;
            this.account = host.ticker.open(this::evicted);
            host.clients.add(this);
        }

        private void evicted() {
            assertThat(world.step)
                    .as("seed %d: a moving client was closed", world.seed)
                    .isGreaterThan(stopStep);
            evictions++;
            host.loop.execute(this::close);
        }

        void close() {
            account.close();
            List.copyOf(calls).forEach(Exchange::end);
        }

        boolean isOwedAnswers() {
            return stopStep == Integer.MAX_VALUE && !calls.isEmpty();
        }

        /** Takes a response on another stream, as for a lease or a get. */
        private void chatter() {
            ResponseBuffer other = new ResponseBuffer(account);
            int bytes = world.random.nextInt(1, 3000);
            other.queue(bytes);
            other.queue(-bytes);
        }

        void step() {
            for (Exchange each : List.copyOf(calls)) each.serve();
            if (world.step >= stopStep && account.backlogBytes() > 0) chatter();
            if (world.step >= stopStep || calls.isEmpty()) return;
            if (impatient && world.random.nextInt(20) == 0) {
                calls.get(world.random.nextInt(calls.size())).end();
            }
            List<Exchange> moving =
                    calls.stream().filter(Exchange::awaitsClient).toList();
            for (Exchange each : moving) each.move(Math.ceilDiv(bytesPerStep, moving.size()));
        }
    }

    private enum Phase {
        UNSENT,
        WAITING,
        ARRIVING,
        SERVED,
        LEAVING,
        ENDED
    }

    /** One call, as a transport and a service drive it. */
    private final class Exchange {
        final Client client;
        final RequestBuffer request;
        final ResponseBuffer response;
        final int requestBytes;
        final int responseBytes;
        Phase phase = Phase.UNSENT;
        int dueStep;
        int arrivedBytes;

        Exchange(Client client, int dueStep, int requestBytes, int responseBytes) {
            this.client = client;
            this.request = new RequestBuffer(client.account);
            this.response = new ResponseBuffer(client.account);
            this.dueStep = dueStep;
            this.requestBytes = requestBytes;
            this.responseBytes = responseBytes;
        }

        void serve() {
            if (client.world.step < dueStep) return;
            if (phase == Phase.UNSENT && client.world.step < client.stopStep) {
                phase = Phase.WAITING;
                if (granted(request.reserve(requestBytes, client.host.loop, this::read))) read();
            } else if (phase == Phase.SERVED) {
                respond();
            }
        }

        private boolean granted(boolean atOnce) {
            if (!atOnce) waits++;
            client.waited |= !atOnce;
            return atOnce;
        }

        private void read() {
            if (phase != Phase.ENDED) phase = Phase.ARRIVING;
        }

        private void respond() {
            phase = Phase.WAITING;
            if (!granted(response.admits(responseBytes, client.host.loop, this::readAgain))) return;
            response.queue(responseBytes);
            response.sent();
            request.cancel(); // a call ends once its response is handed over, whether or not the client takes it
            phase = Phase.LEAVING;
        }

        /** A service may read on another thread, and may take longer than its credit lasts. */
        private void readAgain() {
            if (phase == Phase.ENDED) return;
            phase = Phase.SERVED;
            dueStep = client.world.step + client.world.random.nextInt(25);
            if (client.world.random.nextBoolean()) respond();
        }

        boolean awaitsClient() {
            return phase == Phase.ARRIVING || phase == Phase.LEAVING;
        }

        void move(int bytes) {
            if (phase == Phase.LEAVING) {
                response.queue(-Math.min(bytes, response.queuedBytes()));
                if (response.queuedBytes() == 0) end();
                return;
            }
            arrivedBytes += Math.min(bytes, requestBytes - arrivedBytes);
            client.account.received();
            request.hold(arrivedBytes);
            if (arrivedBytes < requestBytes) return;
            request.hold(0);
            request.serve(requestBytes);
            phase = Phase.SERVED;
            dueStep = client.world.step + client.world.random.nextInt(client.world.random.nextInt(10) == 0 ? 100 : 3);
        }

        void end() {
            phase = Phase.ENDED;
            client.calls.remove(this);
            request.hold(0);
            request.cancel();
            response.cancel();
            response.queue(-response.queuedBytes());
        }
    }
}

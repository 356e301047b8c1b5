package io.binnacle.prove.pressure;

import io.binnacle.prove.pressure.Role.Access;
import io.binnacle.prove.pressure.Role.Pace;
import io.binnacle.prove.pressure.Role.Request;
import io.binnacle.prove.process.Hardware;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** A machine, and the clients that meet on it. Every server process gets such a machine to itself. */
record Workload(Hardware hardware, Route route, List<Role> roles) {

    /** etcd's limit on a request, less room for its keys. */
    private static final int VALUE_BYTES_MAX = (3 << 19) - 512;
    /** Within the 4 MiB that a gRPC client takes by default. */
    private static final int LIST_BYTES_MAX = 3_800_000;

    /** For all watchers of a role with small values together. More would only measure the processors. */
    private static final int EVENTS_MAX = 2000;

    /** What two cores move for both servers in a few seconds. */
    private static final int HEAVY_BYTES_MAX = 128 << 20;

    enum Route {
        DIRECT("one member"),
        JSON("one member and its JSON gateway"),
        PROXY("one member behind grpc-proxy"),
        FOLLOWER("a follower among three members"),
        PROXIED_CLUSTER("three members behind grpc-proxy");

        private final String words;

        Route(String words) {
            this.words = words;
        }
    }

    private enum Kind {
        DELETIONS,
        GETS,
        PAUSED_WATCHERS,
        SLOW_WATCHERS,
        PUTS,
        LISTS,
        STREAMED_LISTS,
        TXNS,
        FAST_WATCHERS,
        FAILED_COMPARISONS,
        REMOTE_PUTS,
        HUNG_MEMBER
    }

    /** The kinds that may join a heavy role. The others need ample memory, or a route of their own. */
    private static final List<Kind> LIGHTER = List.copyOf(EnumSet.range(Kind.DELETIONS, Kind.FAILED_COMPARISONS));

    /** 512 is the chart's. A large heap has faults of its own, since it allows larger responses. */
    private static final List<Integer> LIMITS_MIB = List.of(256, 512, 4096, 512, 1024);

    /** Seven routes, five limits and twelve kinds, so that 84 consecutive seeds pair each with each. */
    private static final List<Route> ROUTES =
            List.of(Route.FOLLOWER, Route.DIRECT, Route.DIRECT, Route.DIRECT, Route.DIRECT, Route.JSON, Route.PROXY);

    /**
     * The first role is heavy: it moves more bytes than a member has buffers for, or holds many for long. One or two
     * lighter ones of any size join it, and often leases.
     */
    static Workload drawn(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Kind[] kinds = Kind.values();
        Kind kind = kinds[Math.floorMod(seed, kinds.length)];
        Route route = kind == Kind.HUNG_MEMBER ? Route.PROXIED_CLUSTER : ROUTES.get(Math.floorMod(seed, ROUTES.size()));
        Dice dice = new Dice(random, route);
        int memoryMiB = LIMITS_MIB.get(Math.floorMod(seed, LIMITS_MIB.size()));
        Hardware hardware = new Hardware(dice.oneOf(1, 2, 4, 8, 32, 64), memoryMiB);
        int share = route == Route.DIRECT ? dice.oneOf(5, 8) : 8;
        // Half of the smallest machine is often too much for etcd.
        if (memoryMiB == 256 && route != Route.FOLLOWER) share = dice.oneOf(2, 2, share);
        int heavyBytes = (int) Math.min(((long) memoryMiB << 20) / share, HEAVY_BYTES_MAX);
        // Such writers hold their memory for long, and their times count only while it is ample.
        if (kind == Kind.REMOTE_PUTS || kind == Kind.HUNG_MEMBER) heavyBytes = Math.min(memoryMiB / 32, 48) << 20;
        List<Role> roles = new ArrayList<>();
        roles.add(dice.role(kind, true, heavyBytes));
        // Any other client of the proxy would wait for the hung member, on etcd too.
        if (kind == Kind.HUNG_MEMBER) return new Workload(hardware, route, List.copyOf(roles));
        if (kind == Kind.REMOTE_PUTS) roles.add(dice.distantPuts());
        for (int more = dice.oneOf(1, 2); more > 0; more--) {
            // two that compact would refuse each other's revisions
            boolean compacts = roles.stream().anyMatch(Role.Deletions.class::isInstance);
            roles.add(dice.role(LIGHTER.get(random.nextInt(compacts ? 1 : 0, LIGHTER.size())), false, 8 << 20));
        }
        if (route == Route.FOLLOWER || random.nextBoolean()) {
            int leases = route == Route.FOLLOWER ? dice.oneOf(500, 1000) : dice.between(10, 1000);
            roles.add(new Role.Leases(new Access(dice.oneOf(1, 1, 8), false, Pace.FAST), leases));
        }
        return new Workload(hardware, route, List.copyOf(roles));
    }

    @Override
    public String toString() {
        return route.words + ", " + hardware
                + roles.stream().map(role -> "\n  " + role).collect(Collectors.joining());
    }

    private record Dice(SplittableRandom random, Route route) {
        private static final List<Pace> PACES =
                List.of(Pace.FAST, Pace.FAST, Pace.FAST, Pace.FAST, Pace.SLOW, Pace.PAUSED);

        /** A role that moves about so many bytes. */
        Role role(Kind kind, boolean heavy, int bytes) {
            int size = heavy ? oneOf(60_000, 200_000, 1_000_000, VALUE_BYTES_MAX) : between(8, VALUE_BYTES_MAX);
            int listed = Math.min(size * oneOf(1, 4), LIST_BYTES_MAX);
            return switch (kind) {
                case GETS -> calls(Request.GET, heavy, bytes, 1, size);
                case LISTS -> calls(Request.LIST, heavy, bytes, oneOf(4, 100), listed);
                case STREAMED_LISTS ->
                    route == Route.PROXY // which offers none
                            ? role(Kind.LISTS, heavy, bytes)
                            : calls(Request.STREAMED_LIST, heavy, bytes, oneOf(20, 500), 2 * listed);
                case PUTS -> calls(Request.PUT, heavy, bytes * 2 / 3, 1, size);
                case TXNS -> calls(Request.TXN, heavy, bytes * 2 / 3, 4, size);
                case FAILED_COMPARISONS ->
                    random.nextInt(3) == 0
                            ? calls(Request.STALE_UPDATE, heavy, bytes * 2 / 3, 1, size)
                            : calls(Request.STALE_DELETION, heavy, bytes, 1, size);
                case REMOTE_PUTS -> {
                    int valueBytes = oneOf(600_000, 1_000_000); // 5 or 8 s on a slow link
                    int callers = bytes / valueBytes;
                    yield new Role.Calls(access(callers, Pace.ALWAYS_SLOW), Request.PUT, callers, 1, 1, valueBytes);
                }
                case HUNG_MEMBER -> {
                    int valueBytes = oneOf(500_000, 1_000_000, VALUE_BYTES_MAX);
                    yield new Role.HungMember(access(2, Pace.FAST), bytes / valueBytes, valueBytes, 10, 30_000);
                }
                case FAST_WATCHERS -> watches(Pace.FAST, bytes, oneOf(2, 10), size);
                case PAUSED_WATCHERS -> {
                    int backlogBytes = Math.min(bytes / 2, 12_000_000);
                    yield watches(Pace.PAUSED, bytes, Math.clamp(backlogBytes / size, 2, heavy ? 100 : 30), size);
                }
                case SLOW_WATCHERS -> {
                    int writes = oneOf(8, 12);
                    int watchers = bytes / (writes * 300_000);
                    Access access = heavy ? access(watchers, Pace.LASTINGLY_SLOW) : access(1, Pace.SLOW);
                    yield new Role.Watches(access, watchers, false, true, writes, 100, 3000);
                }
                case DELETIONS -> {
                    int watchers = heavy ? oneOf(16, 32) : between(1, 8);
                    Access access = access(heavy ? watchers : 1, Pace.FAST);
                    int keys = heavy ? oneOf(1000, 2000) : between(100, 2000);
                    yield new Role.Deletions(access, watchers, random.nextBoolean(), 3, keys, between(8, 500));
                }
            };
        }

        /** Enough rounds for etcd to widen its windows. */
        Role distantPuts() {
            int callers = oneOf(1, 4);
            return new Role.Calls(access(callers, Pace.DISTANT), Request.PUT, callers, 8, 1, between(70_000, 300_000));
        }

        private Role calls(Request request, boolean heavy, int bytes, int keys, int callBytes) {
            int calls = Math.clamp(bytes / callBytes, 1, heavy && route != Route.JSON ? 1500 : 300);
            int rounds = heavy ? 1 : Math.min(calls, oneOf(1, 20));
            Pace pace = PACES.get(random.nextInt(PACES.size()));
            if (request == Request.PUT && pace == Pace.PAUSED) pace = Pace.SLOW; // it has nothing to leave unread
            int connections = Math.min(calls / rounds, oneOf(1, 1, 8, heavy ? 300 : 30));
            // the gateway has no route for a streamed list
            Access access = new Access(connections, route == Route.JSON && request != Request.STREAMED_LIST, pace);
            return new Role.Calls(access, request, calls / rounds, rounds, keys, Math.ceilDiv(callBytes, keys));
        }

        private Role watches(Pace pace, int bytes, int writes, int size) {
            boolean previous = random.nextBoolean();
            int watchers =
                    Math.clamp(bytes / (writes * size * (previous ? 2 : 1)), 1, Math.min(200, EVENTS_MAX / writes));
            Access access = access(oneOf(1, watchers), pace);
            return new Role.Watches(access, watchers, previous, false, writes, 1, size);
        }

        private Access access(int connections, Pace pace) {
            return new Access(connections, route == Route.JSON, pace);
        }

        int oneOf(int... choices) {
            return choices[random.nextInt(choices.length)];
        }

        /** Each doubling is as likely as the next. */
        int between(int least, int most) {
            return (int) (least * Math.pow((double) most / least, random.nextDouble()));
        }
    }
}

package io.binnacle.sim.world;

import io.binnacle.base.Check;
import io.binnacle.base.url.Lookups.Found;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.member.replication.transport.http.Incoming;
import io.binnacle.member.replication.transport.http.LocalPeer;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerEvents;
import io.binnacle.member.replication.transport.http.PeerLimits;
import io.binnacle.member.replication.transport.http.PeerRoutes;
import io.binnacle.member.replication.transport.http.RaftTransport;
import io.binnacle.member.replication.transport.http.SnapshotFolder;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The network between hosts. Delivers messages promptly and in order, unless configured to drop, delay, duplicate or
 * reorder them, or to cut links.
 */
public final class PeerNet {

    private static final long DELAY_NANOS_MIN = 100_000;
    private static final long DELAY_NANOS_MAX = 1_000_000;
    private static final long REDIAL_NANOS = 100_000_000;
    private static final long ELECTION_NANOS = 1_000_000_000;
    private static final long SILENCE_NANOS = 5_000_000_000L;
    /** Some transfers stall for several commits, which must leave the pinned pages alone. */
    private static final long STALL_NANOS_MAX = 600_000_000;

    private static final long WRITE_NANOS_MAX = 50_000_000; // for each write or sync of a received database

    /** A one-way link between two hosts. */
    private static final class Way {
        boolean cut;
        long lastNanos;
        long sinceNanos;
        int underWay;
    }

    private record Ends(int from, int to) {}

    /** What a scripted test has changed. */
    public final NetOverrides overrides = new NetOverrides();

    /** The fraction of messages that are dropped. */
    public double loss;

    /** The fraction of messages that are duplicated. */
    public double doubling;

    /** The fraction of messages that later ones may overtake. */
    public double reordering;

    /** The maximum extra delay per message. */
    public long slowNanosMax;

    /** The processes that have no member yet. */
    final List<RejoiningProcess> rejoinings = new ArrayList<>();

    /** How many snapshots their receivers have taken. */
    int snapshots;

    private final World world;
    private final LifeWatcher watcher;
    private final SplittableRandom random;
    private final Map<Long, Port> ports = new TreeMap<>();
    private final Map<Ends, Way> ways = new LinkedHashMap<>();

    /** Creates a network with no faults. */
    public PeerNet(World world, LifeWatcher watcher) {
        this.world = world;
        this.watcher = watcher;
        this.random = world.stream("network");
    }

    /** Drops, duplicates and reorders this fraction of the messages each. */
    public void unreliable(double part) {
        loss = part;
        doubling = part;
        reordering = part;
    }

    /** Cuts or restores the link from one host to another. */
    public void cut(Host from, Host to, boolean now) {
        Way way = way(from, to);
        way.cut = now;
        way.sinceNanos = world.now();
    }

    /** Cuts or restores both directions between a host and each of the others. */
    public void separate(Host host, List<Host> others, boolean now) {
        for (Host other : others) {
            if (other == host) continue;
            cut(host, other, now);
            cut(other, host, now);
        }
    }

    /** Restores all links and clears all message faults. */
    public void heal() {
        unreliable(0);
        slowNanosMax = 0;
        for (Way way : ways.values()) {
            if (way.cut) way.sinceNanos = world.now();
            way.cut = false;
        }
    }

    /** The number of snapshots delivered. */
    public int snapshots() {
        return snapshots;
    }

    private Way way(Host from, Host to) {
        return ways.computeIfAbsent(new Ends(from.number(), to.number()), _ -> new Way());
    }

    /** Reports who dials a process's address, again and again. That matters most until it serves. */
    private void dial(long member, Life life) {
        Port called = port(member);
        if (called == null || called.life != life) return;
        for (Metadata headers :
                dials(life.host(), life.member().setup().cluster().advertisePeerUrls())) {
            DiallingPeer caller = Check.present(PeerRoutes.caller(headers));
            world.after(random.nextLong(REDIAL_NANOS), () -> called.inbox.called(caller));
        }
        world.after(life.member().health().isReady() ? 20 * REDIAL_NANOS : REDIAL_NANOS, () -> dial(member, life));
    }

    /** The headers of the requests for a stream that reach a host at this address. */
    List<Metadata> dials(Host host, List<String> address) {
        List<Metadata> dials = new ArrayList<>();
        for (Port port : ports.values()) {
            if (port.life.ended() || !reaches(port.life.host(), host)) continue;
            port.dialled.forEach((to, urls) -> {
                if (!Collections.disjoint(urls, address)) dials.add(port.local.streamHeaders(to));
            });
        }
        return dials;
    }

    /** Whether a host could open a connection to another now. */
    public boolean reaches(Host from, Host to) {
        return from.pausedUntilNanos() <= world.now() && !way(from, to).cut;
    }

    /** Unregisters this host's process, which turned out not to be running. */
    void down(Host host) {
        ports.values().removeIf(port -> port.life.host() == host);
    }

    /** The interface through which a joining member queries the others. */
    RemoteCluster remote() {
        return new RemoteCluster() {
            @Override
            public @Nullable Found members(List<String> peerUrls, long timeoutNanos) {
                LocalMember one = member(overrides.firstPeerResponds ? peerUrls.subList(0, 1) : peerUrls);
                return one == null
                        ? null
                        : new Found(one.clusterId(), one.membership().members());
            }

            @Override
            public @Nullable Versions versions(List<String> peerUrls) {
                LocalMember one = member(peerUrls);
                if (one == null) return null;
                SemVer cluster = one.membership().clusterVersion();
                // If no cluster version is decided yet, assume this release's, since all members run it.
                return new Versions(
                        SemVer.SERVER.toString(),
                        (cluster == null ? SemVer.SERVER : cluster).minorOnly().toString());
            }

            @Override
            public @Nullable Boolean downgradeEnabled(List<String> peerUrls) {
                LocalMember one = member(peerUrls);
                return one == null ? null : one.membership().downgrade().enabled();
            }
        };
    }

    /** Sends a process's small requests to other members' peer ports. */
    public PeerCalls calls(Host from, BooleanSupplier ended) {
        return (urls, method, path, headers, body, timeoutNanos, then) -> {
            AtomicBoolean over = new AtomicBoolean();
            Consumer<PeerAnswer> finish = answer -> {
                if (!over.getAndSet(true) && !ended.getAsBoolean()) then.accept(answer);
            };
            world.after(timeoutNanos, () -> finish.accept(new PeerAnswer.Failed("context deadline exceeded")));
            PeerAnswer madeUp = overrides.response.apply(urls, path);
            PeerPort to = portAt(urls);
            if (madeUp != null || to == null) {
                PeerAnswer answer = madeUp == null ? new PeerAnswer.Failed("connection refused") : madeUp;
                world.after(delayNanos(), () -> finish.accept(answer));
                return;
            }
            Consumer<PeerAnswer.Answered> back = answer -> cross(to.host(), from, () -> finish.accept(answer));
            User user = overrides.certified ? User.GUEST : User.NOBODY;
            cross(from, to.host(), () -> to.serve(new SimExchange(user, method, path, headers, body, back)));
        };
    }

    /** Lets something arrive at another host, unless the link is cut. */
    private void cross(Host from, Host to, Runnable arrival) {
        if (!way(from, to).cut) world.after(delayNanos(), arrival);
    }

    private long delayNanos() {
        return random.nextLong(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    }

    private @Nullable PeerPort portAt(List<String> urls) {
        for (Port port : ports.values()) {
            Life life = port.life;
            if (!life.ended()
                    && !Collections.disjoint(life.member().setup().cluster().advertisePeerUrls(), urls)) {
                return life;
            }
        }
        return rejoinings.stream()
                .filter(each -> each.listensAt(urls))
                .findFirst()
                .orElse(null);
    }

    /** The most up-to-date running member at any of these URLs. */
    private @Nullable LocalMember member(List<String> peerUrls) {
        LocalMember best = null;
        for (Port port : ports.values()) { // a sorted map, so the choice is deterministic
            if (port.life.ended()) continue;
            LocalMember member = port.life.member();
            Member self = member.membership().member(member.id());
            if (self == null || Collections.disjoint(self.peerUrls(), peerUrls)) continue;
            if (best == null
                    || member.published().appliedIndex() > best.published().appliedIndex()) {
                best = member;
            }
        }
        return best;
    }

    private @Nullable Port port(long member) {
        Port port = ports.get(member);
        return port == null || port.life.ended() ? null : port;
    }

    /** The transport of a process. */
    Transport transport(Life life, LocalPeer self, TransportInbox inbox) {
        Port made = new Port(life, self, inbox);
        ports.put(self.id(), made);
        for (Way way : ways.values()) way.sinceNanos = world.now();
        world.after(0, () -> dial(self.id(), life));
        return made;
    }

    /** The transport of one process. Each message is an event, and snapshots are left to the product's transport. */
    private final class Port implements Transport {
        private final Life life;
        private final LocalPeer local;
        private final TreeSet<Long> known = new TreeSet<>();
        private final Map<Long, List<String>> dialled = new TreeMap<>();
        private final TransportInbox inbox;
        private final Incoming incoming;
        private final Streams streams;
        private final RaftTransport posts;
        private final HttpHandler routes;

        Port(Life life, LocalPeer self, TransportInbox inbox) {
            this.inbox = inbox;
            this.life = life;
            this.local = self;
            this.incoming = new Incoming(self, inbox);
            this.streams = new Streams(self.id(), random.split());
            PeerLimits limits = PeerLimits.of(ELECTION_NANOS, SILENCE_NANOS, life.bounds.pieceBytes());
            this.posts = new RaftTransport(
                    self,
                    inbox,
                    life.loops(),
                    this::open,
                    life.host().clock(),
                    life::offload,
                    new PeerEvents() {},
                    limits);
            Offload writer = work -> life.offload(work, WRITE_NANOS_MAX >> random.nextInt(8));
            SnapshotFolder folder = new SnapshotFolder(life.host().disk(), Host.DATA.resolve(DataLayout.SNAP), writer);
            this.routes = new PeerRoutes(posts, folder)
                    .addTo(HttpRoutes.builder(HttpExchange::abort))
                    .build();
        }

        @Override
        public void send(List<Message> messages) {
            for (Message message : messages) {
                watcher.sent(life, message);
                if (!overrides.drops.test(message) && known.contains(message.to())) send(message);
            }
        }

        @Override
        public boolean takesProposals(long id) {
            Port to = port(id);
            return overrides.takesProposals
                    && (to == null || way(life.host(), to.life.host()).underWay < life.bounds.backlog());
        }

        private void send(Message message) {
            Port receiver = port(message.to());
            Way way = receiver == null ? null : way(life.host(), receiver.life.host());
            if (way == null || way.cut) {
                if (random.nextInt(3) == 0) life.offload(() -> inbox.unreachable(message.to()), DELAY_NANOS_MAX);
                return;
            }
            if (random.nextDouble() < loss) return;
            Message decoded = streams.carry(message);
            deliver(way, message.to(), decoded);
            // A duplicated forwarded proposal would be applied twice, in etcd too, but its TCP channels never duplicate
            // messages.
            if (message.type() != MessageType.PROP && random.nextDouble() < doubling)
                deliver(way, message.to(), decoded);
        }

        private void deliver(Way way, long to, Message arrived) {
            long due = world.now() + overrides.latencyNanos + delayNanos();
            if (slowNanosMax > 0) due += random.nextLong(slowNanosMax);
            if (random.nextDouble() >= reordering) {
                due = Math.max(due, way.lastNanos);
                way.lastNanos = due;
            } else {
                due += random.nextLong(200_000_000L);
            }
            Port connected = port(to);
            way.underWay++;
            world.at(due, () -> {
                way.underWay--;
                Port receiver = port(to);
                if (life.ended() && !Objects.equals(receiver, connected))
                    return; // no connection outlives both its ends
                if (receiver == null
                        || way.cut
                        || receiver.life.member().clusterId() != life.member().clusterId()) return;
                if (receiver.inbox.removed(local.id())) {
                    if (!life.ended()) inbox.refusedAsRemoved(to);
                    return;
                }
                world.trace()
                        .event(world.now(), 100 + arrived.type().number(), arrived.term() << 32 ^ arrived.index(), to);
                receiver.known.add(local.id()); // a sender advertises its reply address
                watcher.received(receiver.life, arrived);
                Incoming.Verdict verdict = receiver.incoming.take(arrived);
                if (verdict == Incoming.Verdict.FULL) watcher.overflowed(receiver.life);
                if (verdict == Incoming.Verdict.REFUSED && !receiver.inbox.removed(arrived.from())) {
                    throw new Violation("wire", "a member refuses as malformed: " + arrived);
                }
            });
        }

        @Override
        public void sendSnapshot(Message message, SnapshotSource database) {
            watcher.sent(life, message);
            long stall = random.nextInt(4) == 0 ? random.nextLong(STALL_NANOS_MAX) : 0;
            Runnable transfer = () -> posts.sendSnapshot(message, database);
            world.after(stall, () -> overrides.beforeSnapshot.accept(database, transfer));
        }

        /** Opens the connection for a snapshot, which is all that the product's transport posts here. */
        private HttpClientCall open(
                Loop loop,
                HttpTarget target,
                String method,
                String path,
                Metadata headers,
                long bodyBytes,
                long connectNanos,
                HttpClientReceiver response) {
            Port to = port(Long.parseUnsignedLong(target.host().substring(1)));
            SimPost post = new SimPost(world, PeerNet.this, life, loop, response, random.split());
            if (to == null || !reaches(life.host(), to.life.host())) return post.fail("connection refused");
            return post.connect(to.life, to.routes, method, path, headers, random.nextDouble() < loss);
        }

        @Override
        public void addPeer(long id, List<String> peerUrls) {
            known.add(id);
            posts.addPeer(id, List.of("http://m" + Long.toUnsignedString(id) + ":2380"), false); // routed by id
            dialled.put(id, peerUrls);
        }

        @Override
        public void updatePeer(long id, List<String> peerUrls) {
            dialled.put(id, peerUrls);
        }

        @Override
        public void removePeer(long id) {
            known.remove(id);
            posts.removePeer(id);
            dialled.remove(id);
        }

        @Override
        public void removeAll() {
            known.clear();
            posts.removeAll();
            dialled.clear();
        }

        @Override
        public long activeSince(long id) {
            Port peer = port(id);
            if (peer == null || !known.contains(id)) return INACTIVE;
            Way to = way(life.host(), peer.life.host());
            Way from = way(peer.life.host(), life.host());
            if (to.cut || from.cut) return INACTIVE;
            // True time means nothing to a member, so convert the age to its own clock.
            long age = world.now() - Math.max(to.sinceNanos, from.sinceNanos);
            return life.host().clock().nanoTime() - age;
        }
    }
}

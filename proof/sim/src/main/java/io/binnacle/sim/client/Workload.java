package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** All clients of a cluster and their records. */
public final class Workload {

    private static final int KV_CLIENTS = 6;
    private static final int LEAN_KV_CLIENTS = 3;
    private static final int READERS = 4;
    private static final int LEASE_CLIENTS = 2;
    private static final int CLAIM_CLIENTS = 4;

    private static final int AUDITORS = 2;
    private static final int WATCH_CLIENTS = 3;
    private static final long VISIT_GAP_NANOS = 300_000_000L;
    /** The number of clients that send simultaneous bursts. */
    private static final int CROWD = 16;

    final World world;
    final Addresses addresses;
    final Requests requests;
    private final Records records = new Records();
    private final HashBook hashes = new HashBook();
    private final List<WatchLog> auditors = new ArrayList<>();
    final boolean lean;
    private final boolean fillsUp;
    private final boolean first;
    private int clients;
    private @Nullable KvClient visitor;
    private @Nullable WatchClient watching;
    private final Map<Host, Long> visitedNanos = new HashMap<>();

    /**
     * Creates a workload whose clients use the given addresses. A lean one has few.
     *
     * @param before the workload of the history from which this one has forked, or null
     */
    public Workload(World world, Addresses addresses, boolean lean, @Nullable Workload before) {
        this.world = world;
        this.addresses = addresses;
        this.requests = new Requests(world, records);
        this.lean = lean;
        this.fillsUp = !lean && world.stream("space").nextInt(4) == 0;
        this.first = before == null;
        this.clients = before == null ? 1 : before.clients;
    }

    /** Starts all clients. */
    public void start() {
        SplittableRandom random = world.stream("workload");
        long pauseNanosMax =
                lean ? (random.nextInt(6) == 0 ? 150_000_000L : 600_000_000L) : 80_000_000L << random.nextInt(4);
        Pace steady = Pace.steady(pauseNanosMax);
        ByteString all = ByteString.copyFrom(new byte[1]);
        var everything = WatchCreateRequest.newBuilder().setKey(all).setRangeEnd(all);
        everything.setPrevKv(true).setStartRevision(1).setProgressNotify(true);
        for (int auditor = 0; auditor < AUDITORS; auditor++) {
            WatchLog log = new WatchLog("audit-" + auditor, everything.build());
            auditors.add(log);
            records.watches.add(log);
            new WatchClient(this, log, 0).open();
        }
        for (int client = 0; client < (lean ? LEAN_KV_CLIENTS : KV_CLIENTS); client++)
            new KvClient(this, steady, false).next();
        for (int left = some(READERS, random); left > 0; left--) new KvClient(this, steady, true).next();
        Pace rushes = Pace.rushes(random);
        for (int left = lean ? 0 : CROWD; left > 0; left--) new KvClient(this, rushes, false).next();
        for (int left = lean ? 1 : LEASE_CLIENTS; left > 0; left--) new LeaseClient(this).next();
        if (some(1, random) > 0) new LeaseReader(this).next();
        for (int left = some(CLAIM_CLIENTS, random); left > 0; left--) new ClaimClient(this).next();
        for (int left = some(WATCH_CLIENTS, random); left > 0; left--) {
            WatchClient client = new WatchClient(this, null, left == 1 ? 600_000_000L : 0);
            world.after(1 + random.nextLong(10_000_000_000L), client::open);
        }
        if (first && world.stream("users").nextInt(lean ? 5 : 3) == 0) startGuests(steady, random);
        if (fillsUp) new SpaceClient(this).next();
        new AdminClient(this).next();
        if (some(1, random) > 0) new MistakenClient(this).next();
        visitor = new KvClient(this, steady, false);
        watching = random.nextBoolean() ? new WatchClient(this, null, 0) : null;
    }

    private void startGuests(Pace pace, SplittableRandom random) {
        List<Guest> guests = Requests.USERS.stream().map(Guest::new).toList();
        new RightsClient(this, guests).next();
        for (Guest guest : guests) as(guest, new KvClient(this, pace, false)).next();
        as(Requests.pick(guests, random), new WatchClient(this, null, 0)).open();
        as(Requests.pick(guests, random), new RightsClient(this, guests)).next();
        as(Requests.pick(guests, random), new AdminClient(this)).next();
        as(Requests.pick(guests, random), new LeaseReader(this)).next();
        as(guests.getFirst(), new LeaseClient(this)).next();
    }

    private static <C extends Client> C as(Guest guest, C client) {
        client.guest = guest;
        return client;
    }

    /**
     * Sends clients into a window that has just opened at a host. They write and read there, read again once a write
     * through any host has ended, and may bring their watchers.
     */
    public void visit(Host host) {
        KvClient client = visitor;
        if (client == null || records.calm() || !addresses.hosts().contains(host)) return;
        if (world.now() < visitedNanos.getOrDefault(host, 0L) + VISIT_GAP_NANOS) return;
        visitedNanos.put(host, world.now());
        long windowNanos = 1_000_000L << client.random.nextInt(9);
        Runnable read = () -> {
            if (addresses.hosts().contains(host)) client.read(host, () -> {});
        };
        client.read(host, () -> {});
        // A leader that is cut off gets a long tail, which its successor has to replace.
        for (int left = client.random.nextInt(6) == 0 ? 8 : 1; left > 0; left--) client.put(host, () -> {});
        client.after(windowNanos, () -> client.put(client.anybody(), read));
        if (watching != null && client.random.nextInt(3) == 0) watching.open(host);
    }

    /** Makes one put as a new client, and passes on its revision, or 0 if that is not known. */
    public void put(PutRequest request, LongConsumer then) {
        Client client = new Client(this, "one-put", 4 * Client.SECOND) {};
        client.operate(client.anybody(), Rpc.put(), request, put -> then.accept(put.revision()));
    }

    /** How many clients of a kind run. Many lean workloads do without the kind, and the others have half. */
    private int some(int all, SplittableRandom random) {
        if (!lean) return all;
        return random.nextInt(3) == 0 ? (all + 1) / 2 : 0;
    }

    int nextNumber() {
        return clients++;
    }

    /** Whether a client writes until space runs out, in which case members need a quota. */
    public boolean fillsUp() {
        return fillsUp;
    }

    /** The last revision up to which both auditors have seen everything, and which so may be compacted. */
    public long knownRevision() {
        long known = Long.MAX_VALUE;
        for (WatchLog log : auditors) known = Math.min(known, log.nextRevision() - 1);
        return known;
    }

    /** The watchers of the whole history. */
    public List<WatchLog> auditors() {
        return auditors;
    }

    /** The clients' records. */
    public Records records() {
        return records;
    }

    /** The hashes reported by members. */
    public HashBook hashes() {
        return hashes;
    }

    /** The number of clients. They are numbered from 1. */
    public int clients() {
        return clients - 1;
    }
}

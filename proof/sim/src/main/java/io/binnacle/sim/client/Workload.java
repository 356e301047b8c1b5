package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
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
    private static final int GUESTS = 2;
    private static final int AUDITORS = 2;
    private static final int WATCH_CLIENTS = 3;
    private static final int WATCHERS = 3;
    /** The number of clients that send simultaneous bursts. */
    private static final int CROWD = 16;

    final World world;
    final Addresses addresses;
    private final Records records = new Records();
    private final HashBook hashes = new HashBook();
    private final List<WatchLog> auditors = new ArrayList<>();
    final boolean lean;
    private final boolean fillsUp;
    private final boolean first;
    private int clients;

    /**
     * Creates a workload whose clients use the given addresses. A lean one has few.
     *
     * @param before the workload of the history from which this one has forked, or null
     */
    public Workload(World world, Addresses addresses, boolean lean, @Nullable Workload before) {
        this.world = world;
        this.addresses = addresses;
        this.lean = lean;
        this.fillsUp = !lean && world.stream("space").nextInt(4) == 0;
        this.first = before == null;
        this.clients = before == null ? 1 : before.clients;
    }

    /** Starts all clients. */
    public void start() {
        SplittableRandom random = world.stream("workload");
        Keys keys = new Keys(world.stream("keys"));
        Mixture drawn = Mixture.draw(world.stream("mixture"));
        Mixture mixture = lean ? drawn.lean() : drawn;
        Pace steady = Pace.steady(mixture.pauseNanosMax());
        ByteString all = ByteString.copyFrom(new byte[1]);
        var everything = WatchCreateRequest.newBuilder().setKey(all).setRangeEnd(all);
        everything.setPrevKv(true);
        for (int auditor = 0; auditor < AUDITORS; auditor++) {
            WatchLog log = new WatchLog("audit-" + auditor, everything.build());
            auditors.add(log);
            records.watches.add(log);
            new WatchClient(this, List.of(log), 0, true).open();
        }
        for (int client = 0; client < (lean ? LEAN_KV_CLIENTS : KV_CLIENTS); client++)
            new KvClient(this, steady, false, keys, mixture).next();
        for (int left = some(READERS, random); left > 0; left--) new KvClient(this, steady, true, keys, mixture).next();
        Pace rushes = Pace.rushes(random);
        for (int left = lean ? 0 : CROWD; left > 0; left--) new KvClient(this, rushes, false, keys, mixture).next();
        for (int left = lean ? 1 : LEASE_CLIENTS; left > 0; left--) new LeaseClient(this).next();
        if (some(1, random) > 0) new LeaseReader(this).next();
        for (int left = some(CLAIM_CLIENTS, random); left > 0; left--) new ClaimClient(this).next();
        for (int left = some(WATCH_CLIENTS, random); left > 0; left--) {
            List<WatchLog> logs = new ArrayList<>();
            for (int at = 0; at < WATCHERS; at++) logs.add(watcher(clients + "." + at, keys, random));
            records.watches.addAll(logs);
            long slow = left == 1 ? 600_000_000L : 0;
            WatchClient watching = new WatchClient(this, logs, slow, random.nextInt(3) == 0);
            world.after(1 + random.nextLong(10_000_000_000L), watching::open);
        }
        if (first && world.stream("users").nextInt(lean ? 16 : 3) == 0) {
            for (int client = 0; client < GUESTS; client++) new GuestClient(this).next();
            world.after(1 + random.nextLong(5_000_000_000L), new RightsClient(this)::begin);
        }
        if (fillsUp) new SpaceClient(this).next();
        new AdminClient(this).next();
    }

    /** Makes one put as a new client, and passes on its revision, or 0 if that is not known. */
    public void put(PutRequest request, LongConsumer then) {
        Client client = new Client(this, "one-put", 4 * Client.SECOND) {};
        client.operate(client.anybody(), Rpc.put(), request, put -> then.accept(Records.revision(put)));
    }

    /** How many clients of a kind run. Most lean workloads do without the kind, and the others have half. */
    private int some(int all, SplittableRandom random) {
        if (!lean) return all;
        return random.nextInt(8) == 0 ? (all + 1) / 2 : 0;
    }

    int nextNumber() {
        return clients++;
    }

    private static WatchLog watcher(String name, Keys keys, SplittableRandom random) {
        boolean one = random.nextBoolean();
        Keys.Range range = keys.range(random);
        int filter = random.nextInt(6);
        var request = WatchCreateRequest.newBuilder().setKey(one ? keys.key(random) : range.from());
        if (!one) request.setRangeEnd(range.to());
        if (filter < 2) request.addFiltersValue(filter); // no puts, or no deletions
        return new WatchLog(
                "watch-" + name, request.setPrevKv(random.nextBoolean()).build());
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

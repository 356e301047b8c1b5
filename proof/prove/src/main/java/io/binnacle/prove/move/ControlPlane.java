package io.binnacle.prove.move;

import static io.binnacle.prove.client.Kv.bytes;
import static io.binnacle.prove.client.Kv.delete;
import static io.binnacle.prove.client.Kv.get;
import static io.binnacle.prove.client.Kv.op;
import static io.binnacle.prove.client.Kv.put;
import static io.binnacle.prove.client.Kv.txn;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddResponse;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.Waiting;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The requests of a Kubernetes control plane and its administrator: guarded writes, paged lists, leases, compactions,
 * users and alarms. Each goes to a random member through a {@link Mirror}, which judges the answer. Not thread-safe.
 */
final class ControlPlane {
    private static final String PODS = Mirror.PREFIX + "pods/";
    private static final String EVENTS = Mirror.PREFIX + "events/";
    private static final String EXPIRING = "masterleases/";
    /** A user, and a role, with access to pods only. */
    private static final String KUBELET = "kubelet";

    private static final int OBJECTS = 10;
    private static final int PAGE = 4;
    private static final int LEASES = 3;
    private static final int LONG_LEASE_SECONDS = 36_000;
    private static final int SHORT_LEASE_SECONDS = 2;
    private static final Duration EXPIRY_MAX = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final Mirror mirror;
    private final RandomGenerator random;
    private final Map<String, Long> modRevisions = new HashMap<>();
    private long shortLease = LEASES;
    private boolean users;
    private boolean alarm;

    ControlPlane(Cluster cluster, Mirror mirror, RandomGenerator random) {
        this.cluster = cluster;
        this.mirror = mirror;
        this.random = random;
    }

    /** Creates the users, the long leases and some objects. */
    void populate() {
        for (String name : List.of(Mirror.ROOT, KUBELET)) {
            ask(AuthUserAddRequest.newBuilder().setName(name).setPassword(Mirror.PASSWORD));
            ask(AuthRoleAddRequest.newBuilder().setName(name));
            ask(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
        }
        permit();
        for (int id = 1; id <= LEASES; id++) mirror.ask(anyMember(), Mirror.ROOT, grant(id, LONG_LEASE_SECONDS));
        for (int i = 0; i < OBJECTS; i++) update();
    }

    void run(int actions) {
        for (int i = 0; i < actions; i++) {
            switch (random.nextInt(16)) {
                case 0, 1 -> list();
                case 2 -> compact();
                case 3, 4 -> lease();
                case 5 -> guarded(pod(), key -> op(delete(key).setPrevKv(true)));
                case 6, 7 ->
                    guarded(
                            EVENTS + random.nextInt(OBJECTS),
                            key -> op(put(key, "e").setLease(anyLease())));
                case 8 -> range(get(pod()).setRevision(1 + below(mirror.compareEvents())));
                default -> update();
            }
        }
    }

    boolean users() {
        return users;
    }

    /** Enables or disables authentication, and changes the restricted user's permission. */
    void users(boolean on) {
        if (on && !users) ask(AuthEnableRequest.newBuilder());
        if (!on && users) ask(AuthDisableRequest.newBuilder());
        users = on;
        awaitApplied();
        permit();
        awaitApplied();
        ask(AuthRoleGetRequest.newBuilder().setRole(KUBELET));
    }

    /** Raises or disarms NOSPACE. */
    void alarm(boolean on) {
        ask(Kv.alarm(on, AlarmType.NOSPACE, 1));
        ask(AlarmRequest.newBuilder());
        alarm = on;
    }

    /**
     * Attaches a key to a lease that expires during the next steps. The reference's lease outlives the history, so that
     * the deletion reaches it like any concurrent write.
     */
    void abandonLease() {
        long id = ++shortLease;
        grant(id, LONG_LEASE_SECONDS).at(mirror.reference()).orThrow();
        EtcdClient member = cluster.client(anyMember());
        CallResult<?> answer = grant(id, SHORT_LEASE_SECONDS).at(member);
        if (answer instanceof CallResult.Done<?>) {
            answer = member.put(put(EXPIRING + id, "").setLease(id).build());
        }
        if (answer instanceof CallResult.Failed<?> failed
                && !failed.unknownOutcome()
                && !failed.message().endsWith("requested lease not found")) {
            throw new IllegalStateException("short lease " + id + ": " + failed);
        }
    }

    /** Waits until the keys of all abandoned leases are gone. */
    void awaitExpiry() {
        EtcdClient member = cluster.client(anyMember());
        RangeRequest all = Kv.prefix(EXPIRING).build();
        Waiting.until(
                "the expiry of abandoned leases",
                EXPIRY_MAX,
                Duration.ofMillis(250),
                () -> member.range(all) instanceof CallResult.Done<RangeResponse>(var left) && left.getCount() == 0);
    }

    /** Sends a write that also reads a future revision. Members of etcd 3.5 and 3.6 must not apply it either. */
    void writeWithFutureRead(int member) {
        TxnRequest request = txn(op(get(PODS).setRevision(Long.MAX_VALUE)), op(put(PODS, "")))
                .build();
        mirror.ask(member, Mirror.ROOT, new Mirror.Call<>(request, TxnResponse.parser()));
    }

    /** Adds a role with a Latin-1 name, which only members of etcd 3.5 and 3.6 accept. */
    void addLatinRole(int member) {
        // Role has the name in the same field as the request, but as bytes.
        Role role = Role.newBuilder()
                .setName(ByteString.copyFrom("café", StandardCharsets.ISO_8859_1))
                .build();
        var call = new Mirror.Call<>("/etcdserverpb.Auth/RoleAdd", role, AuthRoleAddResponse.parser());
        mirror.ask(member, Mirror.ROOT, call);
        awaitApplied();
    }

    int anyMember() {
        List<Integer> running = cluster.running();
        return running.get(random.nextInt(running.size()));
    }

    /** Members check tokens against their local state, which may lag behind a change of users. */
    private void awaitApplied() {
        cluster.running().forEach(member -> cluster.client(member).awaitReads());
    }

    private void permit() {
        Permission.Builder pods = Permission.newBuilder()
                .setPermType(random.nextBoolean() ? Permission.Type.READ : Permission.Type.READWRITE)
                .setKey(bytes(PODS))
                .setRangeEnd(Kv.prefix(PODS).getRangeEnd());
        ask(AuthRoleGrantPermissionRequest.newBuilder().setName(KUBELET).setPerm(pods));
    }

    private void update() {
        String value = Integer.toHexString(random.nextInt()).repeat(random.nextInt(1, 100));
        guarded(pod(), key -> op(put(key, value)));
    }

    /** Writes if the key is unchanged since it was last seen, and reads it otherwise. */
    private void guarded(String key, Function<String, RequestOp> write) {
        long seen = random.nextInt(6) == 0 ? 0 : modRevisions.getOrDefault(key, 0L);
        TxnRequest request = txn(write.apply(key))
                .addCompare(Kv.unchanged(key, seen))
                .addFailure(op(get(key)))
                .build();
        // etcd 3.5 skips permission checks from an alarm until its next start, so even its own members would diverge.
        String user = random.nextInt(4) == 0 && !alarm ? KUBELET : Mirror.ROOT;
        var answer = mirror.ask(anyMember(), user, new Mirror.Call<>(request, TxnResponse.parser()));
        if (!(answer instanceof CallResult.Done<TxnResponse>(TxnResponse response))) return;
        ResponseOp result = response.getResponses(0);
        modRevisions.put(key, result.hasResponsePut() ? response.getHeader().getRevision() : 0);
        result.getResponseRange().getKvsList().forEach(kv -> modRevisions.put(key, kv.getModRevision()));
    }

    /** Lists everything at one revision, with a write between the pages. */
    private void list() {
        RangeRequest.Builder request = Kv.prefix(Mirror.PREFIX).setLimit(PAGE);
        RangeResponse page = range(request).orThrow();
        request.setRevision(page.getHeader().getRevision());
        while (page.getMore()) {
            update();
            page = range(request.setKey(page.getKvsList().getLast().getKey().concat(bytes("\0"))))
                    .orThrow();
        }
    }

    private void compact() {
        long watched = mirror.compareEvents();
        long revision = watched - 1 - below(watched / 2);
        ask(Kv.compact(revision));
    }

    private void lease() {
        long id = anyLease();
        ask(Kv.keepAlive(id));
        ask(Kv.timeToLive(id).setKeys(true), LeaseTimeToLiveResponse.parser());
        if (random.nextInt(3) > 0) return;
        ask(Kv.revoke(id));
        mirror.ask(anyMember(), Mirror.ROOT, grant(id, LONG_LEASE_SECONDS));
    }

    private static Mirror.Call<LeaseGrantResponse> grant(long id, long seconds) {
        return new Mirror.Call<>(Kv.grant(id, seconds).build(), LeaseGrantResponse.parser());
    }

    private CallResult<RangeResponse> range(RangeRequest.Builder request) {
        return ask(request, RangeResponse.parser());
    }

    /** For a response that only the mirror reads. */
    private void ask(Message.Builder request) {
        ask(request, Methods.responses(Methods.taking(request).getFirst()));
    }

    private <T extends Message> CallResult<T> ask(Message.Builder request, Parser<T> parser) {
        return mirror.ask(anyMember(), Mirror.ROOT, new Mirror.Call<>(request.build(), parser));
    }

    /** Draws exactly once, so that a bound that depends on timing does not shift later choices. */
    private long below(long bound) {
        return (long) (random.nextDouble() * bound);
    }

    private long anyLease() {
        return 1 + random.nextLong(LEASES);
    }

    private String pod() {
        return PODS + random.nextInt(OBJECTS);
    }
}

package io.binnacle.console.demo;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Problem;
import io.binnacle.kubernetes.InventedObject;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Plays the API server of the demo: it gives objects their metadata, and stores them. Objects are named by their key
 * without the prefix, and written as JSON with single quotes. Confined to one thread.
 */
final class DemoApiServer {
    /** As in a real API server by default, events last an hour, and those of one minute share a lease. */
    private static final long EVENT_TTL_SECONDS = 3600;

    private static final long EVENT_LEASE_REUSE_SECONDS = 60;
    /** Only a bound, so that a demo whose members elect no leader fails instead of hanging. */
    private static final int ATTEMPTS_MAX = 5;

    private final FailoverClient connection;
    private final Map<String, InventedObject> objects = new TreeMap<>();
    private Duration behind = Duration.ZERO;
    private long eventLease;
    private Instant eventLeaseEnd = Instant.MIN;

    DemoApiServer(FailoverClient connection) {
        this.connection = connection;
    }

    /** In whole seconds, as Kubernetes' times are. */
    Instant now() {
        return Instant.now().minus(behind).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Sets the clock back, to write a past. */
    void setBehind(Duration time) {
        behind = time;
    }

    /** Adds a user without a password, and a role of that name with a right to a folder. */
    void addUser(String name, Permission.Type right, String folder) throws IOException {
        var permission = Permission.newBuilder()
                .setPermType(right)
                .setKey(ByteString.copyFromUtf8(folder))
                .setRangeEnd(LiveCluster.wire(Range.prefixEnd(Bytes.utf8(folder))));
        call(Rpc.roleAdd(), AuthRoleAddRequest.newBuilder().setName(name).build());
        call(
                Rpc.roleGrant(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(name)
                        .setPerm(permission)
                        .build());
        call(
                Rpc.userAdd(),
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build());
        call(
                Rpc.userGrant(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(name)
                        .setRole(name)
                        .build());
    }

    /** The type is the API version and the kind, such as {@code apps/v1 Deployment}. */
    void create(String path, String type, String manager, String json) throws IOException {
        store(path, invent(path, type, manager, json));
    }

    /** Merges the JSON into an object. Without a manager, {@code managedFields} does not record the change. */
    void patch(String path, String manager, String json) throws IOException {
        InventedObject object = Check.present(objects.get(path));
        if (!object.patched("", json, now()).equals(object)) store(path, object.patched(manager, json, now()));
    }

    void delete(String path) throws IOException {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(KubernetesKey.USUAL_PREFIX + path))
                .build();
        call(Rpc.delete(), request);
        objects.remove(path);
    }

    /** Deletes what a namespace holds. */
    void empty(String namespace) throws IOException {
        for (String path : List.copyOf(objects.keySet())) {
            if (!parts(path).isNamespace() && parts(path).namespace().equals(namespace)) delete(path);
        }
        String events = KubernetesKey.USUAL_PREFIX + "events/" + namespace;
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(events + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(events + (char) ('/' + 1)))
                .build();
        call(Rpc.delete(), request);
    }

    /** The fields by which another object refers to this one. */
    String reference(String path) {
        return Check.present(objects.get(path)).reference();
    }

    /** Reports something about an object. The event ends with its lease. */
    void event(String path, String component, String type, String reason, String message) throws IOException {
        KubernetesKey object = parts(path);
        String own = "events/%s/%s.%x".formatted(object.namespace(), object.name(), System.nanoTime());
        String fields = Check.present(objects.get(path)).event(component, type, reason, message, now());
        if (now().isAfter(eventLeaseEnd)) {
            eventLease = grant(EVENT_TTL_SECONDS);
            eventLeaseEnd = now().plusSeconds(EVENT_LEASE_REUSE_SECONDS);
        }
        put(
                KubernetesKey.USUAL_PREFIX + own,
                invent(own, "v1 Event", component, fields).stored(),
                eventLease);
    }

    long grant(long ttlSeconds) throws IOException {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        return call(Rpc.leaseGrant(), request).getID();
    }

    /** Writes any key. */
    void put(String key, Bytes value, long lease) throws IOException {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(value.asByteBuffer()))
                .setLease(lease)
                .build();
        call(Rpc.put(), request);
    }

    /** A write fails while the members elect a leader, and the story cannot go on with a hole in it. */
    private <Q extends MessageLite, R extends MessageLite> R call(Method<Q, R> method, Q request) throws Problem {
        for (int attempt = 1; ; attempt++) {
            try {
                return connection.call(method, request);
            } catch (Problem failed) {
                if (attempt == ATTEMPTS_MAX || Thread.currentThread().isInterrupted()) throw failed;
            }
        }
    }

    private void store(String path, InventedObject object) throws IOException {
        put(KubernetesKey.USUAL_PREFIX + path, object.stored(), 0);
        objects.put(path, object);
    }

    private InventedObject invent(String path, String type, String manager, String json) {
        return InventedObject.blank(parts(path), type, UUID.randomUUID(), now()).patched(manager, json, now());
    }

    private static KubernetesKey parts(String path) {
        return Check.present(KubernetesPrefixes.USUAL.parse(Bytes.utf8(KubernetesKey.USUAL_PREFIX + path)));
    }
}

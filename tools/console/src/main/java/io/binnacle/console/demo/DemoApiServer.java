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
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.Encoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.Node;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Plays the API server of the demo: it gives objects their metadata, and stores them. Objects are named by their key
 * without the prefix, and written as JSON with single quotes. Confined to one thread.
 */
final class DemoApiServer {
    private static final Decoder DECODER = new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY);
    private static final long EVENT_TTL_SECONDS = 3600;
    private static final long EVENT_LEASE_REUSE_SECONDS = 60;
    private static final int ATTEMPTS_MAX = 5;

    private final FailoverClient connection;
    private final Map<String, Node.Mapping> objects = new TreeMap<>();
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
        store(path, owned(blank(path, type), manager, parse(json)));
    }

    /** Merges the JSON into an object. Without a manager, {@code managedFields} does not record the change. */
    void patch(String path, String manager, String json) throws IOException {
        Node.Mapping object = Check.present(objects.get(path));
        Node.Mapping patch = parse(json);
        if (merge(object, patch).equals(object)) return;
        store(path, manager.isEmpty() ? merge(object, patch) : owned(object, manager, patch));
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
        Node object = Check.present(objects.get(path));
        return "'apiVersion':'%s','kind':'%s','name':'%s','uid':'%s'"
                .formatted(
                        object.get("apiVersion").text(),
                        object.get("kind").text(),
                        object.get("metadata", "name").text(),
                        object.get("metadata", "uid").text());
    }

    /** Reports something about an object. The event ends with its lease. */
    void event(String path, String component, String type, String reason, String message) throws IOException {
        KubernetesKey object = parts(path);
        String own = "events/%s/%s.%x".formatted(object.namespace(), object.name(), System.nanoTime());
        Node.Mapping fields =
                parse("""
                    {'involvedObject':{%s,'namespace':'%s'},'type':'%s','reason':'%s','message':'%s',
                     'source':{'component':'%s'},'count':1,'firstTimestamp':'%7$s','lastTimestamp':'%7$s'}\
                    """.formatted(reference(path), object.namespace(), type, reason, message, component, now()));
        if (now().isAfter(eventLeaseEnd)) {
            eventLease = grant(EVENT_TTL_SECONDS);
            eventLeaseEnd = now().plusSeconds(EVENT_LEASE_REUSE_SECONDS);
        }
        Bytes value = Encoder.encode(owned(blank(own, "v1 Event"), component, fields));
        put(KubernetesKey.USUAL_PREFIX + own, value, eventLease);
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

    private void store(String path, Node.Mapping object) throws IOException {
        put(KubernetesKey.USUAL_PREFIX + path, Encoder.encode(object), 0);
        objects.put(path, object);
    }

    private Node.Mapping blank(String path, String type) {
        KubernetesKey key = parts(path);
        String namespace = key.isNamespace() || key.namespace().isEmpty() ? "null" : "'" + key.namespace() + "'";
        String[] words = type.split(" ", 2);
        return parse("""
            {'apiVersion':'%s','kind':'%s','metadata':{'name':'%s','namespace':%s,'uid':'%s','creationTimestamp':'%s'}}\
            """.formatted(words[0], words[1], key.name(), namespace, UUID.randomUUID(), now()));
    }

    /** Merges the patch, and stamps the manager's entry of {@code managedFields}. */
    private Node.Mapping owned(Node.Mapping object, String manager, Node.Mapping patch) {
        String subresource = patch.fields().size() == 1 && patch.get("status").exists() ? "status" : "";
        Node.Mapping entry = parse(
                        """
                        {'manager':'%s','operation':'Update','apiVersion':'%s','time':'%s','fieldsType':'FieldsV1',
                         'subresource':'%s'}\
                        """.formatted(manager, object.get("apiVersion").text(), now(), subresource))
                .with("fieldsV1", fieldSet(patch));
        List<Node> entries = new ArrayList<>();
        for (Node old : object.get("metadata", "managedFields").elements()) {
            if (old.get("manager").text().equals(manager)
                    && old.get("subresource").text().equals(subresource)) {
                entry = merge(old, entry);
            } else {
                entries.add(old);
            }
        }
        entries.add(entry);
        Node.Mapping metadata = new Node.Mapping(Map.of("managedFields", new Node.Sequence(entries)));
        return merge(merge(object, patch), new Node.Mapping(Map.of("metadata", metadata)));
    }

    private static Node fieldSet(Node node) {
        Map<String, Node> set = new LinkedHashMap<>();
        node.fields().forEach((name, field) -> set.put("f:" + name, fieldSet(field)));
        return new Node.Mapping(set);
    }

    private static Node.Mapping merge(Node object, Node patch) {
        Map<String, Node> fields = new LinkedHashMap<>(object.fields());
        patch.fields()
                .forEach((name, field) ->
                        fields.put(name, field instanceof Node.Mapping ? merge(object.get(name), field) : field));
        return new Node.Mapping(fields);
    }

    private static Node.Mapping parse(String json) {
        Node tree = DECODER.decode(Bytes.EMPTY, Bytes.utf8(json.replace('\'', '"')), 0)
                .revealed()
                .tree();
        Check.that(tree instanceof Node.Mapping, "not a JSON object: %s", json);
        return (Node.Mapping) tree;
    }

    private static KubernetesKey parts(String path) {
        return Check.present(DECODER.key(Bytes.utf8(KubernetesKey.USUAL_PREFIX + path)));
    }
}

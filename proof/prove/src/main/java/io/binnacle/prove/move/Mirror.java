package io.binnacle.prove.move;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.history.EventLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends each request to the cluster under test and then to an undisturbed etcd, and requires the same answer, revisions
 * included. Keys outside {@link #PREFIX} change concurrently; those changes are copied to the reference from the
 * cluster's watch, in revision order. Not thread-safe.
 */
final class Mirror {
    /** The keys that only mirrored requests change. */
    static final String PREFIX = "/registry/";

    static final String ROOT = "root";
    static final String PASSWORD = "secret";

    private static final Duration CALL_MAX = Duration.ofSeconds(30);
    private static final int ATTEMPTS_MAX = 5;

    private final Cluster cluster;
    private final EtcdClient reference;
    private final EventLog events;
    private final EventLog referenceEvents = new EventLog();
    private final Map<Login, EtcdClient> logins = new HashMap<>();
    private long revision = 1;
    private long eventsCompared = 1;
    private int compared;

    private record Login(EtcdClient connection, String user) {}

    /** A request to the method with this path. */
    record Call<T extends Message>(String method, Message request, Parser<T> parser) {
        Call(Message request, Parser<T> parser) {
            this(Methods.path(request), request, parser);
        }

        CallResult<T> at(EtcdClient client) {
            return client.call(method, request, parser);
        }

        /** Whether the writes up to the answer's revision must reach the reference before this request does. */
        boolean followsWrites() {
            return request instanceof AlarmRequest alarm
                    ? alarm.getAction() == AlarmRequest.AlarmAction.ACTIVATE
                    : !method.startsWith("/etcdserverpb.Auth/");
        }
    }

    Mirror(Cluster cluster, EtcdClient reference, EventLog events) {
        this.cluster = cluster;
        this.reference = login(reference, ROOT);
        this.events = events;
        referenceEvents.resume(this.reference);
    }

    EtcdClient reference() {
        return reference;
    }

    /** The number of answers compared so far. */
    int compared() {
        return compared;
    }

    /** Asks a member and the reference as the given user, and returns their common answer. */
    <T extends Message> CallResult<T> ask(int member, String user, Call<T> call) {
        EtcdClient client = login(cluster.client(member), user);
        CallResult<T> actual = call.at(client);
        int attempts = 1;
        while (attempts < ATTEMPTS_MAX && actual instanceof CallResult.Failed<T> failed && failed.unknownOutcome()) {
            cluster.client(member).awaitReads();
            actual = call.at(client);
            attempts++;
        }
        long answeredAt = actual instanceof CallResult.Done<T>(T response)
                ? header(response).getRevision()
                : cluster.client(member).awaitReads();
        // Each attempt may have taken effect, so the reference gets up to as many.
        while (true) {
            if (call.followsWrites()) copyWrites(answeredAt);
            CallResult<T> expected = call.at(login(reference, user));
            if (expected instanceof CallResult.Done<T>(T response)) {
                revision = Math.max(revision, header(response).getRevision());
            }
            if (comparable(expected).equals(comparable(actual))) break;
            if (--attempts == 0) {
                throw new IllegalStateException("m%d answered %s of %s%n%swith %s%netcd alone with %s"
                        .formatted(member, call.method(), user, call.request(), actual, expected));
            }
        }
        compared++;
        return actual;
    }

    /** Requires the same events so far, and the same hash on the reference and every running member. */
    void compareState() {
        long now = cluster.client(cluster.running().getFirst()).awaitReads();
        copyWrites(now);
        if (revision != now) {
            throw new IllegalStateException("revision " + now + ", but " + revision + " in etcd alone");
        }
        compareEvents();
        int hash = cluster.requireEqualHashes(now);
        if (hash != reference.hashKv(now).orThrow().getHash()) {
            throw new IllegalStateException("etcd alone has a different hash at revision " + now);
        }
    }

    /** Requires the same events so far. Returns the revision up to which both watches have been read. */
    long compareEvents() {
        while (eventsCompared < revision) {
            List<Event> actual = events.at(++eventsCompared);
            List<Event> expected = referenceEvents.at(eventsCompared);
            if (!actual.equals(expected)) {
                throw new IllegalStateException("the watch sent " + actual + ", that of etcd alone " + expected);
            }
        }
        return revision;
    }

    /** Copies concurrent writes up to a revision, stopping early at the write of a mirrored request. */
    private void copyWrites(long until) {
        for (; revision < until; revision++) {
            Event event = events.at(revision + 1).getFirst();
            KeyValue kv = event.getKv();
            String key = kv.getKey().toStringUtf8();
            if (key.startsWith(PREFIX)) return;
            if (event.getType() == Event.EventType.PUT) {
                reference.write(Kv.put(key, kv.getValue().toStringUtf8()).setLease(kv.getLease()));
            } else {
                reference.write(Kv.delete(key));
            }
        }
    }

    private EtcdClient login(EtcdClient connection, String user) {
        return logins.computeIfAbsent(new Login(connection, user), _ -> connection.as(user, PASSWORD, CALL_MAX));
    }

    /** Drops what legitimately differs: ids, terms, remaining time, and revisions that do not order the request. */
    private static CallResult<?> comparable(CallResult<? extends Message> answer) {
        if (answer instanceof CallResult.Failed<?>) return answer;
        Message response = answer.orThrow();
        if (response instanceof LeaseTimeToLiveResponse lease) {
            List<ByteString> keys = new ArrayList<>(lease.getKeysList());
            keys.sort(ByteString.unsignedLexicographicalComparator());
            return new CallResult.Done<>(List.of(lease.getID(), lease.getGrantedTTL(), keys));
        }
        boolean ordered = response instanceof RangeResponse || response instanceof TxnResponse;
        Message body = response.toBuilder().clearField(headerField(response)).build();
        return new CallResult.Done<>(List.of(body, ordered ? header(response).getRevision() : 0));
    }

    private static ResponseHeader header(Message response) {
        Message header = (Message) response.getField(headerField(response)); // it may be a dynamic message
        return ResponseHeader.newBuilder().mergeFrom(header).build();
    }

    private static FieldDescriptor headerField(Message response) {
        return response.getDescriptorForType().findFieldByName("header");
    }
}

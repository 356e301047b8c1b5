package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.WatchLog;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A hand-written history: the store's changes and the clients' observations. */
final class Story {

    final KvHistory history = new KvHistory();
    final List<Operation> operations = new ArrayList<>();

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static PutRequest put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    static PutRequest put(String key, String value, long lease) {
        return put(key, value).toBuilder().setLease(lease).build();
    }

    static DeleteRangeRequest delete(String from, String to) {
        return DeleteRangeRequest.newBuilder()
                .setKey(bytes(from))
                .setRangeEnd(bytes(to))
                .build();
    }

    static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).build();
    }

    /** Applies a request to the store as its next revision. */
    Message happens(Message request) {
        long revision = history.revision() + 1;
        KvModel.Effect effect = KvModel.judge(request, history, revision - 1);
        List<Event> events = new ArrayList<>();
        for (Event event : effect.events()) {
            KeyValue before = history.at(KvHistory.name(event.getKv().getKey()), revision - 1);
            events.add(
                    before == null ? event : event.toBuilder().setPrevKv(before).build());
        }
        if (!events.isEmpty()) history.append(revision, events);
        return Objects.requireNonNull(effect.response());
    }

    /** Applies a request and records that a client received the response. */
    void done(Message request, long called, long returned) {
        Message response = happens(request);
        answered(request, response, history.revision(), called, returned);
    }

    /** Records that a client received the given response. */
    void answered(Message request, Message response, long revision, long called, long returned) {
        Operation operation = new Operation(1, request, called);
        var header = response.getDescriptorForType().findFieldByName("header");
        var value = ResponseHeader.newBuilder().setRevision(revision).build();
        operation.done(response.toBuilder().setField(header, value).build(), returned);
        operations.add(operation);
    }

    /** Records a request whose outcome the client never learned. */
    void unknown(Message request, long called) {
        failed(request, Code.UNAVAILABLE, "gone", called, called + 1);
    }

    /** Records that a client received an error. */
    Operation failed(Message request, Code code, String why, long called, long returned) {
        Operation operation = new Operation(1, request, called);
        operation.failed(new Status(code, why), returned);
        operations.add(operation);
        return operation;
    }

    /** Asserts that a check fails with this text. */
    static void finds(Runnable check, String what) {
        assertThatThrownBy(check::run).isInstanceOf(Violation.class).hasMessageContaining(what);
    }

    /** A range response containing the given pairs. */
    static RangeResponse found(KeyValue... pairs) {
        return RangeResponse.newBuilder()
                .addAllKvs(Arrays.asList(pairs))
                .setCount(pairs.length)
                .build();
    }

    List<KvCheck.LeaseEnd> check() {
        return findings().leaseEnds();
    }

    KvCheck.Findings findings() {
        long[] watched = new long[(int) history.revision() + 1];
        Arrays.fill(watched, Long.MAX_VALUE);
        return KvCheck.check(history, 1, operations, watched);
    }

    /** A single response to a range watcher with the events of these revisions. */
    WatchLog.Events events(long... revisions) {
        List<Event> events = new ArrayList<>();
        for (long revision : revisions) events.addAll(history.changes(revision));
        return new WatchLog.Events(history.revision(), events, false, 0);
    }
}

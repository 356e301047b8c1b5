package io.binnacle.proxy.grpc;

import io.binnacle.base.Threads;
import io.binnacle.proxy.grpc.ArrivingResponses.Claim;
import io.binnacle.rpc.Call;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The context of an upstream call: the metadata to forward, the deadline, the room for the response, and the
 * cancellation state. Thread-safe.
 */
final class CallContext {

    private static final Logger LOG = LoggerFactory.getLogger(CallContext.class);

    static final long FOREVER = Long.MAX_VALUE;
    /** The metadata keys that members read. */
    private static final String[] FIELDS = {"token", "authorization", "hasleader", "client-api-version"};

    private static final String LEADER = "hasleader";

    private final Map<String, String> metadata;
    private final long deadline;
    private final @Nullable Claim room;
    private @Nullable UpstreamCall upstreamCall; // guarded by this
    private boolean gone; // guarded by this

    /** The deadline is on the {@link System#nanoTime} clock. */
    CallContext(Map<String, String> metadata, long deadline) {
        this(metadata, deadline, null);
    }

    private CallContext(Map<String, String> metadata, long deadline, @Nullable Claim room) {
        this.room = room;
        this.metadata = metadata;
        this.deadline = deadline;
    }

    /** An unauthenticated context for one of the proxy's own requests. */
    static CallContext self(long secondsMax) {
        return new CallContext(Map.of(), System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax));
    }

    static CallContext of(Call call, @Nullable Claim room) {
        return new CallContext(metadataOf(call), call.deadlineNanos(), room);
    }

    /** Selects the call metadata to forward to members. */
    static Map<String, String> metadataOf(Call call) {
        Map<String, String> fields = LinkedHashMap.newLinkedHashMap(FIELDS.length);
        for (String name : FIELDS) {
            String value = call.headers().get(name);
            if (value != null) fields.put(name, value);
        }
        return fields;
    }

    Map<String, String> metadata() {
        return metadata;
    }

    long deadline() {
        return deadline;
    }

    /** Null for a stream, which has flow control, and for the proxy's own requests, whose responses are small. */
    @Nullable
    Claim room() {
        return room;
    }

    /** Whether the call has no credentials, so that the response is not user-specific. */
    boolean anonymous() {
        return !metadata.containsKey("token") && !metadata.containsKey("authorization");
    }

    /** Whether the caller requires a member that has a leader. */
    boolean needsLeader() {
        return metadata.containsKey(LEADER);
    }

    synchronized boolean gone() {
        return gone;
    }

    /** Sets the current upstream call, which is cancelled if the caller leaves. */
    synchronized void waitsFor(UpstreamCall call) {
        upstreamCall = call;
        if (gone) call.cancel();
    }

    /** Marks the caller as gone. The upstream call is cancelled on another thread, since that may block. */
    synchronized void leave() {
        gone = true;
        if (upstreamCall != null) Threads.virtual("cancel", LOG::error).start(upstreamCall::cancel);
    }
}

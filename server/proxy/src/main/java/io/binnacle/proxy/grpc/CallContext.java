package io.binnacle.proxy.grpc;

import io.binnacle.base.Threads;
import io.binnacle.rpc.Call;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The context of an upstream call: the metadata to forward, the deadline, the permits, and the
 * cancellation state. Thread-safe.
 */
final class CallContext {

    private static final Logger LOG = LoggerFactory.getLogger(CallContext.class);

    static final long FOREVER = Long.MAX_VALUE;
    /** The interval between checks for cancellation, while a call waits for a connection or a permit. */
    static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The metadata keys that members read. */
    private static final String[] FIELDS = {"token", "authorization", "hasleader", "client-api-version"};

    private static final String LEADER = "hasleader";

    private final Map<String, String> metadata;
    private final long deadline;
    private final @Nullable Admission admission;
    private @Nullable UpstreamCall upstreamCall; // guarded by this
    private boolean gone; // guarded by this

    /** The deadline is on the {@link System#nanoTime} clock. */
    CallContext(Map<String, String> metadata, long deadline) {
        this(metadata, deadline, null);
    }

    CallContext(Map<String, String> metadata, long deadline, @Nullable Admission admission) {
        this.admission = admission;
        this.metadata = metadata;
        this.deadline = deadline;
    }

    /** An unauthenticated context for one of the proxy's own requests. */
    static CallContext self(long secondsMax) {
        return new CallContext(Map.of(), System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax));
    }

    static CallContext of(Call call, Admission admission) {
        return new CallContext(metadataOf(call), call.deadlineNanos(), admission);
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

    /** Null for the proxy's own calls, which are few and small. */
    @Nullable
    Admission admission() {
        return admission;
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

    /** Parks until a permit is granted, or it is time to look again. Throws if the caller has left. */
    void pause() throws Refused, InterruptedException {
        LockSupport.parkNanos(LOOK_NANOS);
        if (Thread.interrupted()) throw new InterruptedException();
        if (gone()) throw new Refused(Refused.LEFT);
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

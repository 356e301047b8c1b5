package io.binnacle.proxy.grpc;

import io.binnacle.rpc.Call;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Who waits for something from the cluster: what is sent along, until when, and whether anybody still waits. Any
 * thread.
 */
final class Caller {

    /** No deadline. */
    static final long FOREVER = Long.MAX_VALUE;
    /** The fields that members read. */
    private static final String[] FIELDS = {"token", "authorization", "hasleader", "client-api-version"};

    private static final String LEADER = "hasleader";

    private final Map<String, String> metadata;
    private final long deadline;
    private @Nullable Onward onward; // guarded by this
    private boolean gone; // guarded by this

    /** Waits for a call on {@link System#nanoTime}'s clock. */
    Caller(Map<String, String> metadata, long deadline) {
        this.metadata = metadata;
        this.deadline = deadline;
    }

    /** The proxy itself, which is not a user, for one question. */
    static Caller self(long secondsMax) {
        return new Caller(Map.of(), System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax));
    }

    /** The client of a call. */
    static Caller of(Call call) {
        return new Caller(metadataOf(call), call.deadlineNanos());
    }

    /** What of a call's metadata is for members. */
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

    /** Whether no user is named, so that the answer is the same for everybody. */
    boolean anonymous() {
        return !metadata.containsKey("token") && !metadata.containsKey("authorization");
    }

    /** Whether a member without a leader will not do. */
    boolean needsLeader() {
        return metadata.containsKey(LEADER);
    }

    synchronized boolean gone() {
        return gone;
    }

    /** Waits for this call from now on; it is given up with the caller. */
    synchronized void waitsFor(Onward call) {
        onward = call;
        if (gone) call.cancel();
    }

    /** Nobody waits any more. The member is told by another thread, since that may block. */
    synchronized void leave() {
        gone = true;
        if (onward != null) Thread.ofVirtual().name("cancel").start(onward::cancel);
    }
}

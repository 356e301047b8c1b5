package io.binnacle.prove.history;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A watcher on all keys that survives server restarts by resuming after the last revision it saw. Every revision must
 * arrive once and in order. In the proofs that use it each write changes one key, so each revision has one event. For
 * use by one thread at a time.
 */
public final class WatchFollower {
    private static final Duration EVENT_MAX = Duration.ofSeconds(20);

    private final Map<Long, String> events = new ConcurrentSkipListMap<>();
    private long next;

    /** Creates a watcher that expects its first event at the given revision. */
    public WatchFollower(long firstRevision) {
        next = firstRevision;
    }

    /** Watches until the given revision has been seen or, with {@code Long.MAX_VALUE}, until the call ends. */
    public void follow(EtcdClient client, long untilRevision) {
        if (next > untilRevision) return;
        OpenCall call = client.open("/etcdserverpb.Watch/Watch");
        ByteString zero = ByteString.copyFrom(new byte[1]);
        WatchCreateRequest create = WatchCreateRequest.newBuilder()
                .setKey(zero)
                .setRangeEnd(zero)
                .setStartRevision(next)
                .build();
        call.send(WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray());
        while (next <= untilRevision) {
            switch (call.receive(EVENT_MAX)) {
                case Outcome.Message(byte[] bytes) -> take(bytes);
                case Outcome.End(int code, String message) -> {
                    if (untilRevision != Long.MAX_VALUE) {
                        throw new IllegalStateException(
                                "the watch ended with " + code + " " + message + " before revision " + untilRevision);
                    }
                    return;
                }
                case Outcome.Silence _ ->
                    throw new IllegalStateException("no event within " + EVENT_MAX + "; next is revision " + next
                            + ", wanted " + untilRevision);
            }
        }
        call.cancel();
    }

    private void take(byte[] bytes) {
        try {
            for (Event event : WatchResponse.parseFrom(bytes).getEventsList()) {
                long revision = event.getKv().getModRevision();
                if (revision != next) {
                    throw new IllegalStateException("the watcher got revision " + revision + ", expected " + next);
                }
                next++;
                events.put(revision, text(event));
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("watch response is not valid protobuf", e);
        }
    }

    static String text(Event event) {
        String key = event.getKv().getKey().toStringUtf8();
        return event.getType() == Event.EventType.PUT
                ? key + "=" + event.getKv().getValue().toStringUtf8()
                : key + " deleted";
    }

    /** The event of a revision, {@code key=value} or {@code key deleted}. */
    public String event(long revision) {
        return events.getOrDefault(revision, "nothing");
    }

    /** Discards the events before a revision, to keep memory bounded. */
    public void forgetBefore(long revision) {
        events.keySet().removeIf(r -> r < revision);
    }
}

package io.binnacle.prove.history;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Every event since a store was empty, with previous values, from a watch that can move between members. Revisions must
 * arrive whole, once and in order. Read past a revision before compacting it. Not thread-safe.
 */
public final class EventLog {
    private static final Duration EVENT_MAX = Duration.ofSeconds(60);

    /** Indexed by revision. An empty store is at revision 1. */
    private final List<List<Event>> revisions = new ArrayList<>(List.of(List.of(), List.of()));

    private @Nullable OpenCall watch;

    /** Continues after the last revision read, at this member. */
    public void resume(EtcdClient member) {
        if (watch != null) watch.cancel();
        member.awaitReads(); // also renews the token, which a stream cannot do
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(Kv.bytes("\0"))
                .setRangeEnd(Kv.bytes("\0"))
                .setPrevKv(true)
                .setStartRevision(revisions.size());
        watch = member.open("/etcdserverpb.Watch/Watch");
        watch.send(WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray());
        if (!receive().getCreated()) throw new IllegalStateException("the watch was not confirmed first");
    }

    /** Waits for a revision and returns its events. */
    public List<Event> at(long revision) {
        while (revisions.size() <= revision) append(receive().getEventsList());
        return revisions.get(Math.toIntExact(revision));
    }

    /** Waits for a revision and describes its first event as {@link WatchFollower#event} does. */
    public String text(long revision) {
        return at(revision).stream().findFirst().map(WatchFollower::text).orElse("nothing");
    }

    private void append(List<Event> events) {
        long current = -1;
        for (Event event : events) {
            if (event.getKv().getModRevision() != current) {
                current = event.getKv().getModRevision();
                if (current != revisions.size()) {
                    throw new IllegalStateException("the watch sent revision " + current + ", not " + revisions.size());
                }
                revisions.add(new ArrayList<>());
            }
            if (revisions.getLast().contains(event)) throw new IllegalStateException("the watch repeated " + event);
            revisions.getLast().add(event);
        }
    }

    private WatchResponse receive() {
        Outcome next = Objects.requireNonNull(watch).receive(EVENT_MAX);
        if (!(next instanceof Outcome.Message(byte[] bytes))) {
            throw new IllegalStateException("watching for revision " + revisions.size() + ": " + next);
        }
        try {
            WatchResponse response = WatchResponse.parseFrom(bytes);
            if (response.getCanceled()) throw new IllegalStateException("the watch was cancelled: " + response);
            return response;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("malformed watch response", e);
        }
    }
}

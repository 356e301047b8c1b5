package io.binnacle.prove.history;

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
        pause();
        member.awaitReads(); // also renews the token, which a stream cannot do
        watch = member.watch(Kv.watch("\0", "\0").setPrevKv(true).setStartRevision(revisions.size()));
        if (!parsed(next()).getCreated()) throw new IllegalStateException("the watch was not confirmed first");
    }

    /** Waits for a revision and returns its events. */
    public List<Event> at(long revision) {
        while (revisions.size() <= revision) append(parsed(next()).getEventsList());
        return revisions.get(Math.toIntExact(revision));
    }

    /** Reads events until the member ends the watch, as it does by dying. */
    public void followToEnd() {
        for (Outcome next = next(); !(next instanceof Outcome.End); next = next())
            append(parsed(next).getEventsList());
        watch = null;
    }

    /** Ends the watch. Call it before closing its client, if the log is to be resumed. */
    public void pause() {
        if (watch != null) watch.cancel();
        watch = null;
    }

    /** Waits for a revision and describes its first event, as {@code key=value} or {@code key deleted}. */
    public String text(long revision) {
        if (at(revision).isEmpty()) return "nothing";
        Event first = at(revision).getFirst();
        String change = first.getType() == Event.EventType.PUT
                ? "=" + first.getKv().getValue().toStringUtf8()
                : " deleted";
        return first.getKv().getKey().toStringUtf8() + change;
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

    private Outcome next() {
        return Objects.requireNonNull(watch).receive(EVENT_MAX);
    }

    private WatchResponse parsed(Outcome next) {
        if (!(next instanceof Outcome.Message message)) {
            throw new IllegalStateException("watching for revision " + revisions.size() + ": " + next);
        }
        WatchResponse response = message.as(WatchResponse.parser());
        if (response.getCanceled()) throw new IllegalStateException("the watch was cancelled: " + response);
        return response;
    }
}

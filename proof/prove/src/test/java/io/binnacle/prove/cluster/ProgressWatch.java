package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A stream that keeps asking for its progress, with one watcher of all keys and one of a single key. Each revision must
 * have one event. A notification must neither fall behind an event nor run ahead of one. Not thread-safe.
 */
final class ProgressWatch {

    private static final Duration ASK_AGAIN = Duration.ofMillis(100);
    private static final int BOTH = -1;
    private static final int ALL_KEYS = 0;
    private static final int ONE_KEY = 1;

    private final OpenCall call;
    private final String lastKey;
    private final List<List<Event>> events = List.of(new ArrayList<>(), new ArrayList<>());
    /** For each watcher, the revision of its last event or notification. An empty store is at 1. */
    private final long[] told = {1, 1};

    private boolean lastSeen;

    ProgressWatch(EtcdClient client, String key, String lastKey) {
        this.call = client.watch(Kv.watch("\0", "\0").setStartRevision(2));
        this.lastKey = lastKey;
        call.send(Kv.creation(Kv.watch(key).setStartRevision(2)));
    }

    /** Reads until both watchers are known to have passed the put of the last key. */
    ProgressWatch follow() {
        while (!lastSeen || told[ONE_KEY] < told[ALL_KEYS]) {
            Outcome next = call.receive(ASK_AGAIN);
            assertThat(next).isNotInstanceOf(Outcome.End.class);
            if (next instanceof Outcome.Message got && !take(got.as(WatchResponse.parser()))) continue;
            call.send(Kv.progress());
        }
        call.cancel();
        return this;
    }

    /** Returns whether to ask for progress now. */
    private boolean take(WatchResponse response) {
        assertThat(response.getCanceled()).as("%s", response).isFalse();
        int watcher = Math.toIntExact(response.getWatchId());
        response.getEventsList().forEach(event -> event(watcher, event));
        if (response.getCreated() || response.getEventsCount() > 0) return told[ALL_KEYS] % 8 == 0;
        for (int each : watcher == BOTH ? List.of(ALL_KEYS, ONE_KEY) : List.of(watcher)) {
            long revision = response.getHeader().getRevision();
            assertThat(revision).as("progress of watcher %d", each).isGreaterThanOrEqualTo(told[each]);
            if (each == ALL_KEYS)
                assertThat(revision).as("progress of all keys").isEqualTo(told[each]);
            told[each] = revision;
        }
        return false;
    }

    private void event(int watcher, Event event) {
        long revision = event.getKv().getModRevision();
        assertThat(revision).as("an event of watcher %d", watcher).isGreaterThan(told[watcher]);
        told[watcher] = revision;
        events.get(watcher).add(event);
        lastSeen |= event.getKv().getKey().toStringUtf8().equals(lastKey);
    }

    List<Event> ofAllKeys() {
        return events.get(ALL_KEYS);
    }

    List<Event> ofOneKey() {
        return events.get(ONE_KEY);
    }
}

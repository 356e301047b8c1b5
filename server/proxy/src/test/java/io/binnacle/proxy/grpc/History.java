package io.binnacle.proxy.grpc;

import com.google.protobuf.ByteString;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A cluster's event history: one event per revision, starting at revision 2. Thread-safe. */
final class History {

    static final long FIRST = 2;

    private final List<Event> events = new ArrayList<>(); // guarded by this
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** Writes a value and returns its revision. */
    long put(String key, ByteString value) {
        long revision;
        synchronized (this) {
            revision = FIRST + events.size();
            events.add(Event.newBuilder()
                    .setKv(KeyValue.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setValue(value)
                            .setModRevision(revision))
                    .build());
        }
        listeners.forEach(Runnable::run);
        return revision;
    }

    synchronized long revision() {
        return FIRST + events.size() - 1;
    }

    /** Returns up to the given number of events, starting at a revision. */
    synchronized List<Event> from(long revision, int most) {
        int at = (int) Math.max(0, revision - FIRST);
        return at >= events.size() ? List.of() : List.copyOf(events.subList(at, Math.min(events.size(), at + most)));
    }

    /** Adds a listener that is notified of new events on an arbitrary thread. */
    void listen(Runnable listener) {
        listeners.add(listener);
    }
}

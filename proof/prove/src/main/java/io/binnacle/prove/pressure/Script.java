package io.binnacle.prove.pressure;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.pressure.Tally.WrongResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The writes to one prefix, and the events that they must cause. Built by one thread, and then only read. */
final class Script {

    /** One revision, with so many events. */
    record Write(TxnRequest request, int events, boolean deletes) {}

    /** An event of the write with this index. A deletion has no value. */
    record Change(
            int write,
            ByteString key,
            @Nullable ByteString value,
            @Nullable ByteString previous) {}

    final String prefix;
    final List<Write> writes = new ArrayList<>();
    final List<Change> changes = new ArrayList<>();
    private final SortedMap<String, ByteString> stored = new TreeMap<>();

    Script(String prefix) {
        this.prefix = prefix;
    }

    /** Adds a write of new values to the keys from {@code first} on. */
    void put(int first, int keys, int valueBytes) {
        TxnRequest.Builder txn = Kv.txn();
        for (int number = first; number < first + keys; number++) {
            String key = prefix + number;
            ByteString value = Group.value(changes.size(), valueBytes);
            txn.addSuccess(Kv.op(Kv.put(key, "").setValue(value)));
            changes.add(new Change(writes.size(), Kv.bytes(key), value, stored.put(key, value)));
        }
        writes.add(new Write(txn.build(), keys, false));
    }

    void deleteAll() {
        stored.forEach((key, value) -> changes.add(new Change(writes.size(), Kv.bytes(key), null, value)));
        var all = Kv.delete(prefix).setRangeEnd(Kv.count(prefix).getRangeEnd());
        writes.add(new Write(Kv.txn(Kv.op(all)).build(), stored.size(), true));
        stored.clear();
    }

    /**
     * Checks a watcher's event at this position, but for its revision.
     *
     * @param previous whether the watcher asked for previous values
     * @param compacted the latest compaction that was asked for. Up to it, etcd too may leave out a previous value
     */
    void check(int position, Event event, boolean previous, long compacted) throws WrongResponse {
        String which = "event " + position + ", of " + event.getKv().getKey().toStringUtf8() + ",";
        if (position >= changes.size()) throw new WrongResponse(which + " follows the last");
        Change change = changes.get(position);
        ByteString value =
                event.getType() == Event.EventType.PUT ? event.getKv().getValue() : null;
        if (!change.key.equals(event.getKv().getKey()) || !Objects.equals(value, change.value)) {
            throw new WrongResponse(
                    which + " is not what write " + change.write + " did to " + change.key.toStringUtf8());
        }
        if (!event.hasPrevKv() && event.getKv().getModRevision() <= compacted) return;
        ByteString before = event.hasPrevKv() ? event.getPrevKv().getValue() : null;
        if (!Objects.equals(before, previous ? change.previous : null)) {
            throw new WrongResponse(which + (before == null ? " lacks its" : " has a wrong") + " previous value");
        }
    }
}

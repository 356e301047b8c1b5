package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One client's watch stream. Runs on the call's event loop, except for the callbacks from its watchers, which are
 * thread-safe and do not block.
 */
final class WatchStream implements CallReceiver {

    /** A watcher and the key of its group. */
    private record Entry(Watches.Kind kind, Watcher watcher) {}

    private final Watches watches;
    private final Call call;
    private final Map<String, String> metadata;
    private final Outbox outbox;
    private final Map<Long, Entry> entries = new ConcurrentHashMap<>();
    private final StreamProgress progress = new StreamProgress(this::send);
    private long lastId = -1;

    WatchStream(Watches watches, Call call) {
        this.watches = watches;
        this.call = call;
        this.metadata = CallContext.metadataOf(call);
        this.outbox = new Outbox(call);
        call.request(1);
    }

    @Override
    public void message(Bytes message) {
        try {
            WatchRequest request = WatchRequest.parseFrom(message.toByteArray());
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> askProgress();
                case REQUESTUNION_NOT_SET -> {} // ignored, as on a member
            }
            outbox.requestNext();
        } catch (InvalidProtocolBufferException malformed) {
            failed(new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + malformed.getMessage()));
        }
    }

    private void create(WatchCreateRequest request) {
        long id = request.getWatchId() == 0 ? nextId() : request.getWatchId();
        if (entries.containsKey(id)) {
            refuse("mvcc: duplicate watch ID provided on the WatchStream");
        } else if (!watches.slots().tryAcquire()) {
            refuse(Refused.TOO_MANY.message());
        } else {
            Watcher watcher = new Watcher(id, request.getStartRevision(), request.getProgressNotify(), outbox, this);
            Watches.Kind kind = watches.kind(request, metadata);
            entries.put(id, new Entry(kind, watcher));
            progress.added();
            watches.add(kind, watcher);
        }
    }

    private void askProgress() {
        progress.asked(entries.keySet());
        for (Entry entry : entries.values()) watches.ask(entry.kind, entry.watcher);
    }

    StreamProgress progress() {
        return progress;
    }

    private long nextId() {
        do {
            lastId++;
        } while (entries.containsKey(lastId));
        return lastId;
    }

    private void refuse(String why) {
        send(WatchResponse.newBuilder()
                .setHeader(ResponseHeader.getDefaultInstance())
                .setWatchId(-1)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(why));
    }

    private void cancel(long id) {
        ResponseHeader header = remove(id);
        if (header != null) {
            send(WatchResponse.newBuilder().setHeader(header).setWatchId(id).setCanceled(true));
        }
    }

    /** Removes a watcher and returns the response header, or null if the watcher no longer exists. */
    private @Nullable ResponseHeader remove(long id) {
        Entry entry = entries.remove(id);
        if (entry == null) return null;
        watches.slots().release();
        ResponseHeader header = watches.remove(entry.kind, entry.watcher);
        progress.removed(id);
        return header;
    }

    private void send(WatchResponse.Builder response) {
        outbox.send(Upstream.encoded(response));
    }

    @Override
    public void writable() {
        outbox.drained();
    }

    @Override
    public void cancelled(Status why) {
        outbox.end();
        release();
    }

    private void release() {
        for (long id : entries.keySet()) {
            var unused = remove(id);
        }
    }

    /** The cluster cancelled a watcher. The client has already been notified. */
    void cancelled(Watcher watcher) {
        if (entries.remove(watcher.id()) != null) watches.slots().release();
        progress.removed(watcher.id());
    }

    /** Ends the whole stream. */
    void failed(Status status) {
        outbox.finish(status);
        call.loop().execute(this::release);
    }
}

package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/** One watcher of a client. Guarded by its {@link WatchGroup}. */
final class Watcher {

    private static final int HEADER_TAG = 1 << 3 | 2;
    private static final int ID_FIELD = 2;

    private final long id;
    private final boolean progress;
    private final Outbox outbox;
    private final WatchStream owner;
    private long from;
    /** The client may have been told this revision, by an event or a notification. */
    private long told;

    private boolean confirmed;
    private boolean asked;

    /**
     * Creates a watcher that is not yet attached to a feed.
     *
     * @param from the start revision; 0 for future events only
     * @param progress whether to send progress notifications when idle
     */
    Watcher(long id, long from, boolean progress, Outbox outbox, WatchStream owner) {
        this.id = id;
        this.from = from;
        this.progress = progress;
        this.outbox = outbox;
        this.owner = owner;
    }

    long id() {
        return id;
    }

    /** The first revision to deliver; 0 for future events only. */
    long from() {
        return from;
    }

    /** Marks everything before this revision as delivered, so that it is not sent again. */
    void from(long revision) {
        from = Math.max(from, revision);
    }

    boolean isSlow() {
        return outbox.full();
    }

    boolean awaitRoom(long nanosMax) throws InterruptedException {
        return outbox.awaitRoom(nanosMax);
    }

    String client() {
        return outbox.client();
    }

    /** Sends the created response, at most once. */
    void confirm(Bytes created) {
        if (!confirmed) outbox.send(labelled(created));
        confirmed = true;
    }

    /** Forwards events, skipping those already received from another feed. */
    void events(WatchResponse response, Bytes encoded, @Nullable Permit permit) {
        long last = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision();
        if (response.getEvents(0).getKv().getModRevision() >= from) {
            tell(last, encoded, permit);
            return;
        }
        WatchResponse.Builder rest = response.toBuilder().clearEvents();
        for (Event event : response.getEventsList()) {
            if (event.getKv().getModRevision() >= from) rest.addEvents(event);
        }
        if (rest.getEventsCount() > 0) tell(last, Upstream.encoded(rest), permit);
    }

    private void tell(long revision, Bytes encoded, @Nullable Permit permit) {
        told = revision;
        owner.progress().sends(id, revision);
        outbox.send(encoded, this::labelled, permit);
    }

    /** Records that the stream has requested this watcher's progress. */
    void ask() {
        asked = true;
    }

    /** Whether a progress request is pending. */
    boolean isAsked() {
        return asked;
    }

    /** Handles a progress notification, either requested or sent after an idle period. */
    void progress(WatchResponse response, Bytes encoded) {
        long revision = response.getHeader().getRevision();
        if (revision < told) return; // its previous feed was ahead of this one
        if (asked) {
            asked = false;
            told = revision;
            owner.progress().reached(id, response.getHeader());
        } else if (progress && response.getWatchId() == 0) {
            tell(revision, encoded, null);
        }
    }

    /**
     * Forwards the cluster's cancellation and its reason. A watcher that was never created gets no id. If a member
     * refuses to resume one, its token may have expired since, so the client must ask again itself.
     */
    void cancel(WatchResponse response, Bytes encoded) {
        if (confirmed && response.getCreated() && response.getCompactRevision() == 0) {
            fail(Refused.BROKEN);
            return;
        }
        outbox.send(response.getWatchId() == 0 ? labelled(encoded) : encoded);
        owner.cancelled(this);
    }

    void fail(Status status) {
        owner.failed(status);
    }

    /**
     * Inserts this watcher's id into a response. Members omit the field because the upstream id is 0. The header is the
     * first field.
     */
    private Bytes labelled(Bytes encoded) {
        if (id == 0) return encoded;
        ProtoReader reader = new ProtoReader(encoded);
        int header = 0;
        if (reader.next() == HEADER_TAG) {
            reader.skipBytes();
            header = reader.position() - encoded.offset();
        }
        ProtoWriter labelled = new ProtoWriter(encoded.length() + Wire.sizeOfVarintField(ID_FIELD, id));
        labelled.raw(encoded.slice(0, header));
        labelled.varintField(ID_FIELD, id);
        labelled.raw(encoded.slice(header, encoded.length()));
        return labelled.take();
    }
}

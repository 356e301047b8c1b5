package io.binnacle.proxy.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;

/** One watcher of a client. Guarded by its {@link WatchGroup}. */
final class Watcher {

    private static final int HEADER_TAG = 1 << 3 | 2;
    private static final int ID_FIELD = 2;

    /** The stream of a client that watchers belong to. Any thread; does not block. */
    interface Owner {
        /** The cluster has ended one of them, as the client knows already. */
        void cancelled(Watcher watcher);

        /** One that was {@link Watcher#ask asked} has seen everything up to a revision. */
        void reached(Watcher watcher, ResponseHeader header);

        /** The cluster refuses the stream as a whole. */
        void failed(Status status);
    }

    private final long id;
    private final boolean progress;
    private final Outbox outbox;
    private final Owner owner;
    private long from;
    private boolean confirmed;
    private boolean asked;

    /**
     * A watcher that nobody serves yet.
     *
     * @param from the first revision that it is to see; 0 for what comes
     * @param progress whether it is to hear how far the cluster is when nothing happens
     * @param outbox of the stream that it belongs to
     * @param owner that stream
     */
    Watcher(long id, long from, boolean progress, Outbox outbox, Owner owner) {
        this.id = id;
        this.from = from;
        this.progress = progress;
        this.outbox = outbox;
        this.owner = owner;
    }

    long id() {
        return id;
    }

    /** The first revision that it is to see; 0 for what comes. */
    long from() {
        return from;
    }

    /** Has seen everything before this revision, and is not to see it again. */
    void from(long revision) {
        from = Math.max(from, revision);
    }

    boolean isSlow() {
        return outbox.full();
    }

    void awaitRoom() throws InterruptedException {
        outbox.awaitRoom();
    }

    /** Says that the watcher is served, the first time. */
    void confirm(Bytes created) {
        if (!confirmed) outbox.send(labelled(created));
        confirmed = true;
    }

    /** Passes events on, without those that it has seen elsewhere. */
    void events(WatchResponse response, Bytes encoded) {
        if (response.getEvents(0).getKv().getModRevision() >= from) {
            outbox.send(labelled(encoded));
            return;
        }
        WatchResponse.Builder rest = response.toBuilder().clearEvents();
        for (Event event : response.getEventsList()) {
            if (event.getKv().getModRevision() >= from) rest.addEvents(event);
        }
        if (rest.getEventsCount() > 0) {
            outbox.send(labelled(Bytes.of(rest.build().toByteArray())));
        }
    }

    /** Its stream wants to know how far it is. */
    void ask() {
        asked = true;
    }

    /** Whether its stream waits for an answer to that. */
    boolean isAsked() {
        return asked;
    }

    /** Hears how far it is, because it was asked or since nothing has happened for a while. */
    void progress(WatchResponse response, Bytes encoded) {
        if (asked) {
            asked = false;
            owner.reached(this, response.getHeader());
        } else if (progress && response.getWatchId() == 0) {
            outbox.send(labelled(encoded));
        }
    }

    /** The cluster has ended it, and says why. One that never was has no number. */
    void cancel(WatchResponse response, Bytes encoded) {
        outbox.send(response.getWatchId() == 0 ? labelled(encoded) : encoded);
        owner.cancelled(this);
    }

    /** The stream that it belongs to cannot go on. */
    void fail(Status status) {
        owner.failed(status);
    }

    /**
     * The response with the watcher's number, which members leave out since it is 0 there. The header is the first
     * field.
     */
    private Bytes labelled(Bytes encoded) {
        if (id == 0) return encoded;
        try {
            byte[] bytes = encoded.toByteArray();
            CodedInputStream in = CodedInputStream.newInstance(bytes);
            int header = 0;
            if (in.readTag() == HEADER_TAG) {
                in.skipRawBytes(in.readRawVarint32());
                header = in.getTotalBytesRead();
            }
            int label = CodedOutputStream.computeInt64Size(ID_FIELD, id);
            byte[] labelled = new byte[bytes.length + label];
            System.arraycopy(bytes, 0, labelled, 0, header);
            CodedOutputStream.newInstance(labelled, header, label).writeInt64(ID_FIELD, id);
            System.arraycopy(bytes, header, labelled, header + label, bytes.length - header);
            return Bytes.of(labelled);
        } catch (IOException impossible) {
            throw new UncheckedIOException("a response that was read before", impossible);
        }
    }
}

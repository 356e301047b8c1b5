package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Check;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.LongWork;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Sends a snapshot message followed by its database, at a bounded rate. The next chunk is read off the event loop while
 * the previous one is being sent, so at most two are in memory. Confined to the link's event loop.
 */
final class SnapshotPost {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPost.class);
    private static final String SOURCE = "sendMsgSnap";
    private static final String PATH = "/raft/snapshot";
    /** The longest delay that later chunks may make up for by bursting. */
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final PeerLink link;
    private final Loop loop;
    private final Message message;
    private final SnapshotSource database;
    private final HttpTarget target;
    private final long total;
    private final long begunNanos;
    private final LongWork progress;
    private @Nullable HttpClientCall call;
    private long offset; // of the chunk being read or waiting to be sent
    private @Nullable ByteBuffer next;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>(); // buffers available for the next read
    private long earliestNanos; // earliest send time of the next chunk
    private long progressNanos;
    private boolean waiting; // for the rate limit
    private boolean reading; // an offloaded read is in progress
    private boolean bodyEnded;
    private boolean over;

    SnapshotPost(PeerLink link, Message message, SnapshotSource database) {
        this.link = link;
        this.loop = link.loop();
        this.message = message;
        this.database = database;
        this.target = link.urls().pick();
        this.total = database.length();
        this.begunNanos = loop.nanoTime();
        this.progress = new LongWork(
                loop::nanoTime,
                text -> withTransfer(LOG.atInfo()).addKeyValue("progress", text).log("still sending the database"));
        int pieceBytes = (int) Math.min(link.limits().snapshotPieceBytes(), total);
        for (int at = 0; at < 2; at++) free.add(ByteBuffer.allocateDirect(pieceBytes));
    }

    void start() {
        withTransfer(LOG.atInfo()).log("sending database snapshot");
        link.events().snapshotSending(link.id());
        earliestNanos = begunNanos;
        progressNanos = begunNanos;
        AnswerCollector answer = link.answerToPost(target, PATH, this::taken, this::failed);
        HttpClientCall opened =
                link.open(target, "POST", PATH, link.self().postHeaders("application/octet-stream"), -1, answer);
        call = opened;
        opened.onWritable(this::pump);
        opened.write(SnapshotEnvelope.of(message));
        pump();
        pollLater();
    }

    private LoggingEventBuilder withTransfer(LoggingEventBuilder line) {
        return line.addKeyValue("snapshot-index", index())
                .addKeyValue("remote-peer-id", Member.hex(link.id()))
                .addKeyValue("bytes", total)
                .addKeyValue("size", HumanBytes.format(total));
    }

    private long index() {
        Snapshot snapshot = message.snapshot();
        return snapshot == null ? 0 : snapshot.index();
    }

    private void pump() {
        HttpClientCall to = call;
        if (over || waiting || bodyEnded || to == null) return;
        if (next == null && offset < total) {
            ByteBuffer buffer = reading ? null : free.poll();
            if (buffer == null) return; // resumes when a read or send completes
            reading = true;
            link.offload().run(() -> readPiece(buffer));
            return;
        }
        if (!to.writable()) return;
        long now = loop.nanoTime();
        progressNanos = now;
        ByteBuffer piece = next;
        if (piece == null) {
            bodyEnded = true;
            to.endBody();
            link.offload().run(database::close); // the receiver may take minutes to answer
            return;
        }
        if (now - earliestNanos < 0) {
            waiting = true;
            var unused = loop.schedule(
                    () -> {
                        waiting = false;
                        pump();
                    },
                    earliestNanos - now);
            return;
        }
        long due = Math.max(earliestNanos - now, -BURST_NANOS) + now;
        earliestNanos = due
                + TimeUnit.SECONDS.toNanos(1)
                        * piece.remaining()
                        / link.limits().snapshotBytesPerSecond();
        offset += piece.remaining();
        progress.reached(offset, total);
        next = null;
        to.write(piece, () -> {
            free.add(piece);
            pump();
        });
        pump(); // read the next chunk while this one is in flight
    }

    /** Runs off the event loop, one read at a time. */
    private void readPiece(ByteBuffer piece) {
        piece.clear().limit((int) Math.min(piece.capacity(), total - offset));
        String failure = null;
        try {
            database.read(offset, piece);
            if (piece.hasRemaining()) {
                failure = "the database ended at " + (offset + piece.position()) + " of " + total + " bytes";
            }
        } catch (IOException broken) {
            failure = String.valueOf(broken.getMessage());
        }
        String why = failure;
        loop.execute(() -> havePiece(piece.flip(), why));
    }

    private void havePiece(ByteBuffer piece, @Nullable String failure) {
        reading = false;
        if (over) {
            link.offload().run(database::close);
        } else if (failure != null) {
            breakOff(failure);
        } else {
            next = piece;
            pump();
        }
    }

    private void pollLater() {
        var unused = loop.schedule(
                () -> {
                    if (over) return;
                    long patience = bodyEnded
                            ? link.limits().snapshotAnswerNanos()
                            : link.limits().snapshotStallNanos();
                    if (loop.nanoTime() - progressNanos > patience) {
                        breakOff("i/o timeout");
                    } else {
                        pollLater();
                    }
                },
                POLL_NANOS);
    }

    private void breakOff(String why) {
        Check.present(call).abort();
        failed(why);
    }

    /** Aborts the transfer because the peer was removed or this member is stopping. */
    void stop() {
        if (!over) breakOff("the transport is stopped");
    }

    private void taken() {
        over();
        link.status().activate();
        link.sent(total);
        link.events().snapshotSent(link.id(), true, loop.nanoTime() - begunNanos);
        withTransfer(LOG.atInfo()).log("sent database snapshot");
        link.inbox().snapshotSent(link.id(), true);
    }

    private void failed(String why) {
        if (over) return;
        over();
        withTransfer(LOG.atWarn()).addKeyValue("error", why).log("failed to send database snapshot");
        link.urls().failed(target);
        link.status().deactivate(SOURCE, "post", why);
        link.unreachable();
        link.events().sendFailed(link.id());
        link.events().snapshotSent(link.id(), false, loop.nanoTime() - begunNanos);
        link.inbox().snapshotSent(link.id(), false);
    }

    private void over() {
        over = true;
        if (!reading && !bodyEnded) link.offload().run(database::close);
        link.snapshotOver(this);
    }
}

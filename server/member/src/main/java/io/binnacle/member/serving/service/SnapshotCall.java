package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.backend.Checkpoint;
import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.ports.ClientCheckpoint;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * One Maintenance.Snapshot call: streams the database as of one entry in 32 KiB messages, followed by its SHA-256.
 * Chunks are read off the event loop, a few at a time and only while the client keeps reading. The pages stay pinned
 * until the call ends, or they would fill the quota.
 */
final class SnapshotCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(SnapshotRequest.class);
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCall.class);
    private static final int PIECE_BYTES = 32 * 1024;
    /**
     * Messages per offloaded read. From a megabyte on, G1 gives an array a region of its own, and a stream of
     * those makes it mark the whole heap again and again.
     */
    private static final int PIECES_PER_TURN = 15;

    private final Services services;
    private final Call call;
    private final Offload offload;
    /** Used by one read at a time, off the loop. */
    private final MessageDigest digest = Digests.sha256();

    private String version = "";
    private @Nullable SnapshotSource database;
    private long heldNanos;
    private long offset;
    private boolean reading;
    private boolean over;

    SnapshotCall(Services services, Call call, Offload offload) {
        this.services = services;
        this.call = call;
        this.offload = offload;
    }

    @Override
    public void message(Bytes message) {
        if (!Services.isReadable(call, WALK, message)) return;
        if (services.admits(call, true, true)) services.identities().whenKnown(call, this::hold);
    }

    private void hold() {
        if (!services.administers(call) || !services.isUnblamed(call)) return;
        version = services.member().database().storageVersion().toString();
        boolean taken =
                services.member().database().checkpoint(held -> call.loop().execute(() -> begin(held)));
        if (!taken) Services.refuse(call, Refusal.TOO_MANY_REQUESTS);
    }

    private void begin(ClientCheckpoint taken) {
        if (over || call.ended()) {
            taken.close();
        } else if (taken.database().state() != Checkpoint.State.READY) {
            taken.close();
            Services.refuse(call, Refusal.STOPPED);
        } else {
            database = services.member().database().lend(taken, "a client");
            heldNanos = call.loop().nanoTime();
            logLine(database.length())
                    .addKeyValue("storage-version", version)
                    .log("sending database snapshot to client");
            readOn();
        }
    }

    @Override
    public void writable() {
        readOn();
    }

    private void readOn() {
        SnapshotSource from = database;
        if (from == null || reading || over || call.ended() || !call.writable()) return;
        reading = true;
        long at = offset;
        offload.run(call.loop().elsewhere(() -> {
            try {
                byte[] bytes = new byte[PIECE_BYTES * PIECES_PER_TURN];
                ByteBuffer pieces = ByteBuffer.wrap(bytes);
                from.read(at, pieces);
                int read = pieces.position();
                List<Bytes> messages = messages(bytes, read, from.length() - at);
                call.loop().execute(() -> send(messages, at + read, from.length()));
            } catch (IOException failed) {
                call.loop().execute(() -> fail(failed));
            } catch (RuntimeException failed) {
                new DamageReply(services, call).sendFor(failed);
                call.loop().execute(this::end);
            }
        }));
    }

    /**
     * Splits the data into messages, adding the digest after the last one. Runs off the event loop, since hashing takes
     * longer than reading.
     */
    private List<Bytes> messages(byte[] bytes, int read, long left) {
        digest.update(bytes, 0, read);
        List<Bytes> messages = new ArrayList<>(PIECES_PER_TURN + 1);
        for (int at = 0; at < read; at += PIECE_BYTES) {
            int length = Math.min(PIECE_BYTES, read - at);
            messages.add(message(UnsafeByteOperations.unsafeWrap(bytes, at, length), left - at - length));
        }
        if (read == left) messages.add(message(ByteString.copyFrom(digest.digest()), 0));
        return messages;
    }

    private Bytes message(ByteString blob, long remaining) {
        return Services.encode(SnapshotResponse.newBuilder()
                .setBlob(blob)
                .setRemainingBytes(remaining)
                .setVersion(version));
    }

    private void send(List<Bytes> messages, long end, long total) {
        reading = false;
        if (over || call.ended()) {
            end();
            return;
        }
        offset = end;
        for (Bytes message : messages) call.send(message);
        if (offset < total) {
            readOn();
            return;
        }
        LOG.atInfo()
                .addKeyValue("total-bytes", total)
                .addKeyValue("checksum-size", digest.getDigestLength())
                .log("sending database sha256 checksum to client");
        logLine(total)
                .addKeyValue("took", GoDuration.format(call.loop().nanoTime() - heldNanos))
                .addKeyValue("storage-version", version)
                .log("successfully sent database snapshot to client");
        end();
        call.finish(Status.OK);
    }

    private static LoggingEventBuilder logLine(long bytes) {
        return LOG.atInfo().addKeyValue("total-bytes", bytes).addKeyValue("size", HumanBytes.format(bytes));
    }

    private void fail(IOException failed) {
        reading = false;
        boolean tell = !over && !call.ended();
        end();
        if (tell) call.finish(RefusalStatus.databaseUnreadable(failed.getMessage()));
    }

    @Override
    public void cancelled(Status why) {
        end();
    }

    private void end() {
        over = true;
        if (database == null) return;
        database.close();
        database = null;
        services.member().counts().snapshots.observeNanos(call.loop().nanoTime() - heldNanos);
    }
}

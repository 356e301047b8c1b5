package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.LongWork;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Receives snapshots: {@code POST /raft/snapshot}. */
record SnapshotRoute(PeerRoutes routes, Surroundings around, SnapshotFolder folder) implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRoute.class);
    private static final String UNKNOWN_SENDER = "UNKNOWN_SNAPSHOT_SENDER";
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1) / 2;

    /** A standby's disk has stalled if it has not stored a few megabytes in this many stream timeouts: 10 s. */
    private static final int STALL_SILENCES = 2;

    @Override
    public void handle(HttpExchange exchange) {
        if (!routes.allowed(exchange, "POST") || !routes.welcome(exchange, routes.clusterId())) {
            around.events().snapshotRefused(UNKNOWN_SENDER);
            return;
        }
        Transfer transfer = new Transfer(exchange);
        exchange.onClosed(transfer::left);
        exchange.read(transfer);
        transfer.pollLater();
    }

    private StandbyGate gate() {
        return around.incoming().inbox().gate();
    }

    /** One incoming snapshot. Confined to the exchange's event loop. */
    private final class Transfer implements HttpBody, SnapshotReceipt.Watcher {
        private final HttpExchange exchange;
        private final String from;
        private final long begunNanos;
        private final SnapshotEnvelope envelope = new SnapshotEnvelope();
        private final LongWork progress;
        private @Nullable SnapshotReceipt receipt;
        private long databaseBytes;
        private long heardNanos;
        private boolean paused;
        private boolean bodyEnded;
        private boolean over;

        Transfer(HttpExchange exchange) {
            this.exchange = exchange;
            this.from = Objects.requireNonNullElse(exchange.headers().get("X-Server-From"), "0");
            this.begunNanos = exchange.loop().nanoTime();
            this.heardNanos = begunNanos;
            this.progress = new LongWork(
                    exchange.loop()::nanoTime,
                    text -> withIds(LOG.atInfo()).addKeyValue("progress", text).log("still receiving the database"));
        }

        @Override
        public void chunk(Bytes bytes) {
            if (over) return;
            Bytes database = receipt == null ? envelope(bytes) : bytes;
            if (!over && database != null && !database.isEmpty()) chunk(database.asByteBuffer(), () -> {});
        }

        @Override
        public void chunk(ByteBuffer bytes, Runnable release) {
            heardNanos = exchange.loop().nanoTime();
            if (over) {
                release.run();
            } else if (receipt == null) {
                HttpBody.super.chunk(bytes, release); // the message is kept, so it is copied
            } else {
                databaseBytes += bytes.remaining();
                progress.reached(databaseBytes, 0);
                if (receipt.write(bytes, release)) pause(true);
            }
        }

        /** Reads the message that precedes the database and, once it is complete, returns the bytes after it. */
        private @Nullable Bytes envelope(Bytes bytes) {
            Bytes behind;
            try {
                behind = envelope.feed(bytes);
            } catch (BadFrame bad) {
                undecodable(String.valueOf(bad.getMessage()));
                return null;
            }
            if (behind == null) return null;
            Message message = Check.present(envelope.message());
            around.events().received(message.from(), envelope.messageBytes());
            if (message.type() != MessageType.SNAP || message.snapshot() == null) {
                withIds(LOG.atWarn())
                        .addKeyValue("message-type", message.type().label())
                        .log("unexpected Raft message type");
                refuse(400, "wrong raft message type");
                return null;
            }
            if (around.incoming().refuses(message)) { // etcd checks this only after receiving the whole database
                refuse(500, "failed to process raft message (" + Incoming.Verdict.REFUSED + ")");
                return null;
            }
            if (gate().isResting()) {
                refuse(500, "failed to save KV snapshot (" + gate().failure() + ")");
                return null;
            }
            receipt = folder.begin(index(), around.limits().snapshotPieceBytes(), this);
            if (receipt == null) {
                refuse(500, "failed to save KV snapshot (too many snapshots are being received)");
                return null;
            }
            around.events().snapshotReceiving(from);
            withIds(LOG.atInfo())
                    .addKeyValue("incoming-snapshot-index", index())
                    .addKeyValue("incoming-snapshot-message-size-bytes", envelope.messageBytes())
                    .addKeyValue("incoming-snapshot-message-size", HumanBytes.format(envelope.messageBytes()))
                    .log("receiving database snapshot");
            return behind;
        }

        private LoggingEventBuilder withIds(LoggingEventBuilder line) {
            return line.addKeyValue("local-member-id", around.self().hexId())
                    .addKeyValue("remote-snapshot-sender-id", from);
        }

        private long index() {
            return Check.present(Check.present(envelope.message()).snapshot()).index();
        }

        private void undecodable(String why) {
            withIds(LOG.atWarn()).addKeyValue("error", why).log("failed to decode Raft message");
            around.events().receiveFailed(exchange.remoteAddress());
            refuse(400, "failed to decode raft message (" + why + ")");
        }

        private void refuse(int status, String text) {
            over = true;
            around.events().snapshotRefused(from);
            routes.error(exchange, status, text, routes.clusterId());
        }

        @Override
        public void end() {
            if (over) return;
            bodyEnded = true;
            if (receipt != null) {
                receipt.complete();
            } else {
                undecodable("unexpected EOF");
            }
        }

        private void pause(boolean pause) {
            if (paused == pause) return;
            paused = pause;
            heardNanos = exchange.loop().nanoTime();
            if (!bodyEnded) exchange.pauseBody(pause);
        }

        /** Handles a sender that disconnected or timed out. A partial database is discarded; a complete one is kept. */
        private void left() {
            if (over || bodyEnded) return;
            if (receipt != null) {
                receipt.abandon(); // this ends the transfer
            } else {
                over = true;
            }
        }

        /** A transfer that has run for long is costly to repeat, so its sender may pause for longer. */
        @Override
        public long patienceNanos() {
            PeerLimits limits = around.limits();
            return Math.max(limits.silenceNanos(), Math.min(heardNanos - begunNanos, limits.snapshotStallNanos()));
        }

        private void pollLater() {
            var unused = exchange.loop().schedule(this::poll, POLL_NANOS);
        }

        private void poll() {
            if (over || bodyEnded) return;
            long idleNanos = exchange.loop().nanoTime() - heardNanos;
            // The leader keeps a read open for as long as it sends, and a standby is not worth that wait.
            boolean stalled = paused
                    && gate().applies()
                    && idleNanos > STALL_SILENCES * around.limits().silenceNanos();
            if (stalled) gate().databaseFailed("its disk has stalled");
            if (stalled || (!paused && idleNanos > patienceNanos())) {
                left();
                exchange.abort();
            } else {
                pollLater();
            }
        }

        // Callbacks from the disk writer.

        @Override
        public void room() {
            exchange.loop().execute(() -> pause(false));
        }

        @Override
        public void written(Path temporaryFile) {
            around.incoming().inbox().arrived(index(), temporaryFile);
        }

        @Override
        public void ended(long bytes, @Nullable String failure) {
            if (failure == null) {
                gate().recovered();
            } else if (!failure.equals(SnapshotReceipt.ABANDONED)) {
                gate().databaseFailed(failure);
            }
            exchange.loop().execute(() -> {
                if (failure == null) {
                    saved(bytes);
                } else {
                    unsaved(failure);
                }
            });
        }

        private void unsaved(String failure) {
            over = true;
            withIds(LOG.atWarn())
                    .addKeyValue("incoming-snapshot-index", index())
                    .addKeyValue("error", failure)
                    .log("failed to save incoming database snapshot");
            around.events().snapshotReceived(from, false, exchange.loop().nanoTime() - begunNanos);
            routes.error(exchange, 500, "failed to save KV snapshot (" + failure + ")", routes.clusterId());
        }

        private void saved(long bytes) {
            over = true;
            Message message = Check.present(envelope.message());
            long took = exchange.loop().nanoTime() - begunNanos;
            around.events().received(message.from(), bytes);
            withIds(LOG.atInfo())
                    .addKeyValue("incoming-snapshot-index", index())
                    .addKeyValue("incoming-snapshot-size-bytes", bytes)
                    .addKeyValue("incoming-snapshot-size", HumanBytes.format(bytes))
                    .addKeyValue("download-took", took / 1_000_000 + "ms")
                    .log("received and saved database snapshot");
            Incoming.Verdict verdict = around.incoming().take(message);
            boolean taken = verdict == Incoming.Verdict.TAKEN;
            around.events().snapshotReceived(from, taken, took);
            if (taken) {
                exchange.respond(204, routes.clusterId(), Bytes.EMPTY);
            } else {
                withIds(LOG.atWarn()).addKeyValue("error", verdict.toString()).log("failed to process Raft message");
                routes.error(exchange, 500, "failed to process raft message (" + verdict + ")", routes.clusterId());
            }
        }
    }
}

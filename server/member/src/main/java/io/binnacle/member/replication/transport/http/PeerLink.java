package io.binnacle.member.replication.transport.http;

import io.binnacle.io.Clock;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * All connections between this member and one peer. Outbound connections are confined to one event loop; {@link #send}
 * and {@link #flush} are called by the consensus agent.
 */
final class PeerLink {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1); // between log lines about dropped messages

    private final long id;
    private final Surroundings around;
    private final Loop loop;
    private final UrlChoice urls;
    private final PeerStatus status;
    private final Pipeline pipeline = new Pipeline(this);
    private final AtomicReference<@Nullable StreamWriter> appendWriter = new AtomicReference<>();
    private final AtomicReference<@Nullable StreamWriter> messageWriter = new AtomicReference<>();
    private final List<StreamReader> readers;
    private final @Nullable Prober prober;
    private @Nullable SnapshotPost snapshot; // transfer in progress
    private volatile boolean stopped;
    private volatile long quietUntilNanos;

    /**
     * Creates a link to a peer.
     *
     * @param full whether to dial its streams and probe it; a sender not yet known here only gets responses
     */
    PeerLink(long id, List<String> urls, Loop loop, Surroundings around, boolean full) {
        this.id = id;
        this.around = around;
        this.loop = loop;
        this.urls = new UrlChoice(urls);
        this.status = new PeerStatus(id, around.clock(), around.events());
        this.readers = full
                ? List.of(new StreamReader(this, StreamKind.APPEND), new StreamReader(this, StreamKind.MESSAGE))
                : List.of();
        this.prober = full ? new Prober(this) : null;
        this.quietUntilNanos = around.clock().nanoTime();
    }

    // Accessors for the link's components.

    long id() {
        return id;
    }

    Loop loop() {
        return loop;
    }

    LocalPeer self() {
        return around.self();
    }

    Clock clock() {
        return around.clock();
    }

    Offload offload() {
        return around.offload();
    }

    PeerEvents events() {
        return around.events();
    }

    PeerLimits limits() {
        return around.limits();
    }

    TransportInbox inbox() {
        return around.incoming().inbox();
    }

    UrlChoice urls() {
        return urls;
    }

    PeerStatus status() {
        return status;
    }

    // Called by the consensus agent.

    void start() {
        LOG.atInfo().addKeyValue("remote-peer-id", Member.hex(id)).log("starting remote peer");
        loop.execute(() -> {
            if (stopped) return;
            pipeline.start();
            for (StreamKind unused : StreamKind.values()) { // writers become active once the peer connects
                withIds(LOG.atInfo()).log("started stream writer with remote peer");
            }
            readers.forEach(StreamReader::start);
            if (prober != null) prober.start();
        });
        LOG.atInfo().addKeyValue("remote-peer-id", Member.hex(id)).log("started remote peer");
    }

    void update(List<String> peerUrls) {
        loop.execute(() -> urls.replace(peerUrls));
    }

    void stop() {
        LOG.atInfo().addKeyValue("remote-peer-id", Member.hex(id)).log("stopping remote peer");
        stopped = true;
        for (StreamKind kind : StreamKind.values()) {
            StreamWriter writer = slot(kind).getAndSet(null);
            if (writer != null) writer.close(false);
        }
        loop.execute(() -> {
            pipeline.stop();
            readers.forEach(StreamReader::stop);
            if (prober != null) prober.stop();
            if (snapshot != null) snapshot.stop();
            if (status.active()) around.events().active(id, false);
            LOG.atInfo().addKeyValue("remote-peer-id", Member.hex(id)).log("stopped remote peer");
        });
    }

    /**
     * Queues a message on the best available channel: its dedicated stream, then the general stream, then individual
     * posts.
     */
    void send(Message message) {
        // A former leader stops on this answer, so it must not overtake a proposal. That leader asks again.
        if (message.type() == MessageType.APP_RESP && message.index() == 0 && pipeline.proposals() > 0) return;
        StreamWriter writer = message.type() == MessageType.APP ? writer(StreamKind.APPEND) : null;
        if (writer == null && message.type() != MessageType.SNAP) writer = writer(StreamKind.MESSAGE);
        if (writer == null && inbox().gate().applies()) return; // a standby posts nothing
        if (writer == null ? pipeline.offer(message) : writer.offer(message)) return;
        if (mayLog()) {
            LOG.atWarn()
                    .addKeyValue("message-type", message.type().label())
                    .addKeyValue("local-member-id", self().hexId())
                    .addKeyValue("from", Member.hex(message.from()))
                    .addKeyValue("remote-peer-id", Member.hex(id))
                    .addKeyValue("remote-peer-name", writer == null ? "pipeline" : "stream")
                    .addKeyValue("remote-peer-active", status.active())
                    .log("dropped internal Raft message since sending buffer is full");
        }
        dropped(message);
    }

    /**
     * Proposals wait in the core unless the stream is nearly empty, since votes and responses to heartbeats queue
     * behind them. Without a stream, they leave one post to those.
     */
    boolean takesProposals() {
        StreamWriter stream = messageWriter.get();
        if (stream != null) return stream.isNearlyEmpty();
        return !inbox().gate().applies() && pipeline.proposals() < PeerLimits.PIPELINE_POSTS_MAX - 1;
    }

    /** The writer for the stream that the peer has dialled, or null if there is none. Thread-safe. */
    @Nullable
    StreamWriter writer(StreamKind kind) {
        return slot(kind).get();
    }

    private AtomicReference<@Nullable StreamWriter> slot(StreamKind kind) {
        return switch (kind) {
            case APPEND -> appendWriter;
            case MESSAGE -> messageWriter;
        };
    }

    /** Triggers sending of the queued messages. */
    void flush() {
        StreamWriter appends = appendWriter.get();
        if (appends != null) appends.wake();
        StreamWriter messages = messageWriter.get();
        if (messages != null) messages.wake();
        pipeline.wake();
    }

    void sendSnapshot(Message message, SnapshotSource database) {
        loop.execute(() -> {
            if (stopped || snapshot != null) { // the core sends one at a time; a second fails and is retried
                around.offload().run(database::close);
                inbox().snapshotSent(id, false);
                return;
            }
            snapshot = new SnapshotPost(this, message, database);
            snapshot.start();
        });
    }

    // Called by the link's components.

    /** Begins a request to the peer. Call on the link's event loop. */
    HttpClientCall open(
            HttpTarget target, String method, String path, Metadata headers, long length, HttpClientReceiver receiver) {
        return around.http().open(loop, target, method, path, headers, length, limits().connectNanos(), receiver);
    }

    /** Takes the answer to a post: 204 or an error message. One that has failed may have arrived. */
    AnswerCollector answerToPost(HttpTarget target, String path, Runnable taken, Consumer<String> failed) {
        return new AnswerCollector(answer -> {
            switch (answer) {
                case PeerAnswer.Answered response when response.status() == 204 -> taken.run();
                case PeerAnswer.Answered response -> failed.accept(refusal(target, path, response));
                case PeerAnswer.Failed(String why) -> failed.accept(why);
            }
        });
    }

    /** Adds the ids of both ends to a log line. */
    LoggingEventBuilder withIds(LoggingEventBuilder line) {
        return line.addKeyValue("local-member-id", self().hexId()).addKeyValue("remote-peer-id", Member.hex(id));
    }

    void snapshotOver(SnapshotPost which) {
        if (snapshot == which) snapshot = null;
    }

    /** Starts writing to a stream that the peer has dialled. Runs on the exchange's event loop. */
    void attach(StreamKind kind, HttpExchange exchange, Metadata headers) {
        StreamWriter next = new StreamWriter(this, kind, exchange);
        next.start(headers);
        status.activate();
        LOG.atInfo()
                .addKeyValue("from", self().hexId())
                .addKeyValue("to", Member.hex(id))
                .addKeyValue("stream-type", kind.label())
                .log("set message encoder");
        StreamWriter before = slot(kind).getAndSet(next);
        if (before != null) before.close(true);
        withIds(LOG.atInfo().addKeyValue("stream-writer-type", kind.label()))
                .log("established TCP streaming connection with remote peer");
        if (stopped && slot(kind).compareAndSet(next, null)) next.close(false);
    }

    void detached(StreamKind kind, StreamWriter writer) {
        slot(kind).compareAndSet(writer, null);
    }

    void sent(long bytes) {
        around.events().sent(id, bytes);
    }

    /** Handles a message received on one of the peer's streams. */
    void received(Message message, long bytes) {
        around.events().received(message.from(), bytes);
        if (RaftMessages.isLinkHeartbeat(message)) return;
        if (around.incoming().take(message) != Incoming.Verdict.FULL) return;
        around.events().receiveFailed(Member.hex(id));
        if (!mayLog()) return;
        LOG.atWarn()
                .addKeyValue("message-type", message.type().label())
                .addKeyValue("local-member-id", self().hexId())
                .addKeyValue("from", Member.hex(message.from()))
                .addKeyValue("remote-peer-id", Member.hex(message.to()))
                .addKeyValue("remote-peer-active", status.active())
                .log("dropped internal Raft message since receiving buffer is full (overloaded network)");
    }

    /** Reports a message that will not be delivered. */
    void dropped(Message message) {
        around.events().sendFailed(id);
        unreachable();
        if (message.type() == MessageType.SNAP) inbox().snapshotSent(id, false);
    }

    void unreachable() {
        if (!stopped) inbox().unreachable(id);
    }

    /**
     * Returns the error text for a rejected post, and notifies consensus if the response means that this member was
     * removed.
     */
    private String refusal(HttpTarget target, String path, PeerAnswer.Answered response) {
        int code = response.status();
        String text = response.body().toUtf8().strip();
        switch (code) {
            case 403, 410 -> {
                inbox().refusedAsRemoved(id);
                return "the member has been permanently removed from the cluster";
            }
            case 412 -> {
                if (text.equals(LocalPeer.CLUSTER_MISMATCH)) {
                    LOG.atError()
                            .addKeyValue("remote-peer-id", Member.hex(id))
                            .addKeyValue(
                                    "remote-peer-cluster-id", response.headers().get("X-Etcd-Cluster-ID"))
                            .addKeyValue("local-member-cluster-id", self().hexClusterId())
                            .log("request sent was ignored due to cluster ID mismatch");
                    return text;
                }
                if (text.equals(LocalPeer.INCOMPATIBLE)) {
                    LOG.atError()
                            .addKeyValue("remote-peer-id", Member.hex(id))
                            .log("request sent was ignored by peer due to server version incompatibility");
                    return text;
                }
                return "unhandled error \"" + text + "\" when precondition failed";
            }
            default -> {
                return "unexpected http status " + code + " while posting to \"" + UrlChoice.text(target) + path + "\"";
            }
        }
    }

    private boolean mayLog() {
        long now = clock().nanoTime();
        if (now - quietUntilNanos < 0) return false;
        quietUntilNanos = now + QUIET_NANOS;
        return true;
    }
}

package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Dials one of a peer's streams, reads it, and redials whenever it ends. Confined to the link's event loop. */
final class StreamReader {

    private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1) / 2; // idle check interval
    private static final int TEXT_BYTES_MAX = 1024; // of an error response

    private final PeerLink link;
    private final StreamKind kind;
    private final Loop loop;
    private @Nullable Attempt attempt;
    private long dialledNanos;
    private boolean stopped;

    StreamReader(PeerLink link, StreamKind kind) {
        this.link = link;
        this.kind = kind;
        this.loop = link.loop();
    }

    void start() {
        withStream(LOG.atInfo()).log("started stream reader with remote peer");
        dial();
    }

    void stop() {
        stopped = true;
        if (attempt != null && attempt.call != null) attempt.call.abort();
        attempt = null;
        withStream(LOG.atInfo()).log("stopped stream reader with remote peer");
    }

    private LoggingEventBuilder withStream(LoggingEventBuilder line) {
        return link.withIds(line.addKeyValue("stream-reader-type", kind.label()));
    }

    private void dial() {
        if (stopped) return;
        dialledNanos = loop.nanoTime();
        Attempt next = new Attempt(link.urls().pick());
        attempt = next;
        String path = "/raft/stream/" + kind.path() + "/" + link.self().hexId();
        next.call = link.open(next.target, "GET", path, link.self().streamHeaders(link.id()), 0, next);
        next.pollLater();
    }

    private void dialLater() {
        long wait = link.limits().redialNanos() - (loop.nanoTime() - dialledNanos);
        var unused = loop.schedule(this::dial, Math.max(0, wait));
    }

    /** One connection or connection attempt. */
    private final class Attempt implements HttpClientReceiver {
        final HttpTarget target;

        @Nullable
        HttpClientCall call;

        private @Nullable StreamDecoder decoder; // set once the stream is established
        private int status;
        private Metadata headers = Metadata.EMPTY;
        private String text = "";
        private long heardNanos = loop.nanoTime();

        Attempt(HttpTarget target) {
            this.target = target;
        }

        private boolean over() {
            return attempt != this;
        }

        @Override
        public void head(int code, Metadata fields) {
            if (over()) return;
            heardNanos = loop.nanoTime();
            status = code;
            headers = fields;
            if (!link.self().readsStreamsOf(fields)) {
                refused("unsupported stream type", false);
            } else if (code == 200) {
                decoder = kind.decoder(link.self().id(), link.id(), link::received);
                link.status().activate();
                withStream(LOG.atInfo()).log("established TCP streaming connection with remote peer");
            }
        }

        @Override
        public void chunk(Bytes bytes) {
            if (over()) return;
            heardNanos = loop.nanoTime();
            StreamDecoder reads = decoder;
            if (reads == null) {
                if (text.length() < TEXT_BYTES_MAX) text += bytes.toUtf8();
                return;
            }
            try {
                reads.feed(bytes);
            } catch (BadFrame bad) {
                broken(String.valueOf(bad.getMessage()), true);
            }
        }

        @Override
        public void end() {
            if (over()) return;
            if (decoder != null) {
                broken("EOF", false);
            } else {
                refusal();
            }
        }

        @Override
        public void failed(String why) {
            if (over()) return;
            if (decoder != null) {
                broken(why, true);
            } else {
                refused(why, true);
            }
        }

        private void refusal() {
            String said = text.strip();
            switch (status) {
                case 410 -> {
                    link.inbox().refusedAsRemoved(link.id());
                    refused("the member has been permanently removed from the cluster", true);
                }
                case 404 ->
                    refused(
                            "peer " + Member.hex(link.id()) + " failed to find local node "
                                    + link.self().hexId(),
                            true);
                case 412 -> {
                    if (said.equals(LocalPeer.INCOMPATIBLE)) {
                        link.withIds(LOG.atWarn())
                                .addKeyValue("error", said)
                                .log("request sent was ignored by remote peer due to server version incompatibility");
                    } else if (said.equals(LocalPeer.CLUSTER_MISMATCH)) {
                        LOG.atWarn()
                                .addKeyValue("remote-peer-id", Member.hex(link.id()))
                                .addKeyValue("remote-peer-cluster-id", headers.get("X-Etcd-Cluster-ID"))
                                .addKeyValue("local-member-id", link.self().hexId())
                                .addKeyValue(
                                        "local-member-cluster-id", link.self().hexClusterId())
                                .addKeyValue("error", said)
                                .log("request sent was ignored by remote peer due to cluster ID mismatch");
                    } else {
                        said = "unhandled error \"" + said + "\" when precondition failed";
                    }
                    refused(said, true);
                }
                default -> refused("unhandled http status " + status, true);
            }
        }

        /** Handles a failure to establish the stream. The next attempt uses the next URL. */
        private void refused(String why, boolean counts) {
            link.urls().failed(target);
            if (counts) link.status().deactivate(kind.label(), "dial", why);
            giveUp();
        }

        /** Handles the loss of an established stream. A clean end of stream does not imply that the peer is down. */
        private void broken(String why, boolean counts) {
            withStream(LOG.atWarn()).addKeyValue("error", why).log("lost TCP streaming connection with remote peer");
            if (counts) link.status().deactivate(kind.label(), "read", why);
            giveUp();
        }

        private void giveUp() {
            attempt = null;
            if (call != null) call.abort();
            dialLater();
        }

        private void pollLater() {
            var unused = loop.schedule(this::poll, POLL_NANOS);
        }

        private void poll() {
            if (over()) return;
            long patience =
                    link.limits().silenceNanos() + (status == 0 ? link.limits().connectNanos() : 0);
            if (loop.nanoTime() - heardNanos > patience) {
                failed("read tcp: i/o timeout");
            } else {
                pollLater();
            }
        }
    }
}

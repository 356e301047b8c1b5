package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Metadata;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts messages individually while no stream is available. {@link #offer} and {@link #wake} are called by the
 * consensus agent; everything else is confined to the link's event loop.
 */
final class Pipeline {

    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);
    private static final String SOURCE = "pipeline";
    private static final String PATH = "/raft";

    private final PeerLink link;
    private final Queue<Message> queue = new SpscVarHandleArrayQueue<>(2 * PeerLimits.PIPELINE_MESSAGES_MAX);
    private final AtomicInteger proposals = new AtomicInteger();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final Set<Post> posts = new HashSet<>(); // in flight
    private boolean stopped;

    Pipeline(PeerLink link) {
        this.link = link;
    }

    boolean offer(Message message) {
        if (message.type() != MessageType.PROP) {
            return queue.size() < PeerLimits.PIPELINE_MESSAGES_MAX && queue.offer(message);
        }
        if (!queue.offer(message)) return false;
        proposals.incrementAndGet();
        return true;
    }

    /** The number of proposals that are queued or in flight. */
    int proposals() {
        return proposals.get();
    }

    void wake() {
        if (!queue.isEmpty() && woken.compareAndSet(false, true)) link.loop().execute(this::turn);
    }

    private void turn() {
        woken.set(false);
        while (!stopped && posts.size() < PeerLimits.PIPELINE_POSTS_MAX) {
            Message message = queue.poll();
            if (message == null) return;
            new Post(message, link.urls().pick()).open();
        }
    }

    void start() {
        link.withIds(LOG.atInfo()).log("started HTTP pipelining with remote peer");
    }

    void stop() {
        stopped = true;
        for (Post post : posts) post.answer.abort();
        posts.clear();
        link.withIds(LOG.atInfo()).log("stopped HTTP pipelining with remote peer");
    }

    /** One in-flight message. */
    private final class Post {
        private final Message message;
        private final HttpTarget target;
        private final Bytes body;
        private final AnswerCollector answer;

        Post(Message message, HttpTarget target) {
            this.message = message;
            this.target = target;
            body = MessageCodec.encoded(message);
            answer = link.answerToPost(target, PATH, this::taken, this::failed);
        }

        void open() {
            posts.add(this);
            Metadata headers = link.self().postHeaders("application/protobuf");
            HttpClientCall call = link.open(target, "POST", PATH, headers, body.length(), answer);
            long nanos = link.limits().connectNanos() + link.limits().postNanos();
            answer.send(call, body, link.loop(), nanos, "i/o timeout");
        }

        private void taken() {
            link.status().activate();
            link.sent(body.length());
            if (message.type() == MessageType.SNAP) link.inbox().snapshotSent(link.id(), true);
            over();
        }

        private void failed(String why) {
            link.urls().failed(target);
            // A post can time out after the peer is back, and nothing would mark it as active again.
            if (link.writer(StreamKind.MESSAGE) == null) link.status().deactivate(SOURCE, "write", why);
            link.dropped(message);
            over();
        }

        private void over() {
            if (posts.remove(this) && message.type() == MessageType.PROP) proposals.decrementAndGet();
            turn();
        }
    }
}

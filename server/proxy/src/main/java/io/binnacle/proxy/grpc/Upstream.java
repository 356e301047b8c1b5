package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to the cluster, treating all members as interchangeable. Thread-safe; methods block. */
public final class Upstream implements AutoCloseable {

    /** Maximum wait for a connection, even for a call without a deadline. */
    private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    /** Interval between checks for cancellation while waiting for a connection. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int ATTEMPTS_MAX = 5;
    private static final long LIST_SECONDS_MAX = 5;
    private static final Logger LOG = LoggerFactory.getLogger(Upstream.class);

    private final Channel channel;
    private final int sendBytesMax;

    /**
     * Connects lazily.
     *
     * @param sendBytesMax maximum size of a message sent to members
     */
    public Upstream(ChannelSettings settings, int sendBytesMax) {
        this.channel = new Channel(settings);
        this.sendBytesMax = sendBytesMax;
    }

    /** Connects ahead of the first call. Returns false if all members fail or the timeout expires. */
    public boolean connect(long nanosMax) throws InterruptedException {
        return channel.connect(System.nanoTime() + nanosMax);
    }

    /** Replaces the endpoints by those of the voting members at this interval, until interrupted. */
    void followMembers(long intervalNanos) throws InterruptedException {
        while (true) {
            TimeUnit.NANOSECONDS.sleep(intervalNanos);
            try {
                CallContext self = CallContext.self(LIST_SECONDS_MAX);
                Bytes reply = ask("/etcdserverpb.Cluster/MemberList", true, Bytes.EMPTY, self);
                List<String> urls = parsed(MemberListResponse.parser(), reply).getMembersList().stream()
                        .filter(member -> !member.getName().isEmpty() && !member.getIsLearner())
                        .flatMap(member -> member.getClientURLsList().stream())
                        .toList();
                if (channel.move(urls.stream().map(Endpoint::of).toList())) {
                    LOG.atInfo().addKeyValue("endpoints", urls).log("the members have changed");
                }
            } catch (Refused refused) {
                LOG.atWarn().addKeyValue("error", refused.getMessage()).log("Auto sync endpoints failed.");
            }
        }
    }

    /**
     * Starts a call.
     *
     * @throws Refused if connecting times out or the caller stops waiting
     */
    UpstreamCall open(String path, CallContext caller) throws Refused, InterruptedException {
        long patience = System.nanoTime() + CONNECT_NANOS_MAX;
        boolean bounded = caller.deadline() != CallContext.FOREVER && caller.deadline() - patience < 0;
        long until = bounded ? caller.deadline() : patience;
        while (!caller.gone()) {
            long look = System.nanoTime() + LOOK_NANOS;
            Call call = channel.start(path, caller.metadata(), caller.deadline(), look - until < 0 ? look : until);
            if (call != null) {
                UpstreamCall upstreamCall = new UpstreamCall(call, sendBytesMax);
                caller.waitsFor(upstreamCall);
                return upstreamCall;
            }
            if (System.nanoTime() - until >= 0) {
                throw new Refused(
                        bounded ? Code.DEADLINE_EXCEEDED : Code.UNAVAILABLE,
                        channel.overdue().description());
            }
        }
        throw new Refused(Code.CANCELLED, "context canceled");
    }

    /**
     * Makes a unary call, retrying when that is safe: if no member started processing it, or if the connection failed
     * during a repeatable call. A read whose response finds no room is repeated once it has some. A write then fails.
     *
     * @param repeatable whether the request is safe to execute twice
     */
    Bytes ask(String path, boolean repeatable, Bytes request, CallContext caller) throws Refused, InterruptedException {
        ArrivingResponses.Claim room = caller.room();
        for (int attempt = 1; ; attempt++) {
            UpstreamCall call = open(path, caller);
            if (room != null && attempt < ATTEMPTS_MAX)
                call.receiveOnlyIf(repeatable ? room::tryTake : room::tryTakeForWrite);
            call.send(request, true);
            Bytes reply = call.take();
            if (reply != null && call.take() != null) {
                call.cancel();
                throw new Refused(Code.INTERNAL, "the member sent more than one response");
            }
            Status end = call.end();
            if (end.ok() && reply != null) return reply;
            if (end.ok()) throw new Refused(Refused.UNANSWERED);
            if (room != null && !repeatable && room.wasRefused()) throw new Refused(Refused.NO_ROOM);
            boolean again = (room != null && room.awaitRefused()) || call.untouched() || (repeatable && isAway(end));
            if (!again || attempt == ATTEMPTS_MAX) throw new Refused(end);
        }
    }

    static Bytes encoded(MessageLite.Builder message) {
        return Bytes.of(message.build().toByteArray());
    }

    /** Parses a member's response. */
    static <T> T parsed(Parser<T> parser, Bytes reply) throws Refused {
        try {
            return parser.parseFrom(reply.array(), reply.offset(), reply.length());
        } catch (InvalidProtocolBufferException malformed) {
            throw new Refused(
                    Code.INTERNAL, "grpc: failed to unmarshal the received message: " + malformed.getMessage());
        }
    }

    /** Whether the status is a connection failure rather than a rejection by the member. */
    static boolean isAway(Status status) {
        return status.code() == Code.UNAVAILABLE && !status.message().startsWith("etcdserver: ");
    }

    @Override
    public void close() {
        channel.close();
    }
}

package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.HeapShares;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to the cluster, treating all members as interchangeable. Thread-safe; methods block. */
public final class Upstream implements AutoCloseable {

    /** Maximum wait for a connection, even for a call without a deadline. */
    private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private static final int ATTEMPTS_MAX = 5;
    private static final long LIST_SECONDS_MAX = 5;
    private static final Logger LOG = LoggerFactory.getLogger(Upstream.class);

    private final Channel channel;
    private final int sendBytesMax;
    private final HeapShares heap;
    /** Made anew when the endpoints change, since they divide the memory. */
    private final Map<Endpoint, Member> members = new ConcurrentHashMap<>();

    private volatile long budgetBytes;

    /**
     * Connects lazily.
     *
     * @param sendBytesMax maximum size of a message sent to members
     */
    public Upstream(ChannelSettings settings, int sendBytesMax) {
        this(settings, sendBytesMax, HeapShares.PROCESS);
    }

    Upstream(ChannelSettings settings, int sendBytesMax, HeapShares heap) {
        this.channel = Channel.paced(settings);
        this.heap = heap;
        this.budgetBytes = heap.relayBytes(settings.endpoints().size());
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
                    budgetBytes = heap.relayBytes(urls.size());
                    members.clear();
                    LOG.atInfo().addKeyValue("endpoints", urls).log("the members have changed");
                }
            } catch (Refused refused) {
                LOG.atWarn().addKeyValue("error", refused.getMessage()).log("Auto sync endpoints failed.");
            }
        }
    }

    /** Offers the budgets' reserves again to those who found them full, until closed. */
    void retryReserves() throws InterruptedException {
        while (!channel.closed()) {
            TimeUnit.NANOSECONDS.sleep(CallContext.LOOK_NANOS);
            for (Member each : members.values()) {
                each.requests().retry();
                each.responses().retry();
            }
        }
    }

    /** What the budgets of all members hold. */
    long usedBytes() {
        return members.values().stream()
                .mapToLong(
                        each -> each.requests().usedBytes() + each.responses().usedBytes())
                .sum();
    }

    /**
     * Starts a call, once a member has room for it.
     *
     * @throws Refused if connecting times out or the caller stops waiting
     */
    UpstreamCall open(String path, CallContext caller) throws Refused, InterruptedException {
        long patience = System.nanoTime() + CONNECT_NANOS_MAX;
        while (!caller.gone() && !channel.closed()) {
            boolean bounded = caller.deadline() != CallContext.FOREVER && caller.deadline() - patience < 0;
            long until = bounded ? caller.deadline() : patience;
            long now = System.nanoTime();
            long look = now + Math.min(CallContext.LOOK_NANOS, until - now);
            List<Endpoint> connected = channel.connected(look);
            Endpoint chosen = choose(connected, caller.admission());
            Call call = chosen == null ? null : channel.start(chosen, path, caller.metadata(), caller.deadline(), look);
            if (call != null) {
                UpstreamCall upstreamCall = new UpstreamCall(call, sendBytesMax);
                caller.waitsFor(upstreamCall);
                return upstreamCall;
            }
            if (chosen == null && !connected.isEmpty()) {
                caller.pause();
                patience = System.nanoTime() + CONNECT_NANOS_MAX;
            } else if (System.nanoTime() - until >= 0) {
                throw new Refused(
                        bounded ? Code.DEADLINE_EXCEEDED : Code.UNAVAILABLE,
                        channel.overdue().description());
            }
        }
        throw new Refused(Refused.LEFT);
    }

    private @Nullable Endpoint choose(List<Endpoint> connected, @Nullable Admission admission) {
        if (admission == null) return connected.isEmpty() ? null : connected.getFirst();
        List<Member> candidates = new ArrayList<>(connected.size());
        for (Endpoint each : connected) candidates.add(members.computeIfAbsent(each, this::newMember));
        Member chosen = admission.choose(candidates);
        return chosen == null ? null : chosen.endpoint();
    }

    private Member newMember(Endpoint endpoint) {
        return new Member(endpoint, new Budget(budgetBytes), new Budget(budgetBytes));
    }

    /**
     * Makes a unary call, retrying when that is safe: if no member started processing it, or if the connection failed
     * during a repeatable call.
     *
     * @param repeatable whether the request is safe to execute twice
     */
    Bytes ask(String path, boolean repeatable, Bytes request, CallContext caller) throws Refused, InterruptedException {
        Admission admission = caller.admission();
        if (repeatable && admission != null) admission.releaseResponse(); // a read replaces the one before it
        for (int failures = 0; ; ) {
            UpstreamCall call = open(path, caller);
            long until = repeatable ? System.nanoTime() + Admission.PATIENCE_NANOS : CallContext.FOREVER;
            Bytes reply;
            try {
                call.send(request, true);
                if (!admit(call, until, caller)) continue;
                reply = call.take();
                if (call.nextLength() >= 0) throw new Refused(Code.INTERNAL, "the member sent more than one response");
            } finally {
                call.cancel();
            }
            Status end = call.end();
            if (end.ok() && reply != null) return reply;
            if (end.ok()) throw new Refused(Refused.UNANSWERED);
            boolean again = call.untouched() || (repeatable && isAway(end));
            if (!again || ++failures == ATTEMPTS_MAX) throw new Refused(end);
        }
    }

    /** As {@link Admission#admit}, for a call's next response. One that fits the window needs no permit. */
    static boolean admit(UpstreamCall call, long until, CallContext caller) throws Refused, InterruptedException {
        Admission admission = caller.admission();
        int length = call.nextLength();
        return admission == null || length <= Call.PACED_WINDOW_BYTES || admission.admit(length, call, until, caller);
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

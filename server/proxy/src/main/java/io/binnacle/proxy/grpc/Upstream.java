package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The way to the cluster: any of its members, as good as each other. Any thread; blocks. */
public final class Upstream implements AutoCloseable {

    /** How long a call without a deadline waits for a connection. */
    private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    /** How often it is looked whether the caller is still there while there is no connection. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int ATTEMPTS_MAX = 5;

    private final Channel channel;
    private final int sendBytesMax;

    /**
     * Connects when first needed.
     *
     * @param sendBytesMax longest message that members are sent
     */
    public Upstream(ChannelSettings settings, int sendBytesMax) {
        this.channel = new Channel(settings);
        this.sendBytesMax = sendBytesMax;
    }

    /**
     * Connects ahead of the first call; whether there is a connection before all members have failed or the time is up.
     */
    public boolean connect(long nanosMax) throws InterruptedException {
        return channel.connect(System.nanoTime() + nanosMax);
    }

    /** Goes to these members from now on; whether that is anything new. */
    boolean move(List<String> endpoints) {
        return channel.move(endpoints.stream().map(Endpoint::of).toList());
    }

    /**
     * Begins a call.
     *
     * @throws Refused if there is no connection in time, or nobody waits for one any more
     */
    Onward open(String path, Caller caller) throws Refused, InterruptedException {
        long patience = System.nanoTime() + CONNECT_NANOS_MAX;
        boolean bounded = caller.deadline() != Caller.FOREVER && caller.deadline() - patience < 0;
        long until = bounded ? caller.deadline() : patience;
        while (!caller.gone()) {
            long look = System.nanoTime() + LOOK_NANOS;
            Call call = channel.start(path, caller.metadata(), caller.deadline(), look - until < 0 ? look : until);
            if (call != null) {
                Onward onward = new Onward(call, sendBytesMax);
                caller.waitsFor(onward);
                return onward;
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
     * Asks once, and again where that changes nothing: if no member has begun with the call, or one went away that was
     * only to read.
     *
     * @param readOnly whether carrying it out twice does no harm
     */
    Bytes ask(String path, boolean readOnly, Bytes request, Caller caller) throws Refused, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Onward call = open(path, caller);
            call.send(request, true);
            Bytes reply = call.take();
            if (reply != null && call.take() != null) {
                call.cancel();
                throw new Refused(Code.INTERNAL, "a member has answered twice");
            }
            Status end = call.end();
            if (end.ok() && reply != null) return reply;
            if (end.ok()) throw new Refused(Refused.UNANSWERED);
            boolean again = call.untouched() || (readOnly && isAway(end));
            if (!again || attempt == ATTEMPTS_MAX) throw new Refused(end);
        }
    }

    /** Whether it is the connection that failed, and not the member that refuses. */
    static boolean isAway(Status status) {
        return status.code() == Code.UNAVAILABLE && !status.message().startsWith("etcdserver: ");
    }

    @Override
    public void close() {
        channel.close();
    }
}

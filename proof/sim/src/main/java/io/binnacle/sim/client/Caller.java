package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Method;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.SimCall.ClientCall;
import io.binnacle.sim.world.User;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Makes single-request calls with a client-side timeout. Multiple response messages are merged into one. */
public record Caller(World world) {

    /** Calls a method. The callback runs exactly once, at the latest when the timeout expires. */
    public <Q extends Message, T extends Message> void unary(
            Host host, ClientLink link, Method<Q, T> method, Q request, long timeoutNanos, Consumer<Answer<T>> then) {
        List<T> parts = new ArrayList<>();
        ToLongFunction<Bytes> each = message -> {
            parts.add(Replies.parse(message, method.replies()));
            return 0;
        };
        stream(host, link, method.path(), request, timeoutNanos, each, status -> {
            if (status.ok() && parts.isEmpty()) {
                throw new Violation(
                        "answers",
                        "host " + host.number() + " completed " + method.path() + " with OK but sent no response");
            }
            then.accept(status.ok() ? new Answer.Answered<>(merged(parts, method)) : new Answer.Failed<>(status));
        });
    }

    private static <T extends Message> T merged(List<T> parts, Method<?, T> method) {
        if (parts.size() == 1) return parts.getFirst();
        Message.Builder whole = parts.getFirst().newBuilderForType();
        parts.forEach(whole::mergeFrom);
        return Replies.parse(Bytes.of(whole.build().toByteArray()), method.replies());
    }

    /** Like {@link #unary}, but hands each message to a function that acts as {@link Replies#message}. */
    void stream(
            Host host,
            ClientLink link,
            String path,
            Message request,
            long timeoutNanos,
            ToLongFunction<Bytes> each,
            Consumer<Status> then) {
        boolean mayLackPermission = link.user == User.GUEST || link.headers.get("token") != null;
        var replies = new Replies() {
            private boolean over;

            @Override
            public long message(Bytes message) {
                return each.applyAsLong(message);
            }

            @Override
            public void ended(Status status) {
                if (over) return;
                over = true;
                if (!mayLackPermission || !Endings.denies(status)) Endings.judge(world, host, path, status);
                then.accept(status);
            }
        };
        ClientCall call = host.call(link, path, link.headers, timeoutNanos, replies);
        if (call != null) {
            call.send(Bytes.of(request.toByteArray()));
            call.halfClose();
        }
        world.after(timeoutNanos, () -> {
            if (call != null && !replies.over) call.cancel();
            replies.ended(new Status(Code.DEADLINE_EXCEEDED, "client gave up"));
        });
    }
}

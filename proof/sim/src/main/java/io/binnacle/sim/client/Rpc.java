package io.binnacle.sim.client;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientCall;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.User;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes single-request calls with a client-side timeout. Multiple response messages are merged into one. */
public final class Rpc {

    /** The outcome of a call. */
    public sealed interface Answer<T> {}

    /** The call returned a response. */
    public record Answered<T>(T response) implements Answer<T> {}

    /** The call ended without a response. */
    public record Failed<T>(Status status) implements Answer<T> {}

    private final World world;

    /** Makes calls in the given world. */
    public Rpc(World world) {
        this.world = world;
    }

    /** Calls a method. The callback runs exactly once, at the latest when the timeout expires. */
    public <T extends Message> void unary(
            Host host,
            ClientLink link,
            String path,
            Message request,
            Parser<T> parser,
            long timeoutNanos,
            Consumer<Answer<T>> then) {
        Pending<T> pending = new Pending<>(host, path, link.user() == User.GUEST, parser, then);
        ClientCall call = host.call(link, path, Metadata.EMPTY, timeoutNanos, pending);
        if (call != null) {
            call.send(Bytes.of(request.toByteArray()));
            call.halfClose();
        }
        world.after(timeoutNanos, () -> {
            if (pending.over) return;
            if (call != null) call.cancel();
            pending.ended(new Status(Code.DEADLINE_EXCEEDED, "client gave up"));
        });
    }

    private final class Pending<T> implements Replies {
        private final Host host;
        private final String path;
        /** Whether the caller may lack permission. */
        private final boolean guest;

        private final Parser<T> parser;
        private final Consumer<Answer<T>> then;
        private final ByteArrayOutputStream whole = new ByteArrayOutputStream();
        private @Nullable T response;
        private boolean over;

        Pending(Host host, String path, boolean guest, Parser<T> parser, Consumer<Answer<T>> then) {
            this.host = host;
            this.path = path;
            this.guest = guest;
            this.parser = parser;
            this.then = then;
        }

        @Override
        public long message(Bytes message) {
            // concatenated messages parse as one merged message
            whole.writeBytes(message.toByteArray());
            response = Replies.parse(Bytes.of(whole.toByteArray()), parser);
            return 0;
        }

        @Override
        public void ended(Status status) {
            if (over) return;
            over = true;
            if (status.code() != Code.PERMISSION_DENIED || !guest) Endings.judge(world, host, path, status);
            if (!status.ok()) {
                then.accept(new Failed<>(status));
            } else if (response != null) {
                then.accept(new Answered<>(response));
            } else {
                throw new Violation(
                        "answers", "host " + host.number() + " completed " + path + " with OK but sent no response");
            }
        }
    }
}

package io.binnacle.prove.pressure;

import com.google.protobuf.Message;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.wire.RawCalls;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One channel of grpc-java. As by default, it takes responses of 4 MiB. */
final class GrpcConnection implements Connection {
    private final ManagedChannel channel;

    /** {@code onLoss} runs whenever the server ends the connection. */
    GrpcConnection(InetSocketAddress address, UnaryOperator<NettyChannelBuilder> settings, Runnable onLoss) {
        channel = settings.apply(NettyChannelBuilder.forAddress(address))
                .usePlaintext()
                .disableRetry() // or a refused stream would go unnoticed
                .directExecutor() // listeners only fill a queue
                .build();
        follow(onLoss);
    }

    private void follow(Runnable onLoss) {
        ConnectivityState state = channel.getState(false);
        channel.notifyWhenStateChanged(state, () -> {
            if (channel.isShutdown()) return;
            if (state == ConnectivityState.READY) onLoss.run();
            follow(onLoss);
        });
    }

    @Override
    public <T extends Message> Call<T> call(String method, Message request, T prototype) {
        Call<T> call = open(method, prototype);
        call.send(request);
        if (!Methods.at("/etcdserverpb." + method).isClientStreaming()) call.call.halfClose();
        return call;
    }

    /** Starts a method that takes a stream of requests. */
    <T extends Message> Call<T> open(String method, T prototype) {
        var descriptor = MethodDescriptor.newBuilder(RawCalls.BYTES, RawCalls.BYTES)
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING) // all kinds share one framing
                .setFullMethodName("etcdserverpb." + method)
                .build();
        Call<T> call = new Call<>(channel.newCall(descriptor, CallOptions.DEFAULT), prototype);
        call.call.start(call, new Metadata());
        return call;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    static final class Call<T extends Message> extends ClientCall.Listener<byte[]> implements Responses<T> {
        private final ClientCall<byte[], byte[]> call;
        private final T prototype;
        /** At most the one message that was asked for, and the status. */
        private final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();

        private Call(ClientCall<byte[], byte[]> call, T prototype) {
            this.call = call;
            this.prototype = prototype;
        }

        void send(Message request) {
            call.sendMessage(request.toByteArray());
        }

        @Override
        public @Nullable T poll() throws IOException, InterruptedException {
            call.request(1);
            Object next = arrived.take();
            if (!(next instanceof Status status)) return Connection.parse(prototype, (byte[]) next);
            if (status.isOk()) return null;
            throw Tally.failure(status.getCode(), status.getCode() + ": " + status.getDescription());
        }

        @Override
        public void onMessage(byte[] message) {
            arrived.add(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            arrived.add(status);
        }
    }
}

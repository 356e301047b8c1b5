package io.binnacle.prove.wire;

import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * gRPC calls with raw byte messages, on one connection to one server. Thread-safe.
 *
 * <p>Without a connection, a call either fails immediately or waits up to its deadline, which allows the server to be
 * restarted in the meantime.
 */
public final class RawCalls implements AutoCloseable {
    /** Passes messages on without encoding or decoding them. */
    public static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException("reading a message", e);
            }
        }
    };

    private final ManagedChannel channel;
    private final CallOptions options;
    private volatile Consumer<byte[]> witness = _ -> {};

    /** Connects when the first call is made; calls wait for the connection. {@code address} is {@code host:port}. */
    public RawCalls(String address) {
        this(address, true);
    }

    /** Connects lazily. Without a connection, calls fail immediately unless {@code waits} is true. */
    public RawCalls(String address, boolean waits) {
        this(address, waits, InsecureChannelCredentials.create());
    }

    /** The same, with these credentials for the connection. */
    public RawCalls(String address, boolean waits, ChannelCredentials credentials) {
        options = waits ? CallOptions.DEFAULT.withWaitForReady() : CallOptions.DEFAULT;
        channel = Grpc.newChannelBuilder(address, credentials)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .maxInboundMetadataSize(1 << 20)
                .disableRetry()
                .directExecutor() // listeners only fill a queue
                .build();
    }

    /** Shows every response of later calls to this witness too, on gRPC's threads. */
    public void showTo(Consumer<byte[]> next) {
        witness = next;
    }

    /** Makes a unary call and returns the response message or an error status. */
    public Outcome unary(String path, byte[] request, Map<String, String> metadata, Duration deadline) {
        return answer(start(path, request, metadata, deadline), deadline);
    }

    /** Sends one request without waiting; {@link #answer} returns the result. */
    public OpenCall start(String path, byte[] request, Map<String, String> metadata, Duration deadline) {
        OpenCall call = open(path, metadata, deadline);
        call.send(request);
        call.halfClose();
        return call;
    }

    /** Waits for a started call's response message or error status. */
    public static Outcome answer(OpenCall call, Duration deadline) {
        Outcome first = call.receive(deadline.plusSeconds(1));
        if (!(first instanceof Outcome.Message)) return first;
        Outcome end = call.receive(deadline.plusSeconds(1));
        return end instanceof Outcome.End e && e.ok() ? first : end;
    }

    /** Opens a call of any kind; the caller sends, half-closes and receives. */
    public OpenCall open(String path, Map<String, String> metadata, Duration deadline) {
        MethodDescriptor<byte[], byte[]> method = MethodDescriptor.<byte[], byte[]>newBuilder()
                // all kinds share one framing; the caller follows the method's kind
                .setType(MethodType.BIDI_STREAMING)
                .setFullMethodName(path.substring(1))
                .setRequestMarshaller(BYTES)
                .setResponseMarshaller(BYTES)
                .build();
        ClientCall<byte[], byte[]> call =
                channel.newCall(method, options.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS));
        return OpenCall.start(call, headers(metadata), witness);
    }

    private static Metadata headers(Map<String, String> metadata) {
        Metadata headers = new Metadata();
        metadata.forEach((name, value) -> headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        return headers;
    }

    /** Tries to connect now instead of waiting out the backoff. */
    public void reconnect() {
        channel.resetConnectBackoff();
    }

    /** Cancels all open calls and closes the connection. */
    @Override
    public void close() {
        channel.shutdownNow();
        try {
            if (!channel.awaitTermination(10, TimeUnit.SECONDS)) {
                throw new IllegalStateException("a channel did not end within 10 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

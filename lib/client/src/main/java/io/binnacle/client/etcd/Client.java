package io.binnacle.client.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Peer;
import io.binnacle.client.Status;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster. Calls rotate through the endpoints, wait for one that responds, and are retried when that
 * is safe. Thread-safe.
 */
public final class Client implements AutoCloseable {
    /** No deadline. */
    public static final long FOREVER = Call.FOREVER;

    /** The version of the API that this client speaks. */
    public static final String API_VERSION = "3.7";

    /** Learns of each failed attempt of a unary call, on the caller's thread. */
    @FunctionalInterface
    public interface Observer {
        /** Attempts count from 0; {@code peer} is null if no connection was made. */
        void failed(Method<?, ?> method, int attempt, RpcFailure failure, @Nullable Peer peer);
    }

    private static final int ATTEMPTS_MAX = 100;
    private static final long PAUSE_NANOS = 25_000_000;

    private final Channel channel;
    private final ClientConfig config;
    private final Observer observer;
    private volatile String token;
    /** Whether a stream has been opened since connecting. */
    private final AtomicBoolean streamed = new AtomicBoolean();

    private Client(Channel channel, ClientConfig config, Observer observer) {
        this.channel = channel;
        this.config = config;
        this.observer = observer;
        this.token = config.credentials().token();
    }

    /** Connects lazily, but logs in immediately if a user is configured. */
    public static Client connect(ClientConfig config, ChannelSettings transport, Observer observer) throws RpcFailure {
        Client client = open(config, transport, observer);
        boolean ready = false;
        try {
            if (config.credentials().login()) client.login(config.dialNanos());
            ready = true;
            return client;
        } finally {
            if (!ready) client.close();
        }
    }

    /** Neither connects nor logs in, for a caller that tells the two failures apart: see {@link #reach}. */
    public static Client open(ClientConfig config, ChannelSettings transport, Observer observer) {
        return new Client(new Channel(transport), config, observer);
    }

    /** Connects to an endpoint. Unlike a call, this fails as soon as all endpoints have. */
    public Peer reach(long nanos) throws RpcFailure, InterruptedException {
        Peer peer = channel.connect(System.nanoTime() + nanos) ? channel.peer() : null;
        if (peer == null) throw RpcFailure.of(channel.overdue());
        return peer;
    }

    /** Logs in as the configured user, unless authentication is off. */
    public void login(long nanos) throws RpcFailure {
        Credentials who = config.credentials();
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(who.name())
                .setPassword(who.password())
                .build();
        long deadline = deadline(nanos);
        for (int attempt = 0; ; attempt++) {
            try {
                token = once(Rpc.authenticate(), request, Map.of(), deadline, attempt)
                        .getToken();
                return;
            } catch (RpcFailure e) {
                if (e.is("etcdserver: authentication is not enabled")) {
                    token = "";
                    return;
                }
                if (attempt + 1 >= ATTEMPTS_MAX || !othersMayServe(e)) throw e;
            }
            pauseAfterRound(attempt);
        }
    }

    /**
     * Makes a unary call and waits for the response.
     *
     * @param nanos the timeout, including all retries; {@link #FOREVER} for none
     */
    public <Q extends MessageLite, R extends MessageLite> R unary(Method<Q, R> method, Q request, long nanos)
            throws RpcFailure {
        long deadline = deadline(nanos);
        for (int attempt = 0; ; attempt++) {
            try {
                return once(method, request, metadata(false), deadline, attempt);
            } catch (RpcFailure e) {
                boolean stale = stale(e.description());
                if (attempt + 1 >= ATTEMPTS_MAX || !(stale || othersMayServe(e) || repeatable(method, e))) throw e;
                if (stale && config.credentials().login()) login(config.dialNanos());
            }
            pauseAfterRound(attempt);
        }
    }

    private static long deadline(long nanos) {
        return nanos == FOREVER ? FOREVER : System.nanoTime() + nanos;
    }

    /**
     * Whether the request was rejected, before taking effect, because users or roles changed since the caller
     * authenticated. The caller then re-authenticates by name and password or by certificate. A user-supplied token
     * cannot be renewed.
     */
    public boolean stale(String refusal) {
        return config.credentials().token().isEmpty()
                && (refusal.endsWith("etcdserver: revision of auth store is old")
                        || refusal.endsWith("etcdserver: invalid auth token"));
    }

    /** The token that calls carry, or the empty text. */
    public String token() {
        return token;
    }

    public int endpoints() {
        return config.endpoints().size();
    }

    /** Whether a stream with no deadline can resume at another endpoint, after a new login, or after a delay. */
    public boolean passing(RpcFailure e) {
        return switch (e.code()) {
            case UNAVAILABLE, INTERNAL, DEADLINE_EXCEEDED -> true;
            default -> stale(e.description()) || othersMayServe(e);
        };
    }

    private void pauseAfterRound(int attempt) {
        int round = config.endpoints().size() / 2 + 1;
        if ((attempt + 1) % round == 0) LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** A learner rejects unsupported calls without side effects, and the next endpoint may be a voter. */
    private boolean othersMayServe(RpcFailure e) {
        return e.is("etcdserver: rpc not supported for learner")
                && config.endpoints().size() > 1;
    }

    /** A server that is unavailable or has lost its leader may still have executed the request. */
    private static boolean repeatable(Method<?, ?> method, RpcFailure e) {
        return e.untouched() || (e.code() == Code.UNAVAILABLE && method.repeatable());
    }

    private <Q extends MessageLite, R extends MessageLite> R once(
            Method<Q, R> method, Q request, Map<String, String> metadata, long deadline, int attempt)
            throws RpcFailure {
        byte[] bytes = request.toByteArray();
        if (bytes.length > config.sendLimit()) {
            throw new RpcFailure(
                    Code.RESOURCE_EXHAUSTED,
                    "trying to send message larger than max (" + bytes.length + " vs. " + config.sendLimit() + ")");
        }
        try {
            Call call = channel.start(method.path(), metadata, deadline);
            call.send(bytes, true);
            byte[] reply = call.take();
            if (reply != null && call.take() != null) {
                call.cancel();
                throw new RpcFailure(
                        Code.INTERNAL,
                        "cardinality violation: expected <EOF> for non server-streaming RPCs, but received another"
                                + " message");
            }
            Status status = Check.present(call.status());
            if (status.ok() && reply != null) return parsed(method, reply);
            RpcFailure failure = RpcFailure.of(
                    status.ok()
                            ? new Status(Code.INTERNAL, "cardinality violation: received no response message")
                            : status);
            observer.failed(method, attempt, failure, call.peer());
            throw failure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcFailure(Code.CANCELLED, "context canceled");
        }
    }

    private static <R extends MessageLite> R parsed(Method<?, R> method, byte[] reply) throws RpcFailure {
        try {
            return method.reply(reply);
        } catch (InvalidProtocolBufferException e) {
            throw new RpcFailure(Code.INTERNAL, "grpc: failed to unmarshal the received message: " + e.getMessage());
        }
    }

    private Map<String, String> metadata(boolean leader) {
        Map<String, String> metadata = HashMap.newHashMap(3);
        metadata.put("client-api-version", API_VERSION);
        if (!token.isEmpty()) metadata.put("token", token);
        if (leader) metadata.put("hasleader", "true");
        return metadata;
    }

    /**
     * Opens a stream. If a user is configured, every stream after the first logs in again, because tokens expire while
     * streams are open. If {@code leader} is true, the server must have a leader.
     *
     * @param openNanos the connection timeout; {@link #FOREVER} for none
     * @param nanos the timeout for the whole stream; {@link #FOREVER} for none
     */
    public <Q extends MessageLite, R extends MessageLite> Stream<Q, R> stream(
            Method<Q, R> method, boolean leader, long openNanos, long nanos) throws RpcFailure, InterruptedException {
        long until = deadline(Math.min(openNanos, nanos));
        long deadline = deadline(nanos);
        if (streamed.getAndSet(true) && config.credentials().login()) login(Math.min(config.dialNanos(), openNanos));
        Call call = channel.start(method.path(), metadata(leader), deadline, until);
        if (call == null) throw RpcFailure.of(channel.overdue());
        return new Stream<>(method, call);
    }

    @Override
    public void close() {
        channel.close();
    }

    /** A bidirectional message stream. One thread reads; any thread may write, one at a time. */
    public static final class Stream<Q extends MessageLite, R extends MessageLite> implements AutoCloseable {
        private final Method<Q, R> method;
        private final Call call;

        private Stream(Method<Q, R> method, Call call) {
            this.method = method;
            this.call = call;
        }

        public synchronized void send(Q message) throws InterruptedException {
            call.send(message.toByteArray(), false);
        }

        /** Signals that nothing more will be sent. */
        public synchronized void halfClose() {
            call.halfClose();
        }

        /** The next message; null if the stream ended normally. */
        public @Nullable R next() throws RpcFailure, InterruptedException {
            byte[] message = nextEncoded();
            return message == null ? null : parsed(method, message);
        }

        /** Waits up to the given time for a message or the end of the stream; false on timeout. */
        public boolean await(long nanos) throws InterruptedException {
            return call.await(nanos);
        }

        /** The next message, unparsed; null if the stream ended normally. */
        public byte @Nullable [] nextEncoded() throws RpcFailure, InterruptedException {
            byte[] message = call.take();
            if (message != null) return message;
            Status status = Check.present(call.status());
            if (status.ok()) return null;
            throw RpcFailure.of(status);
        }

        /** Waits up to the given time for the next message; null on timeout or at the end of the stream. */
        public @Nullable R next(long nanos) throws RpcFailure, InterruptedException {
            return call.await(nanos) ? next() : null;
        }

        @Override
        public void close() {
            call.cancel();
        }
    }
}

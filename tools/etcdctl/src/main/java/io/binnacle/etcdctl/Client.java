package io.binnacle.etcdctl;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.base.Release;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Code;
import io.binnacle.client.Endpoint;
import io.binnacle.client.Peer;
import io.binnacle.client.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster. Calls rotate through the endpoints, wait for one that responds, and are retried when that
 * is safe. Thread-safe.
 */
final class Client implements AutoCloseable {
    /** No deadline. */
    static final long FOREVER = Call.FOREVER;

    private static final String FAILED = "retrying of unary invoker failed";
    private static final int ATTEMPTS_MAX = 100;
    private static final long PAUSE_NANOS = 25_000_000;
    private static final long KEEPALIVE_MILLIS_MIN = 10_000;

    private final Channel channel;
    private final ClientConfig config;
    private final JsonLog log;
    private final String target;
    private volatile String token;
    /** Whether a stream has been opened since connecting. */
    private final AtomicBoolean streamed = new AtomicBoolean();

    private Client(Channel channel, ClientConfig config, JsonLog log) {
        this.channel = channel;
        this.config = config;
        this.log = log;
        this.target = "etcd-endpoints://0x" + Integer.toHexString(System.identityHashCode(this)) + "/"
                + config.endpoints().getFirst();
        this.token = config.credentials().token();
    }

    /** Connects lazily, but logs in immediately if a user is configured. */
    static Client connect(ClientConfig config, Console console, JsonLog log) throws CommandFailure, RpcFailure {
        if (config.endpoints().isEmpty()) {
            throw CommandFailure.of(Exits.BAD_CONNECTION, "etcdclient: no available endpoints");
        }
        if (config.sendBytesMax() > 0
                && config.receiveBytesMax() > 0
                && config.sendBytesMax() > config.receiveBytesMax()) {
            throw CommandFailure.of(
                    Exits.BAD_CONNECTION,
                    "gRPC message recv limit (" + config.receiveBytesMax() + " bytes) must be greater than send limit ("
                            + config.sendBytesMax() + " bytes)");
        }
        Client client = new Client(channel(config, console), config, log);
        boolean ready = false;
        try {
            if (config.credentials().login()) client.login(config.dialNanos());
            ready = true;
            return client;
        } finally {
            if (!ready) client.close();
        }
    }

    private static Channel channel(ClientConfig config, Console console) throws CommandFailure {
        List<Endpoint> endpoints = config.endpoints().stream().map(Endpoint::of).toList();
        SSLContext tls = endpoints.getFirst().secured(config.tls().configured())
                ? config.tls().context(console)
                : null;
        return new Channel(new ChannelSettings(
                endpoints,
                tls,
                !config.tls().unchecked(),
                "",
                "etcdctl/" + Release.ETCD,
                config.receiveLimit(),
                (int) Math.clamp(config.keepaliveNanos() / 1_000_000, KEEPALIVE_MILLIS_MIN, Integer.MAX_VALUE),
                Math.clamp(config.keepaliveTimeoutNanos() / 1_000_000, 1, Integer.MAX_VALUE),
                false,
                config.threads()));
    }

    private void login(long nanos) throws RpcFailure {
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
    <Q extends MessageLite, R extends MessageLite> R unary(Method<Q, R> method, Q request, long nanos)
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
    boolean stale(String refusal) {
        return config.credentials().token().isEmpty()
                && (refusal.endsWith("etcdserver: revision of auth store is old")
                        || refusal.endsWith("etcdserver: invalid auth token"));
    }

    /** The number of endpoints. */
    int endpoints() {
        return config.endpoints().size();
    }

    /** Whether a stream with no deadline can resume at another endpoint, after a new login, or after a delay. */
    boolean passing(RpcFailure e) {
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
            Status status = ended(call);
            if (status.ok() && reply != null) return parsed(method, reply);
            RpcFailure failure = RpcFailure.of(
                    status.ok()
                            ? new Status(Code.INTERNAL, "cardinality violation: received no response message")
                            : status);
            warn(method, attempt, failure, call.peer());
            throw failure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcFailure(Code.CANCELLED, "context canceled");
        }
    }

    private static Status ended(Call call) {
        Status status = call.status();
        if (status == null) throw new IllegalStateException("the call ended without a status");
        return status;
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
        metadata.put("client-api-version", Etcdctl.API_VERSION);
        if (!token.isEmpty()) metadata.put("token", token);
        if (leader) metadata.put("hasleader", "true");
        return metadata;
    }

    private void warn(Method<?, ?> method, int attempt, RpcFailure failure, @Nullable Peer peer) {
        String shown = peer == null
                ? "Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}"
                : "Peer{Addr: '" + peer.remote() + "', LocalAddr: '" + peer.local() + "', AuthInfo: '" + peer.security()
                        + "'}";
        if (failure.hint().isEmpty()) {
            log.line(
                    "warn",
                    FAILED,
                    "target",
                    target,
                    "peer",
                    shown,
                    "method",
                    method.path(),
                    "attempt",
                    attempt,
                    "error",
                    failure.raw());
        } else {
            log.line(
                    "warn",
                    FAILED,
                    "target",
                    target,
                    "peer",
                    shown,
                    "method",
                    method.path(),
                    "attempt",
                    attempt,
                    "error",
                    failure.raw(),
                    "endpoints",
                    String.join(",", config.endpoints()),
                    "try",
                    failure.hint());
        }
    }

    /**
     * Opens a stream. If a user is configured, every stream after the first logs in again, because tokens expire while
     * streams are open. If {@code leader} is true, the server must have a leader.
     *
     * @param openNanos the connection timeout; {@link #FOREVER} for none
     * @param nanos the timeout for the whole stream; {@link #FOREVER} for none
     */
    <Q extends MessageLite, R extends MessageLite> Stream<Q, R> stream(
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
    static final class Stream<Q extends MessageLite, R extends MessageLite> implements AutoCloseable {
        private final Method<Q, R> method;
        private final Call call;

        private Stream(Method<Q, R> method, Call call) {
            this.method = method;
            this.call = call;
        }

        synchronized void send(Q message) throws InterruptedException {
            call.send(message.toByteArray(), false);
        }

        /** Signals that nothing more will be sent. */
        synchronized void halfClose() {
            call.halfClose();
        }

        /** The next message; null if the stream ended normally. */
        @Nullable
        R next() throws RpcFailure, InterruptedException {
            byte[] message = call.take();
            if (message != null) return parsed(method, message);
            Status status = ended(call);
            if (status.ok()) return null;
            throw RpcFailure.of(status);
        }

        /** Waits up to the given time for the next message; null on timeout or at the end of the stream. */
        @Nullable
        R next(long nanos) throws RpcFailure, InterruptedException {
            return call.await(nanos) ? next() : null;
        }

        @Override
        public void close() {
            call.cancel();
        }
    }
}

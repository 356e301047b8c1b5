package io.binnacle.prove.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes blocking calls to one member. Thread-safe. */
public final class EtcdClient implements AutoCloseable {
    private static final Duration CALL_MAX = Duration.ofSeconds(15);
    private static final Duration STREAM_MAX = Duration.ofMinutes(10);
    private static final Duration AWAIT_MAX = Duration.ofSeconds(30);
    private static final Duration BETWEEN = Duration.ofMillis(25);
    private static final int LOGINS_MAX = 5;
    private static final Pattern NEEDS_LOGIN =
            Pattern.compile("(etcdserver|auth): (user name is empty|invalid auth token|revision .* is old)");

    private final RawCalls calls;
    private final Duration callMax;
    private final @Nullable AuthenticateRequest login;
    private volatile Map<String, String> metadata;

    /** {@code address} is {@code host:port}. The token is an authenticated user's, or empty. */
    public EtcdClient(String address, String token) {
        this(new RawCalls(address), token, CALL_MAX, null);
    }

    /**
     * A client for a member that may be down. Its calls fail immediately without a connection, and otherwise time out
     * after the given duration.
     */
    public static EtcdClient impatient(String address, Duration callMax) {
        return new EtcdClient(new RawCalls(address, false), "", callMax, null);
    }

    /** A client on the same connection that logs in as this user whenever a unary call needs it. */
    public EtcdClient as(String user, String password, Duration callMax) {
        return new EtcdClient(
                calls,
                "",
                callMax,
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
    }

    /** Tries to connect now instead of waiting out the backoff. */
    public void reconnect() {
        calls.reconnect();
    }

    private EtcdClient(RawCalls calls, String token, Duration callMax, @Nullable AuthenticateRequest login) {
        this.login = login;
        this.calls = calls;
        this.callMax = callMax;
        metadata = token.isEmpty() ? Map.of() : Map.of("token", token);
    }

    /** Makes one unary call. */
    public <T> Answer<T> call(String path, MessageLite request, Parser<T> response) {
        Answer<T> answer = send(path, request, response, metadata);
        for (int i = 0; login != null && i < LOGINS_MAX && needsLogin(answer); i++) {
            switch (send("/etcdserverpb.Auth/Authenticate", login, AuthenticateResponse.parser(), Map.of())) {
                case Answer.Done<AuthenticateResponse>(var done) -> metadata = Map.of("token", done.getToken());
                case Answer.Failed<AuthenticateResponse>(int code, String message) -> {
                    if (!message.endsWith("authentication is not enabled")) return new Answer.Failed<>(code, message);
                    metadata = Map.of();
                }
            }
            answer = send(path, request, response, metadata);
        }
        return answer;
    }

    private static boolean needsLogin(Answer<?> answer) {
        return answer instanceof Answer.Failed<?> failed
                && NEEDS_LOGIN.matcher(failed.message()).matches();
    }

    private <T> Answer<T> send(String path, MessageLite request, Parser<T> response, Map<String, String> metadata) {
        return switch (calls.unary(path, request.toByteArray(), metadata, callMax)) {
            case Outcome.Message(byte[] bytes) -> new Answer.Done<>(parsed(response, bytes));
            case Outcome.End(int code, String message) -> new Answer.Failed<>(code, message);
            case Outcome.Silence _ -> new Answer.Failed<>(4, "no response and no status");
        };
    }

    private static <T> T parsed(Parser<T> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("response is not valid protobuf", e);
        }
    }

    /** Opens a streaming call. */
    public OpenCall open(String path) {
        return calls.open(path, metadata, STREAM_MAX);
    }

    /** Put. */
    public Answer<PutResponse> put(PutRequest request) {
        return call("/etcdserverpb.KV/Put", request, PutResponse.parser());
    }

    /** Range. */
    public Answer<RangeResponse> range(RangeRequest request) {
        return call("/etcdserverpb.KV/Range", request, RangeResponse.parser());
    }

    /** DeleteRange. */
    public Answer<DeleteRangeResponse> delete(DeleteRangeRequest request) {
        return call("/etcdserverpb.KV/DeleteRange", request, DeleteRangeResponse.parser());
    }

    /** Txn. */
    public Answer<TxnResponse> txn(TxnRequest request) {
        return call("/etcdserverpb.KV/Txn", request, TxnResponse.parser());
    }

    /** Compact. */
    public Answer<CompactionResponse> compact(long revision, boolean physical) {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(physical)
                .build();
        return call("/etcdserverpb.KV/Compact", request, CompactionResponse.parser());
    }

    /** HashKV at a revision; 0 is the newest. */
    public Answer<HashKVResponse> hashKv(long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        return call("/etcdserverpb.Maintenance/HashKV", request, HashKVResponse.parser());
    }

    /** Status. */
    public Answer<StatusResponse> status() {
        return call("/etcdserverpb.Maintenance/Status", StatusRequest.getDefaultInstance(), StatusResponse.parser());
    }

    /** Reads all keys and their metadata linearizably at the latest revision. */
    public RangeResponse everything() {
        ByteString zero = ByteString.copyFrom(new byte[1]);
        return range(RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build())
                .orThrow();
    }

    /** Waits until a linearizable read works, and returns the revision it saw. */
    public long awaitReads() {
        RangeRequest probe = Kv.get("-").setCountOnly(true).build();
        return await("a linearizable read", () -> range(probe)).getHeader().getRevision();
    }

    /** Repeats an idempotent call until it succeeds. */
    public static <T> T await(String what, Supplier<Answer<T>> call) {
        long end = System.nanoTime() + AWAIT_MAX.toNanos();
        Answer<T> answer = call.get();
        for (; answer instanceof Answer.Failed<T>; answer = call.get()) {
            if (System.nanoTime() > end) throw new IllegalStateException("timed out on " + what + ": " + answer);
            Waiting.pause(BETWEEN);
        }
        return answer.orThrow();
    }

    @Override
    public void close() {
        calls.close();
    }
}

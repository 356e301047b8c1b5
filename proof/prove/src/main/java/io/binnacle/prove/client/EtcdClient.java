package io.binnacle.prove.client;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListResponse;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.AuthUserListResponse;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Check;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes blocking calls to one member. Thread-safe. */
public final class EtcdClient implements AutoCloseable {
    private static final Duration CALL_MAX = Duration.ofSeconds(15);
    private static final Duration STREAM_MAX = Duration.ofMinutes(10);
    private static final Duration AWAIT_MAX = Duration.ofSeconds(30);
    private static final Duration WATCH_RESPONSE_MAX = Duration.ofMinutes(1);
    private static final Duration BETWEEN = Duration.ofMillis(25);
    private static final int LOGINS_MAX = 5;
    private static final Pattern NEEDS_LOGIN =
            Pattern.compile("(etcdserver|auth): (user name is empty|invalid auth token|revision .* is old)");

    /** Every response begins with its header, and this one has nothing else. */
    private static final Parser<CompactionResponse> HEADER_ONLY = CompactionResponse.parser();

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
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password);
        return new EtcdClient(calls, "", callMax, request.build());
    }

    /** Shows the header of every later response, those of streams too, to this witness. It must be thread-safe. */
    public EtcdClient showingHeadersTo(Consumer<ResponseHeader> witness) {
        calls.showTo(bytes ->
                witness.accept(new Outcome.Message(bytes).as(HEADER_ONLY).getHeader()));
        return this;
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
    public <T> CallResult<T> call(String path, MessageLite request, Parser<T> response) {
        CallResult<T> answer = send(path, request, response, metadata);
        for (int i = 0; login != null && i < LOGINS_MAX && needsLogin(answer); i++) {
            switch (send("/etcdserverpb.Auth/Authenticate", login, AuthenticateResponse.parser(), Map.of())) {
                case CallResult.Done<AuthenticateResponse>(var done) -> metadata = Map.of("token", done.getToken());
                case CallResult.Failed<AuthenticateResponse>(int code, String message) -> {
                    if (!message.endsWith("authentication is not enabled"))
                        return new CallResult.Failed<>(code, message);
                    metadata = Map.of();
                }
            }
            answer = send(path, request, response, metadata);
        }
        return answer;
    }

    /** Calls the method that takes this request. */
    public <T> CallResult<T> call(Message request, Parser<T> response) {
        return call(Methods.path(request), request, response);
    }

    /** Calls the method that takes this request, for a caller that does not read the response. */
    public CallResult<Empty> call(Message.Builder request) {
        return call(request.build(), Empty.parser());
    }

    /** Sends a put, a deletion or a transaction that must succeed, and returns the revision after it. */
    public long write(Message.Builder request) {
        return call(request.build(), HEADER_ONLY).orThrow().getHeader().getRevision();
    }

    /** Sends a read that must succeed. */
    public RangeResponse read(RangeRequest.Builder request) {
        return range(request.build()).orThrow();
    }

    private static boolean needsLogin(CallResult<?> answer) {
        return answer instanceof CallResult.Failed<?> failed
                && NEEDS_LOGIN.matcher(failed.message()).matches();
    }

    private <T> CallResult<T> send(String path, MessageLite request, Parser<T> response, Map<String, String> metadata) {
        return switch (calls.unary(path, request.toByteArray(), metadata, callMax)) {
            case Outcome.Message message -> new CallResult.Done<>(message.as(response));
            case Outcome.End(int code, String message) -> new CallResult.Failed<>(code, message);
            case Outcome.Silence _ -> new CallResult.Failed<>(4, "no response and no status");
        };
    }

    /** Opens a streaming call. */
    public OpenCall open(String path) {
        return calls.open(path, metadata, STREAM_MAX);
    }

    /** Opens a stream with this watcher. Its first response says whether the watcher was created. */
    public OpenCall watch(WatchCreateRequest.Builder watcher) {
        OpenCall call = open("/etcdserverpb.Watch/Watch");
        call.send(Kv.creation(watcher));
        return call;
    }

    /** The same, once that response has confirmed it. */
    public OpenCall awaitWatch(WatchCreateRequest.Builder watcher) {
        OpenCall call = watch(watcher);
        Check.that(nextOf(call).getCreated(), "the watch was not confirmed first");
        return call;
    }

    /** The next response to a watch, which must come. */
    public static WatchResponse nextOf(OpenCall watch) {
        return watch.message(WatchResponse.parser(), WATCH_RESPONSE_MAX);
    }

    /** Opens a stream for renewals of leases. */
    public OpenCall renewals() {
        return open("/etcdserverpb.Lease/LeaseKeepAlive");
    }

    /** Renews a lease once, and returns its time to live. */
    public long renew(long lease) {
        OpenCall call = renewals();
        call.send(Kv.renewal(lease));
        long seconds = call.message(LeaseKeepAliveResponse.parser(), AWAIT_MAX).getTTL();
        call.cancel();
        return seconds;
    }

    public CallResult<PutResponse> put(PutRequest request) {
        return call(request, PutResponse.parser());
    }

    public CallResult<PutResponse> put(String key, String value) {
        return put(Kv.put(key, value).build());
    }

    public CallResult<RangeResponse> get(String key) {
        return range(Kv.get(key).build());
    }

    public CallResult<RangeResponse> range(RangeRequest request) {
        return call(request, RangeResponse.parser());
    }

    public CallResult<DeleteRangeResponse> delete(DeleteRangeRequest request) {
        return call(request, DeleteRangeResponse.parser());
    }

    public CallResult<TxnResponse> txn(TxnRequest request) {
        return call(request, TxnResponse.parser());
    }

    public CallResult<CompactionResponse> compact(long revision, boolean physical) {
        return call(Kv.compact(revision).setPhysical(physical).build(), CompactionResponse.parser());
    }

    /** HashKV at a revision; 0 is the newest. */
    public CallResult<HashKVResponse> hashKv(long revision) {
        return call(HashKVRequest.newBuilder().setRevision(revision).build(), HashKVResponse.parser());
    }

    public CallResult<StatusResponse> status() {
        return call(StatusRequest.getDefaultInstance(), StatusResponse.parser());
    }

    /** Grants a lease; with the id 0, the server chooses one. */
    public CallResult<LeaseGrantResponse> grant(long id, long seconds) {
        return call(Kv.grant(id, seconds).build(), LeaseGrantResponse.parser());
    }

    public CallResult<LeaseRevokeResponse> revoke(long id) {
        return call(Kv.revoke(id).build(), LeaseRevokeResponse.parser());
    }

    public CallResult<LeaseLeasesResponse> leases() {
        return call(LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse.parser());
    }

    /** The response also lists the keys of the lease. */
    public CallResult<LeaseTimeToLiveResponse> timeToLive(long id) {
        return call(Kv.timeToLive(id).setKeys(true).build(), LeaseTimeToLiveResponse.parser());
    }

    /** The members as this one knows them, without asking a quorum. */
    public CallResult<MemberListResponse> members() {
        return call(MemberListRequest.getDefaultInstance(), MemberListResponse.parser());
    }

    public CallResult<MemberAddResponse> addLearner(String peerUrl) {
        var request = MemberAddRequest.newBuilder().addPeerURLs(peerUrl).setIsLearner(true);
        return call(request.build(), MemberAddResponse.parser());
    }

    public CallResult<Empty> removeMember(long id) {
        return call(MemberRemoveRequest.newBuilder().setID(id));
    }

    public CallResult<Empty> moveLeader(long id) {
        return call(MoveLeaderRequest.newBuilder().setTargetID(id));
    }

    public CallResult<DefragmentResponse> defragment() {
        return call(DefragmentRequest.getDefaultInstance(), DefragmentResponse.parser());
    }

    public CallResult<Empty> addUser(String user, String password) {
        return call(AuthUserAddRequest.newBuilder().setName(user).setPassword(password));
    }

    public CallResult<Empty> addRole(String role) {
        return call(AuthRoleAddRequest.newBuilder().setName(role));
    }

    public CallResult<Empty> grantRole(String user, String role) {
        return call(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role));
    }

    public CallResult<Empty> permit(String role, Permission.Type type, String key, String end) {
        var range = Permission.newBuilder().setKey(Kv.bytes(key)).setRangeEnd(Kv.bytes(end));
        return call(AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(range.setPermType(type)));
    }

    public CallResult<AuthUserListResponse> users() {
        return call(AuthUserListRequest.getDefaultInstance(), AuthUserListResponse.parser());
    }

    public CallResult<AuthRoleListResponse> roles() {
        return call(AuthRoleListRequest.getDefaultInstance(), AuthRoleListResponse.parser());
    }

    public CallResult<Empty> enableAuth() {
        return call(AuthEnableRequest.newBuilder());
    }

    /** Adds the user root with this password, and enables authentication. */
    public void requireLogins(String password) {
        addUser("root", password).orThrow();
        grantRole("root", "root").orThrow();
        enableAuth().orThrow();
    }

    public CallResult<AuthenticateResponse> authenticate(String user, String password) {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password);
        return call(request.build(), AuthenticateResponse.parser());
    }

    public CallResult<AlarmResponse> alarm(AlarmRequest request) {
        return call(request, AlarmResponse.parser());
    }

    /** Reads all keys and their metadata linearizably at the latest revision. */
    public RangeResponse everything() {
        return read(Kv.all());
    }

    /** Waits until a linearizable read works, and returns the revision it saw. */
    public long awaitReads() {
        RangeRequest probe = Kv.get("-").setCountOnly(true).build();
        return await("a linearizable read", () -> range(probe)).getHeader().getRevision();
    }

    /** Repeats a put until it is acknowledged, so it may be applied more than once. */
    public PutResponse awaitPut(String key, String value) {
        return await("a put", () -> put(key, value));
    }

    public RangeResponse awaitGet(String key) {
        return await("a read", () -> get(key));
    }

    /** The value of a key that must exist. */
    public String awaitValue(String key) {
        return awaitGet(key).getKvs(0).getValue().toStringUtf8();
    }

    /** The ids and the revision in the member's status. */
    public ResponseHeader awaitHeader() {
        return await("a status", this::status).getHeader();
    }

    /** Repeats an idempotent call until it succeeds. */
    public static <T> T await(String what, Supplier<CallResult<T>> call) {
        return Waiting.answer(what, AWAIT_MAX, BETWEEN, call, CallResult.Done.class::isInstance)
                .orThrow();
    }

    @Override
    public void close() {
        calls.close();
    }
}

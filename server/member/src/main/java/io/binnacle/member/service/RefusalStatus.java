package io.binnacle.member.service;

import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Check;
import io.binnacle.member.apply.Refusal;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status code and message for each refusal. Clients match on the messages, so they are part of the API and are
 * defined only here.
 */
public final class RefusalStatus {

    // Errors that a single service raises itself, so they never travel as a Refusal.
    static final Status CONTEXT_CANCELED = status(Code.CANCELLED, "context canceled");
    static final Status ELECTION_NOT_LEADER = unknown("election: not leader");
    static final Status ELECTION_NO_LEADER = unknown("election: no leader");
    static final Status LEADER_FIELD_MISSING = unknown("\"leader\" field must be provided");
    static final Status PASSWORD_TOO_LONG = unknown("bcrypt: password length exceeds 72 bytes");
    static final Status SESSION_EXPIRED = unknown("mutex: session is expired");
    static final Status STREAM_FILTER = status(Code.UNIMPLEMENTED, "RangeStream does not support revision filters");
    static final Status STREAM_SORT = status(Code.UNIMPLEMENTED, "RangeStream does not support custom sort orders");
    static final Status UNKNOWN_SERVICE = status(Code.NOT_FOUND, "unknown service");
    static final Status VERIFY_ONLY_KEY = unknown("auth: token signing attempted with verify-only key");
    static final Status WATCH_STREAM_BROKEN = unavailable("the member cannot continue this stream");

    private static final Map<Refusal, Status> BY_REFUSAL = new EnumMap<>(Refusal.class);

    static {
        defineKeysAndLeases();
        defineRequests();
        defineAuth();
        defineCluster();
        Check.that(BY_REFUSAL.size() == Refusal.values().length, "a refusal has no status");
    }

    private RefusalStatus() {}

    /** The client-facing status for a refusal. */
    public static Status of(Refusal why) {
        Status status = BY_REFUSAL.get(why);
        if (status == null) throw new IllegalStateException("no status for " + why);
        return status;
    }

    /** The status for a request that cannot be parsed as the method's type. */
    static Status unreadable(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + reason);
    }

    /** The status for an unparseable request on a streaming call, which etcd's gRPC library words differently. */
    static Status unreadableOnStream(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: failed to unmarshal the received message: " + reason);
    }

    static Status answerTooLong(long bytes, long bytesMax) {
        Status plain = of(Refusal.ANSWER_TOO_LONG);
        return status(plain.code(), plain.message() + " (" + bytes + " vs. " + bytesMax + ")");
    }

    static Status defragmentationEnded(DefragmentJob.State state) {
        return unknown("defragmentation ended early: " + state);
    }

    static Status databaseUnreadable(@Nullable String reason) {
        return unknown("reading the database: " + reason);
    }

    private static void defineKeysAndLeases() {
        define(Refusal.EMPTY_KEY, invalid("etcdserver: key is not provided"));
        define(Refusal.KEY_NOT_FOUND, invalid("etcdserver: key not found"));
        define(Refusal.VALUE_PROVIDED, invalid("etcdserver: value is provided"));
        define(Refusal.LEASE_PROVIDED, invalid("etcdserver: lease is provided"));
        define(Refusal.TOO_MANY_OPERATIONS, invalid("etcdserver: too many operations in txn request"));
        define(Refusal.DUPLICATE_KEY, invalid("etcdserver: duplicate key given in txn request"));
        define(Refusal.INVALID_SORT_OPTION, invalid("etcdserver: invalid sort option"));
        define(Refusal.COMPACTED, status(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"));
        define(
                Refusal.FUTURE_REVISION,
                status(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"));
        define(Refusal.NO_SPACE, status(Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"));
        define(Refusal.CORRUPT, status(Code.DATA_LOSS, "etcdserver: corrupt cluster"));
        define(Refusal.LEASE_NOT_FOUND, status(Code.NOT_FOUND, "etcdserver: requested lease not found"));
        define(Refusal.LEASE_EXISTS, precondition("etcdserver: lease already exists"));
        define(Refusal.LEASE_TTL_TOO_LARGE, status(Code.OUT_OF_RANGE, "etcdserver: too large lease TTL"));
        define(
                Refusal.ANSWER_TOO_LONG,
                status(Code.RESOURCE_EXHAUSTED, "grpc: trying to send message larger than max"));
        define(
                Refusal.NO_SORT_MEMORY,
                status(
                        Code.RESOURCE_EXHAUSTED,
                        "etcdserver: too many keys or values to sort; ask for a smaller range or set a limit"));
        define(Refusal.NOT_PRIMARY, unknown("not a primary lessor"));
    }

    private static void defineRequests() {
        define(Refusal.REQUEST_TOO_LARGE, invalid("etcdserver: request is too large"));
        define(Refusal.TOO_MANY_REQUESTS, unknown("etcdserver: too many requests"));
        define(Refusal.INVALID_CLIENT_API_VERSION, invalid("etcdserver: invalid client api version"));
        define(Refusal.NO_LEADER, unavailable("etcdserver: no leader"));
        define(Refusal.NOT_LEADER, precondition("etcdserver: not leader"));
        define(Refusal.LEADER_CHANGED, unavailable("etcdserver: leader changed"));
        define(Refusal.STOPPED, unavailable("etcdserver: server stopped"));
        define(Refusal.TIMEOUT, unavailable("etcdserver: request timed out"));
        define(
                Refusal.TIMEOUT_LEADER_FAIL,
                unavailable("etcdserver: request timed out, possibly due to previous leader failure"));
        define(
                Refusal.TIMEOUT_CONNECTION_LOST,
                unavailable("etcdserver: request timed out, possibly due to connection lost"));
        define(
                Refusal.TIMEOUT_WAIT_APPLIED,
                unavailable("etcdserver: request timed out, waiting for the applied index took too long"));
        define(Refusal.PROPOSAL_DROPPED, unknown("raft proposal dropped"));
        define(Refusal.DEADLINE_EXCEEDED, status(Code.DEADLINE_EXCEEDED, "context deadline exceeded"));
        define(Refusal.CANCELED, status(Code.CANCELLED, "etcdserver: request canceled"));
        define(Refusal.UNKNOWN_METHOD, unknown("etcdserver: unknown method"));
    }

    private static void defineAuth() {
        define(Refusal.ROOT_USER_MISSING, precondition("etcdserver: root user does not exist"));
        define(Refusal.ROOT_ROLE_MISSING, precondition("etcdserver: root user does not have root role"));
        define(Refusal.USER_EXISTS, precondition("etcdserver: user name already exists"));
        define(Refusal.USER_EMPTY, invalid("etcdserver: user name is empty"));
        define(Refusal.USER_NOT_FOUND, precondition("etcdserver: user name not found"));
        define(Refusal.ROLE_EXISTS, precondition("etcdserver: role name already exists"));
        define(Refusal.ROLE_NOT_FOUND, precondition("etcdserver: role name not found"));
        define(Refusal.ROLE_EMPTY, invalid("etcdserver: role name is empty"));
        define(Refusal.PERMISSION_NOT_GIVEN, invalid("etcdserver: permission not given"));
        define(Refusal.PERMISSION_DENIED, status(Code.PERMISSION_DENIED, "etcdserver: permission denied"));
        define(Refusal.ROLE_NOT_GRANTED, precondition("etcdserver: role is not granted to the user"));
        define(Refusal.PERMISSION_NOT_GRANTED, precondition("etcdserver: permission is not granted to the role"));
        define(
                Refusal.AUTHENTICATION_FAILED,
                invalid("etcdserver: authentication failed, invalid user ID or password"));
        define(Refusal.AUTH_NOT_ENABLED, precondition("etcdserver: authentication is not enabled"));
        define(Refusal.INVALID_AUTH_TOKEN, status(Code.UNAUTHENTICATED, "etcdserver: invalid auth token"));
        define(Refusal.INVALID_AUTH_MANAGEMENT, invalid("etcdserver: invalid auth management"));
        define(Refusal.AUTH_OLD_REVISION, invalid("etcdserver: revision of auth store is old"));
        define(
                Refusal.NO_PASSWORD_USER,
                unknown("auth: authentication failed, password was given for no password user"));
    }

    private static void defineCluster() {
        define(Refusal.BAD_LEADER_TRANSFEREE, precondition("etcdserver: bad leader transferee"));
        define(Refusal.WRONG_DOWNGRADE_VERSION_FORMAT, invalid("etcdserver: wrong downgrade target version format"));
        define(Refusal.INVALID_DOWNGRADE_TARGET, invalid("etcdserver: invalid downgrade target version"));
        define(
                Refusal.CLUSTER_VERSION_UNAVAILABLE,
                precondition("etcdserver: cluster version not found during downgrade"));
        define(Refusal.DOWNGRADE_IN_PROCESS, precondition("etcdserver: cluster has a downgrade job in progress"));
        define(Refusal.MEMBER_EXISTS, precondition("etcdserver: member ID already exist"));
        define(Refusal.MEMBER_NOT_FOUND, status(Code.NOT_FOUND, "etcdserver: member not found"));
        define(Refusal.PEER_URL_EXISTS, precondition("etcdserver: Peer URLs already exists"));
        define(Refusal.MEMBER_NOT_LEARNER, precondition("etcdserver: can only promote a learner member"));
        define(Refusal.TOO_MANY_LEARNERS, precondition("etcdserver: too many learner members in cluster"));
        define(
                Refusal.LEARNER_NOT_READY,
                precondition("etcdserver: can only promote a learner member which is in sync with leader"));
        define(Refusal.MEMBER_BAD_URLS, invalid("etcdserver: given member URLs are invalid"));
        define(
                Refusal.NOT_ENOUGH_STARTED,
                unknown("etcdserver: re-configuration failed due to not enough started members"));
        define(Refusal.UNHEALTHY, unavailable("etcdserver: unhealthy cluster"));
        define(Refusal.NOT_SUPPORTED_FOR_LEARNER, precondition("etcdserver: rpc not supported for learner"));
        define(
                Refusal.TIMEOUT_LEADER_TRANSFER,
                unknown("etcdserver: request timed out, leader transfer took too long"));
    }

    private static void define(Refusal why, Status status) {
        Check.that(BY_REFUSAL.put(why, status) == null, "a refusal has two statuses");
    }

    private static Status status(Code code, String text) {
        return new Status(code, text);
    }

    private static Status invalid(String text) {
        return status(Code.INVALID_ARGUMENT, text);
    }

    private static Status precondition(String text) {
        return status(Code.FAILED_PRECONDITION, text);
    }

    private static Status unavailable(String text) {
        return status(Code.UNAVAILABLE, text);
    }

    /** The status etcd uses for errors that have no code of their own. */
    static Status unknown(String text) {
        return status(Code.UNKNOWN, text);
    }
}

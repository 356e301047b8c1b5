package io.binnacle.member.serving.admission;

import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Status;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The gRPC status of each {@link Refusal}, and of the errors that a single service raises itself. */
public final class RefusalStatus {

    public static final Status CONTEXT_CANCELED = new Status(Code.CANCELLED, "context canceled");
    public static final Status ELECTION_NOT_LEADER = unknown("election: not leader");
    public static final Status ELECTION_NO_LEADER = unknown("election: no leader");
    public static final Status LEADER_FIELD_MISSING = unknown("\"leader\" field must be provided");
    public static final Status PASSWORD_TOO_LONG = unknown("bcrypt: password length exceeds 72 bytes");
    public static final Status SESSION_EXPIRED = unknown("mutex: session is expired");
    public static final Status STREAM_FILTER =
            new Status(Code.UNIMPLEMENTED, "RangeStream does not support revision filters");
    public static final Status STREAM_SORT =
            new Status(Code.UNIMPLEMENTED, "RangeStream does not support custom sort orders");
    public static final Status UNKNOWN_SERVICE = new Status(Code.NOT_FOUND, "unknown service");
    public static final Status VERIFY_ONLY_KEY = unknown("auth: token signing attempted with verify-only key");
    public static final Status WATCH_STREAM_BROKEN =
            new Status(Code.UNAVAILABLE, "the member cannot continue this stream");

    private static final Map<Refusal, Status> BY_REFUSAL = new EnumMap<>(Refusal.class);

    static {
        for (Refusal why : Refusal.values()) BY_REFUSAL.put(why, new Status(codeOf(why), why.text()));
    }

    private RefusalStatus() {}

    public static Status of(Refusal why) {
        return Check.present(BY_REFUSAL.get(why));
    }

    /**
     * The refusal of a learner. A standby gives the code on which the caller tries its next endpoint: that of etcd 3.7
     * for Go's client from 3.6 on, and {@code UNAVAILABLE} for earlier ones and for others, such as Patroni.
     */
    public static Status ofLearner(boolean standby, @Nullable String clientVersion) {
        Status plain = of(Refusal.NOT_SUPPORTED_FOR_LEARNER);
        if (!standby || (clientVersion != null && !clientVersion.matches("3\\.[0-5]"))) return plain;
        return new Status(Code.UNAVAILABLE, plain.message());
    }

    /** The status for a request that cannot be parsed as the method's type. */
    public static Status unreadable(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + reason);
    }

    /** The status for an unparseable request on a streaming call, which etcd's gRPC library words differently. */
    public static Status unreadableOnStream(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: failed to unmarshal the received message: " + reason);
    }

    public static Status answerTooLong(long bytes, long bytesMax) {
        Status plain = of(Refusal.ANSWER_TOO_LONG);
        return new Status(plain.code(), plain.message() + " (" + bytes + " vs. " + bytesMax + ")");
    }

    public static Status defragmentationEnded(DefragmentJob.State state) {
        return unknown("defragmentation ended early: " + state);
    }

    public static Status databaseUnreadable(@Nullable String reason) {
        return unknown("reading the database: " + reason);
    }

    private static Code codeOf(Refusal why) {
        return switch (why) {
            case EMPTY_KEY,
                    KEY_NOT_FOUND,
                    VALUE_PROVIDED,
                    LEASE_PROVIDED,
                    TOO_MANY_OPERATIONS,
                    DUPLICATE_KEY,
                    INVALID_SORT_OPTION,
                    REQUEST_TOO_LARGE,
                    INVALID_CLIENT_API_VERSION,
                    USER_EMPTY,
                    ROLE_EMPTY,
                    PERMISSION_NOT_GIVEN,
                    AUTHENTICATION_FAILED,
                    INVALID_AUTH_MANAGEMENT,
                    AUTH_OLD_REVISION,
                    WRONG_DOWNGRADE_VERSION_FORMAT,
                    INVALID_DOWNGRADE_TARGET,
                    MEMBER_BAD_URLS -> Code.INVALID_ARGUMENT;
            case COMPACTED, FUTURE_REVISION, LEASE_TTL_TOO_LARGE -> Code.OUT_OF_RANGE;
            case NO_SPACE, ANSWER_TOO_LONG, NO_SORT_MEMORY -> Code.RESOURCE_EXHAUSTED;
            case CORRUPT -> Code.DATA_LOSS;
            case LEASE_NOT_FOUND, MEMBER_NOT_FOUND -> Code.NOT_FOUND;
            case LEASE_EXISTS,
                    NOT_LEADER,
                    ROOT_USER_MISSING,
                    ROOT_ROLE_MISSING,
                    USER_EXISTS,
                    USER_NOT_FOUND,
                    ROLE_EXISTS,
                    ROLE_NOT_FOUND,
                    ROLE_NOT_GRANTED,
                    PERMISSION_NOT_GRANTED,
                    AUTH_NOT_ENABLED,
                    BAD_LEADER_TRANSFEREE,
                    CLUSTER_VERSION_UNAVAILABLE,
                    DOWNGRADE_IN_PROCESS,
                    MEMBER_EXISTS,
                    PEER_URL_EXISTS,
                    MEMBER_NOT_LEARNER,
                    TOO_MANY_LEARNERS,
                    LEARNER_NOT_READY,
                    NOT_SUPPORTED_FOR_LEARNER -> Code.FAILED_PRECONDITION;
            case DEADLINE_EXCEEDED -> Code.DEADLINE_EXCEEDED;
            case CANCELED -> Code.CANCELLED;
            case PERMISSION_DENIED -> Code.PERMISSION_DENIED;
            case INVALID_AUTH_TOKEN -> Code.UNAUTHENTICATED;
            // the latter as for any error to which etcd gives no code
            default -> mayPass(why) ? Code.UNAVAILABLE : Code.UNKNOWN;
        };
    }

    /** Whether another attempt, perhaps on another member, may succeed. */
    private static boolean mayPass(Refusal why) {
        return switch (why) {
            case NO_LEADER,
                    DISK_STALLED,
                    WAITING,
                    DAMAGED,
                    LEADER_CHANGED,
                    STOPPED,
                    TIMEOUT,
                    TIMEOUT_LEADER_FAIL,
                    TIMEOUT_CONNECTION_LOST,
                    TIMEOUT_WAIT_APPLIED,
                    UNHEALTHY -> true;
            default -> false;
        };
    }

    /** The status etcd uses for errors that have no code of their own. */
    public static Status unknown(String text) {
        return new Status(Code.UNKNOWN, text);
    }
}
